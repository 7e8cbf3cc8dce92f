package dev.millrace.connect.task.source;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Keeps the latest offset of each source partition in a transaction. Either may be null. One thread at a time. */
final class PendingOffsets {

    private final Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> copied = new LinkedHashMap<>();
    private final Map<@Nullable Map<String, ?>, @Nullable Map<String, ?>> later = new LinkedHashMap<>();

    /** Connectors mostly return the same map for many records, which saves computing its hash. */
    private @Nullable Map<String, ?> lastPartition;

    private @Nullable Map<String, ?> lastOffset;
    private boolean hasLast;

    @SuppressWarnings("ReferenceEquality")
    void put(@Nullable Map<String, ?> partition, @Nullable Map<String, ?> offset) {
        if (partition != lastPartition) {
            storeLast();
            lastPartition = partition;
        }
        lastOffset = offset;
        hasLast = true;
    }

    private void storeLast() {
        if (hasLast) {
            later.put(lastPartition, lastOffset);
            hasLast = false;
        }
    }

    /** Copies the connector's maps, which its next poll may change. */
    void detach() {
        storeLast();
        later.forEach((partition, offset) -> copied.put(copy(partition), copy(offset)));
        later.clear();
    }

    private static @Nullable Map<String, ?> copy(@Nullable Map<String, ?> map) {
        return map == null ? null : new LinkedHashMap<>(map);
    }

    void forEach(BiConsumer<@Nullable Map<String, ?>, @Nullable Map<String, ?>> action) {
        detach();
        copied.forEach(action);
    }

    boolean isEmpty() {
        return !hasLast && later.isEmpty() && copied.isEmpty();
    }

    void clear() {
        hasLast = false;
        later.clear();
        copied.clear();
    }
}
