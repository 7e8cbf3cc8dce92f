package dev.millrace.streams.runtime;

import dev.millrace.streams.disk.DiskStorage;
import dev.millrace.streams.state.ChangelogExtent;
import dev.millrace.streams.state.Checkpoint;
import dev.millrace.streams.state.GlobalStore;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of one global table, and its checkpoints. Rows may be ahead of the offsets in a checkpoint: replaying a record is harmless. The
 * global thread only.
 */
final class LocalGlobalTable implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalGlobalTable.class);

    final GlobalStore store;
    private final String topic;
    private final DiskStorage storage;
    private Uuid topicId = Uuid.ZERO_UUID;
    private long checkpointSum;
    private long checkpointAtMs;

    LocalGlobalTable(String topic, String name, String layout, DiskStorage storage) {
        this.topic = topic;
        this.storage = storage;
        this.store = new GlobalStore(name, layout, storage);
    }

    /**
     * Keeps the stored rows if the topic continues them, else deletes them.
     *
     * @param extents includes those of the table's topic
     * @return the offsets to read from
     */
    Map<TopicPartition, Long> resume(Map<TopicPartition, ChangelogExtent> extents, long wallClockMs) {
        var own = new HashMap<>(extents);
        own.keySet().removeIf(partition -> !partition.topic().equals(topic));
        Map<Integer, Long> stored = storedOffsets(own, wallClockMs);
        var starts = new HashMap<TopicPartition, Long>();
        own.forEach((partition, extent) -> {
            topicId = extent.topicId();
            starts.put(partition, stored.getOrDefault(partition.partition(), extent.start()));
        });
        checkpointSum = store.offsetSum();
        checkpointAtMs = wallClockMs;
        return starts;
    }

    private Map<Integer, Long> storedOffsets(Map<TopicPartition, ChangelogExtent> extents, long wallClockMs) {
        Checkpoint checkpoint = storage.checkpoint();
        if (checkpoint == null) {
            return Map.of();
        }
        Map<Integer, Long> offsets = GlobalStore.offsetsOf(checkpoint);
        for (Map.Entry<TopicPartition, ChangelogExtent> each : extents.entrySet()) {
            Checkpoint ofPartition =
                    checkpoint.at(offsets.getOrDefault(each.getKey().partition(), 0L));
            String conflict = each.getValue().conflictWith(ofPartition, store.layout(), wallClockMs);
            if (conflict != null) {
                LOG.warn("A global table is read again in full: topic={} reason={}", topic, conflict);
                storage.clear();
                return Map.of();
            }
        }
        store.onResume(checkpoint.attributes());
        return offsets;
    }

    /** Notes the applied offsets, and writes a checkpoint if one is due. Fails if a reader has found the files damaged. */
    void advance(Map<TopicPartition, Long> offsets, long wallClockMs, long intervalMs) {
        storage.requireOpen();
        offsets.forEach((partition, offset) -> {
            if (partition.topic().equals(topic)) {
                store.advance(partition.partition(), offset);
            }
        });
        boolean busy = store.offsetSum() - checkpointSum >= LocalTables.BUSY_TAIL_MIN;
        if (wallClockMs - checkpointAtMs >= (busy ? intervalMs : LocalTables.REFRESH_INTERVAL_MS)) {
            checkpoint(wallClockMs, false);
        }
    }

    void checkpoint(long wallClockMs, boolean evict) {
        checkpointSum = store.offsetSum();
        checkpointAtMs = wallClockMs;
        store.rows().checkpoint(topicId, checkpointSum, wallClockMs, evict);
    }

    @Override
    public void close() {
        try (storage) {
            if (store.offsetSum() != checkpointSum) {
                checkpoint(System.currentTimeMillis(), false);
            }
        }
    }
}
