package dev.millrace.connector.jdbc.sink.offset;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Tracks up to which offsets a task's partitions are written, and decides at which offsets the worker continues to read.
 *
 * <p>A stored offset is not trusted blindly. If its topic was deleted and recreated, continuing at that offset would silently skip the first records of the
 * recreated topic. A changed topic id reveals this case. But not all workers know topic ids, and a topic can also keep its id and lose its last records in a
 * crash. So reading starts one record before the stored offset, and that record must have the timestamp of the last written record.
 *
 * <p>The sink's settings may have changed since the offset was stored, so that they now name another target table. Continuing at the stored offset would then
 * skip records that the new table lacks. In this case, reading starts at the offset that the worker has for the partition. If the worker then delivers a record
 * that was written to the old table, the stored offset counts as a {@link StaleOffset}.
 */
public final class Progress {

    private static final long NONE = -1;

    private enum Reading {
        NORMAL,
        /**
         * Records are dropped until {@link Progress#takeSeeks} tells the worker to seek back. The seek has to wait for that call, because the worker delivers a
         * failed batch again even after a seek.
         */
        REWINDING,
        /**
         * Records are dropped, to be read again later, because the partition has no memory for more rows that wait for a foreign key. The consumer is not
         * paused, since the arriving records show whether the topic's source is still writing.
         */
        SKIMMING,
        /** Records are dropped because the stored offset is a {@link StaleOffset}. */
        STALE
    }

    private static final class PartitionState {
        @Nullable
        StoredOffset stored;

        /** The last stored offset that another task has written; -1 if there was none. */
        long overtakenAt = -1;

        /** The offsets of records that the database lists as waiting for a foreign key, and that the worker has yet to deliver again. */
        SortedSet<Long> unread = new TreeSet<>();

        /** The table that the offset was stored for, if the settings now name another. Null once a record is accepted. */
        @Nullable
        String otherTable;

        @Nullable
        String topicId;

        /** Set in the state {@code STALE}. */
        @Nullable
        StaleOffset stale;

        Reading reading = Reading.NORMAL;

        /**
         * The offset to rewind to if the database has no usable stored offset. As a rule, it is 0. But if the partition had no stored offset when it was
         * opened, and reading began at the worker's offset, this field is the offset of the first accepted record.
         */
        long start = NONE;

        /** The offset from which a rewound or {@linkplain Reading#SKIMMING skimmed} partition must be delivered again; else {@link #NONE}. */
        long resumeAt = NONE;

        /** The offset after the last record that was accepted rather than dropped. */
        long accepted;

        /** The offset after the highest record that {@link Progress#fresh} has got, whether accepted or dropped. */
        long seen;

        /** Whether the worker is to seek forward to {@link #seen}. The seek spares a skimmed partition from reading records again just to drop them again. */
        boolean skipsToSeen;

        boolean begun;
        boolean verified;

        boolean continuesAt(long offset, boolean needsStored) {
            return reading == Reading.NORMAL
                    && resumeAt == NONE
                    && verified
                    && unread.isEmpty()
                    && offset >= accepted
                    && (stored == null ? !needsStored : offset >= stored.next());
        }

        boolean isWritten(long offset) {
            return stored != null && offset < stored.next() && !unread.contains(offset);
        }

        boolean hasOffsetOfOtherTopic() {
            return stored != null && stored.isOfOtherTopicThan(topicId);
        }

        long readFrom() {
            if (stored == null || hasOffsetOfOtherTopic()) {
                return Math.max(0, start);
            }
            return unread.isEmpty() ? stored.readFrom() : unread.first();
        }
    }

    private final boolean startsAtBeginning;
    private final Map<TopicPartition, PartitionState> states = new HashMap<>();

    /** @param startsAtBeginning whether a partition without a stored offset is read from its beginning, not from the worker's offset */
    Progress(boolean startsAtBeginning) {
        this.startsAtBeginning = startsAtBeginning;
    }

    public static TopicPartition partition(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }

    static boolean isIn(TopicPartition partition, SinkRecord record) {
        return partition.partition() == record.originalKafkaPartition()
                && partition.topic().equals(record.originalTopic());
    }

    /** Starts to track a partition, and returns the offset to read from; null to keep the worker's offset. */
    @Nullable
    Long open(TopicPartition partition, SinkOffsets.Stored stored, @Nullable String topicId) {
        PartitionState state = new PartitionState();
        state.topicId = topicId;
        states.put(partition, state);
        state.stored = stored.offset();
        state.unread = new TreeSet<>(stored.waiting());
        if (state.stored == null && !startsAtBeginning) {
            return null;
        }
        state.start = 0;
        state.otherTable = stored.otherTable();
        return state.otherTable == null || state.hasOffsetOfOtherTopic() ? state.readFrom() : null;
    }

    void close(TopicPartition partition) {
        states.remove(partition);
    }

