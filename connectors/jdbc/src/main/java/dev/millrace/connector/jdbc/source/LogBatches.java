package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.log.LogEvent;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Gathers the changes and offsets of a mirror that follows a log. Log's thread only. */
final class LogBatches {

    /** A batch of this size ends with its next transaction, and one of twice the size at once. */
    private static final int RECORDS_MAX = 1_000;

    private static final int BYTES_MAX = 512 << 10;

    private final OffsetStorageReader stored;
    private final Map<Map<String, ?>, Map<String, ?>> offsets = new HashMap<>();
    private final Map<Map<String, ?>, SourceEvent> unsentOffsets = new LinkedHashMap<>();
    private final Set<String> truncated = new LinkedHashSet<>();
    private final Set<String> partlySent = new HashSet<>();
    private List<SourceRecord> changes = new ArrayList<>();
    private Map<String, ?> position;
    private long bytes;

    LogBatches(OffsetStorageReader stored) {
        this.stored = stored;
        this.position = committed(Mirror.LOG);
    }

    /** Returns a partition's last offset; empty without one. */
    Map<String, ?> offset(Map<String, ?> partition) {
        return offsets.computeIfAbsent(partition, this::committed);
    }

    Map<String, ?> committed(Map<String, ?> partition) {
        return Objects.requireNonNullElse(stored.offset(partition), Map.of());
    }

    void store(Map<String, ?> partition, Map<String, ?> offset) {
        if (!offset.equals(offset(partition))) {
            offsets.put(partition, offset);
            unsentOffsets.put(partition, new SourceEvent.Offset(partition, offset));
        }
    }

    void add(MirroredTable table, LogEvent.Change change) {
        table.addRecords(change, position, changes);
        bytes += change.bytes();
    }

    /**
     * The worker finds only committed rows, so the truncation comes first in its batch, in place of the changes that it undoes.
     * Returns false if the worker has some of those already.
     */
    boolean truncate(String topic) {
        if (partlySent.contains(topic)) {
            return false;
        }
        changes.removeIf(change -> change.topic().equals(topic));
        truncated.add(topic);
        return true;
    }

    boolean isEmpty() {
        return changes.isEmpty() && truncated.isEmpty() && unsentOffsets.isEmpty();
    }

    boolean isFull(boolean isBetweenTransactions) {
        int factor = isBetweenTransactions ? 1 : 2;
        return changes.size() >= factor * RECORDS_MAX || bytes >= (long) factor * BYTES_MAX;
    }

    /** Ends the batch at a position of the log. */
    List<SourceEvent> take(Map<String, ?> end, boolean isWhole) {
        List<SourceEvent> batch = new ArrayList<>();
        if (isWhole) {
            partlySent.clear();
        } else {
            partlySent.addAll(truncated);
            changes.forEach(change -> partlySent.add(change.topic()));
        }
        if (!truncated.isEmpty()) {
            batch.add(new SourceEvent.Truncate(List.copyOf(truncated)));
        }
        if (!changes.isEmpty()) {
            batch.add(new SourceEvent.Changes(changes));
        }
        store(Mirror.LOG, end);
        batch.addAll(unsentOffsets.values());
        if (isWhole) {
            batch.add(new SourceEvent.Commit());
        }
        position = end;
        changes = new ArrayList<>();
        bytes = 0;
        truncated.clear();
        unsentOffsets.clear();
        return batch;
    }
}
