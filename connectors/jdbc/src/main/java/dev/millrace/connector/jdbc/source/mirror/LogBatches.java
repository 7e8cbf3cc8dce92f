package dev.millrace.connector.jdbc.source.mirror;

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
import org.jspecify.annotations.Nullable;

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
    /** The batch's events before the present changes. */
    private List<SourceEvent> events = new ArrayList<>();

    private SourceEvent.@Nullable Time time;
    private int earlierChanges;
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
        return events.isEmpty() && changes.isEmpty() && truncated.isEmpty() && unsentOffsets.isEmpty();
    }

    boolean isFull(boolean isBetweenTransactions) {
        int factor = isBetweenTransactions ? 1 : 2;
        return earlierChanges + changes.size() >= factor * RECORDS_MAX || bytes >= (long) factor * BYTES_MAX;
    }

    /** Sets the time of the changes since the last {@link #endPart}. */
    void setTime(SourceEvent.Time ofChanges) {
        time = ofChanges;
    }

    /** Turns the changes so far into events, so that they keep their time, and no truncation drops them. */
    void endPart(Map<String, ?> end, boolean isWhole) {
        if (isWhole) {
            partlySent.clear();
        } else {
            partlySent.addAll(truncated);
            changes.forEach(change -> partlySent.add(change.topic()));
        }
        if (time != null) {
            events.add(time);
        }
        if (!truncated.isEmpty()) {
            events.add(new SourceEvent.Truncate(List.copyOf(truncated)));
        }
        if (!changes.isEmpty()) {
            events.add(new SourceEvent.Changes(changes));
        }
        store(Mirror.LOG, end);
        events.addAll(unsentOffsets.values());
        position = end;
        time = null;
        earlierChanges += changes.size();
        changes = new ArrayList<>();
        truncated.clear();
        unsentOffsets.clear();
    }

    /** Ends the batch at a position of the log. */
    List<SourceEvent> take(Map<String, ?> end, boolean isWhole) {
        endPart(end, isWhole);
        List<SourceEvent> batch = events;
        if (isWhole) {
            batch.add(new SourceEvent.Commit());
        }
        events = new ArrayList<>();
        earlierChanges = 0;
        bytes = 0;
        return batch;
    }
}