    Set<TopicPartition> partitions() {
        return Set.copyOf(states.keySet());
    }

    @Nullable
    StoredOffset stored(TopicPartition partition) {
        return state(partition).stored;
    }

    @Nullable
    String topicId(TopicPartition partition) {
        return state(partition).topicId;
    }

    boolean hasOffsetOfOtherTopic(TopicPartition partition) {
        return state(partition).hasOffsetOfOtherTopic();
    }

    /**
     * Splits records into those before their partition's stored offset and the others. An unwritten record can lie before the stored offset because that offset
     * moves past records that wait for a foreign key.
     */
    void split(List<SinkRecord> records, List<SinkRecord> beforeStored, List<SinkRecord> others) {
        TopicPartition partition = null;
        StoredOffset stored = null;
        for (SinkRecord record : records) {
            if (partition == null || !isIn(partition, record)) {
                partition = partition(record);
                stored = stored(partition);
            }
            (stored != null && record.originalKafkaOffset() < stored.next() ? beforeStored : others).add(record);
        }
    }

    /** Adopts the offsets that a transaction has stored. The records in {@code beforeStored} have arrived again, so they leave the set {@code unread}. */
    void moved(Map<TopicPartition, StoredOffset> to, List<SinkRecord> beforeStored) {
        to.forEach((partition, stored) -> state(partition).stored = stored);
        beforeStored.forEach(record -> state(partition(record)).unread.remove(record.originalKafkaOffset()));
    }

    /** Returns whether the database has lost commits of a partition. */
    boolean hasGoneBack(TopicPartition partition, SinkOffsets.Stored stored) {
        StoredOffset known = stored(partition);
        return known != null && (stored.offset() == null || stored.offset().next() < known.next());
    }

    /**
     * Replaces the task's view of a partition with the state that is stored in the database. Returns whether the partition must be read again: that is so if
     * the database has lost commits, or lists other waiting records than the task knows.
     *
     * @param waiting the offsets of the task's waiting rows
     */
    boolean reload(TopicPartition partition, SinkOffsets.Stored stored, Set<Long> waiting) {
        PartitionState state = state(partition);
        Set<Long> unwritten = new TreeSet<>(state.unread);
        unwritten.addAll(waiting);
        boolean rewinds = hasGoneBack(partition, stored) || !unwritten.equals(stored.waiting());
        if (Partitions.nextOf(stored.offset()) > Partitions.nextOf(state.stored)) {
            state.overtakenAt = Partitions.nextOf(stored.offset());
        }
        state.stored = stored.offset();
        if (rewinds) {
            state.unread = new TreeSet<>(stored.waiting());
            state.reading = Reading.REWINDING;
            state.resumeAt = state.readFrom();
            state.accepted = 0;
            state.begun = false;
            state.verified = false;
        }
        return rewinds;
    }

    /** Returns whether another task has written a partition since this one last did. This task may then have yet to read those records. */
    boolean isOvertaken() {
        return partitions().stream()
                .map(this::state)
                .anyMatch(state -> state.overtakenAt == Partitions.nextOf(state.stored));
    }

    /**
     * Returns the records that are not written yet. Drops those of partitions that will be read again.
     *
     * @param full the partitions that have no memory for more waiting rows
     */
    List<SinkRecord> fresh(Collection<SinkRecord> records, Set<TopicPartition> full) {
        List<SinkRecord> fresh = new ArrayList<>(records.size());
        TopicPartition partition = null;
        PartitionState state = null;
        for (SinkRecord record : records) {
            if (partition == null || state == null || !isIn(partition, record)) {
                partition = partition(record);
                state = state(partition);
            }
            long offset = record.originalKafkaOffset();
            if (state.reading == Reading.NORMAL && full.contains(partition)) {
                state.reading = Reading.SKIMMING;
                state.resumeAt = offset;
                state.accepted = Math.min(state.accepted, offset);
                state.skipsToSeen = state.seen > offset;
            }
            state.seen = Math.max(state.seen, offset + 1);
            StaleOffset.Cause cause = state.reading == Reading.NORMAL ? staleness(record, state) : null;
            if (cause != null) {
                state.reading = Reading.STALE;
                state.stale = new StaleOffset(
                        cause, Objects.requireNonNull(state.stored), record, state.otherTable, !state.unread.isEmpty());
            }
            if (state.reading != Reading.NORMAL) {
                continue;
            }
            state.start = state.start == NONE ? offset : state.start;
            state.resumeAt = NONE;
            state.accepted = offset + 1;
            state.otherTable = null;
            if (!state.isWritten(offset)) {
                fresh.add(record);
            }
        }
        return fresh;
    }

