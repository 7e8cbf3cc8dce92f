package dev.millrace.rows.connect;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Reads a source's offsets from a map of them by partition. */
public record StoredOffsets(Map<?, ?> byPartition) implements OffsetStorageReader {

    public static final StoredOffsets NONE = new StoredOffsets(Collections.emptyMap());

    @Override
    public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
        if (!(byPartition.get(partition) instanceof Map<?, ?> stored)) {
            return null;
        }
        Map<String, Object> offset = new HashMap<>();
        stored.forEach((field, value) -> offset.put(String.valueOf(field), value));
        return offset;
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        Map<Map<String, T>, Map<String, Object>> found = new HashMap<>();
        partitions.forEach(partition -> found.put(partition, offset(partition)));
        return found;
    }
}
