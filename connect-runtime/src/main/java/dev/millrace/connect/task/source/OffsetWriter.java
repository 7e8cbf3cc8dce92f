package dev.millrace.connect.task.source;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stores source offsets. */
public interface OffsetWriter {

    /**
     * Writes offsets and waits until they are safe.
     *
     * @param offsets by source partition; a null offset removes the partition
     * @throws org.apache.kafka.connect.errors.ConnectException when they could not be written in time
     */
    void write(Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> offsets);
}