    /**
     * Accepts records that simply continue their partitions, and so need none of the checks of {@link #fresh}.
     *
     * @param needsStored whether the database stores offsets
     * @return false if the records must pass through {@link #fresh}
     */
    boolean continueWith(List<SinkRecord> records, boolean needsStored) {
        TopicPartition partition = null;
        PartitionState state = null;
        for (SinkRecord record : records) {
            if (partition == null || state == null || !isIn(partition, record)) {
                partition = partition(record);
                state = state(partition);
            }
            if (!state.continuesAt(record.originalKafkaOffset(), needsStored)) {
                return false;
            }
            state.accepted = record.originalKafkaOffset() + 1;
        }
        return true;
    }

    /**
     * Returns the cause if a record shows that the stored offset is stale; else null. If the first record has a higher offset than the one at which reading
     * started, that is no sign of staleness, since compaction may have removed the records in between.
     */
    private static StaleOffset.@Nullable Cause staleness(SinkRecord record, PartitionState state) {
        StoredOffset stored = state.stored;
        long offset = record.originalKafkaOffset();
        if (state.verified) {
            return null;
        }
        if (state.hasOffsetOfOtherTopic()) {
            return StaleOffset.Cause.OTHER_TOPIC;
        }
        if (state.otherTable != null && state.isWritten(offset)) {
            return StaleOffset.Cause.OTHER_TABLE;
        }
        boolean isFirst = !state.begun;
        state.begun = true;
        state.verified = stored == null || offset >= stored.next() - 1;
        if (stored == null) {
            return null;
        }
        boolean hasSameId = stored.topicId() != null && state.topicId != null;
        if (isFirst && offset < state.readFrom()) {
            return hasSameId ? StaleOffset.Cause.LOST_RECORDS : StaleOffset.Cause.SHORTER_TOPIC;
        }
        if (offset == stored.next() - 1 && !Objects.equals(record.timestamp(), stored.timestamp())) {
            return hasSameId ? StaleOffset.Cause.LOST_RECORDS : StaleOffset.Cause.OTHER_TOPIC;
        }
        return null;
    }

    /** Returns whether a partition's records are accepted rather than dropped, and none of its waiting records has yet to be delivered again. */
    boolean isRegular(TopicPartition partition) {
        return state(partition).reading == Reading.NORMAL
                && state(partition).unread.isEmpty();
    }

    void setStored(TopicPartition partition, @Nullable StoredOffset stored) {
        state(partition).stored = stored;
    }

    List<StaleOffset> staleOffsets() {
        return states.values().stream()
                .filter(state -> state.reading == Reading.STALE)
                .map(state -> Objects.requireNonNull(state.stale))
                .toList();
    }

    /**
     * Returns the offsets of waiting records that seem to be gone from their topic: the worker has delivered a later record, but not them. The result is a
     * view, so clearing it makes the task forget those records.
     */
    SortedSet<Long> vanished(TopicPartition partition) {
        PartitionState state = state(partition);
        return state.unread.headSet(state.accepted);
    }

    /**
     * Returns the seeks that the worker must make. Call it only when the worker has no failed batch to deliver again.
     *
     * @param full the partitions that still have no memory for more waiting rows
     */
    Map<TopicPartition, Long> takeSeeks(Set<TopicPartition> full) {
        Map<TopicPartition, Long> seeks = new HashMap<>();
        states.forEach((partition, state) -> {
            if (state.reading == Reading.REWINDING
                    || (state.reading == Reading.SKIMMING && !full.contains(partition))) {
                state.reading = Reading.NORMAL;
                seeks.put(partition, state.resumeAt);
            } else if (state.reading == Reading.SKIMMING && state.skipsToSeen) {
                seeks.put(partition, state.seen);
            }
            state.skipsToSeen = false;
        });
        return seeks;
    }

    /** Returns the offset from which a rewound or {@linkplain Reading#SKIMMING skimmed} partition must be delivered again; {@code Long.MAX_VALUE} if there is none. */
    long firstDropped(TopicPartition partition) {
        PartitionState state = states.get(partition);
        return state == null || state.resumeAt == NONE ? Long.MAX_VALUE : state.resumeAt;
    }

    /** Returns the offset to store for each partition once these records are written. */
    static Map<TopicPartition, StoredOffset> after(List<SinkRecord> records) {
        Map<TopicPartition, StoredOffset> after = new LinkedHashMap<>();
        TopicPartition partition = null;
        StoredOffset stored = null;
        for (int i = records.size() - 1; i >= 0; i--) {
            SinkRecord record = records.get(i);
            if (partition == null
                    || stored == null
                    || !isIn(partition, record)
                    || record.originalKafkaOffset() >= stored.next()) {
                partition = partition(record);
                stored = after.merge(
                        partition, StoredOffset.after(record), (one, other) -> other.next() > one.next() ? other : one);
            }
        }
        return after;
    }

    private PartitionState state(TopicPartition partition) {
        return states.computeIfAbsent(partition, absent -> new PartitionState());
    }
}
