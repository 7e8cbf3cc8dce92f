package dev.millrace.streams.runtime.task;

import dev.millrace.streams.disk.DiskStorage;
import dev.millrace.streams.errors.DeliveryException;
import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ChangelogExtent;
import dev.millrace.streams.state.table.Checkpoint;
import dev.millrace.streams.state.table.Cursor;
import dev.millrace.streams.state.table.GlobalStore;
import dev.millrace.streams.state.table.KeyRange;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of one global table, and its checkpoints. Rows may be ahead of the offsets in a checkpoint: replaying a record is harmless. The
 * global thread only.
 */
public final class LocalGlobalTable implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalGlobalTable.class);

    private static final int CHECKED_ROWS_MAX = 100;

    public final GlobalStore store;
    private final String topic;
    private final DiskStorage storage;
    private Uuid topicId = Uuid.ZERO_UUID;
    private long checkpointSum;
    private long checkpointAtMs;

    public LocalGlobalTable(String topic, String name, String layout, DiskStorage storage) {
        this.topic = topic;
        this.storage = storage;
        this.store = new GlobalStore(name, layout, storage);
    }

    /** Deletes the stored rows if the program gives one of the first another key. Nothing else shows a changed function. */
    public void checkKeys(Predicate<ByteRow> keepsKey) {
        String conflict = keyConflict(keepsKey);
        if (conflict != null) {
            clear(conflict);
        }
    }

    private @Nullable String keyConflict(Predicate<ByteRow> keepsKey) {
        try (Cursor rows = storage.scan(KeyRange.ALL, true)) {
            int left = CHECKED_ROWS_MAX;
            for (ByteRow row = rows.next(); row != null && left-- > 0; row = rows.next()) {
                if (!keepsKey.test(row)) {
                    return "the function for its keys has changed";
                }
            }
            return null;
        } catch (DeliveryException | RetriableException e) {
            throw e; // The files or the schema registry have failed, and not the program.
        } catch (RuntimeException e) {
            return "the program fails on a stored row (" + e + ")";
        }
    }

    private void clear(String reason) {
        LOG.warn("A global table is read again in full: topic={} reason={}", topic, reason);
        storage.clear();
    }

    /**
     * Keeps the stored rows if the topic continues them, else deletes them.
     *
     * @param extents includes those of the table's topic
     * @return the offsets to read from
     */
    public Map<TopicPartition, Long> resume(Map<TopicPartition, ChangelogExtent> extents, long wallClockMs) {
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
                clear(conflict);
                return Map.of();
            }
        }
        store.onResume(checkpoint.attributes());
        return offsets;
    }

    /** Notes the applied offsets, and writes a checkpoint if one is due. Fails if a reader has found the files damaged. */
    public void advance(Map<TopicPartition, Long> offsets, long wallClockMs, long intervalMs) {
        storage.requireOpen();
        offsets.forEach((partition, offset) -> {
            if (partition.topic().equals(topic)) {
                store.advance(partition.partition(), offset);
            }
        });
        if (wallClockMs - checkpointAtMs >= (isBusy() ? intervalMs : LocalTables.REFRESH_INTERVAL_MS)) {
            checkpoint(wallClockMs, false);
        }
    }

    /** Saves a long load, whose packed rows would take several times the memory from the first look-up on. */
    public void onLoadEnd(TopicPartition partition, long wallClockMs) {
        if (partition.topic().equals(topic) && isBusy()) {
            checkpoint(wallClockMs, false);
        }
    }

    private boolean isBusy() {
        return store.offsetSum() - checkpointSum >= LocalTables.BUSY_TAIL_MIN;
    }

    public void checkpoint(long wallClockMs, boolean evict) {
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
