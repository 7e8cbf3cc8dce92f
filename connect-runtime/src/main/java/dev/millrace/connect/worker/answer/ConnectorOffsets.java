package dev.millrace.connect.worker.answer;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a connector (KIP-875). For a sink, a partition is {@code {"kafka_topic":…,"kafka_partition":…}} and an
 * offset {@code {"kafka_offset":…}}; for a source the connector defines both.
 */
public record ConnectorOffsets(List<Entry> offsets) {

    /** The field of a sink's partition that has its topic. */
    public static final String TOPIC = "kafka_topic";

    /** The only field of a sink's offset. */
    public static final String OFFSET = "kafka_offset";

    /**
     * An offset.
     *
     * @param offset null to remove the partition's offset
     */
    public record Entry(
            Map<String, @Nullable Object> partition,
            @Nullable Map<String, @Nullable Object> offset) {}
}
