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
 * Tracks the written offsets of a task's partitions, and decides where the worker reads on.
 *
 * <p>A topic that was deleted and recreated has other records at the stored offsets, and continuing there would lose them
 * silently. Its id shows that. Not all workers know ids, and a topic can lose its last records in a crash, so reading also starts
 * one record earlier, and that record must be the last written one.
 *
 * <p>A mark of another table would skip records that this table lacks. So reading starts at the worker's offset, which must
 * have reached the mark.
 */
public final class Progress {

    private static final long NONE = -1;

    private enum Reading {
        NORMAL,
        /** Records are dropped until the worker is asked to go back. It delivers a failed batch again even after that. */
        REWINDING,
        /** Records are dropped for lack of memory. Unlike a pause, this shows whether the topic's source is still at work. */
        SKIMMING,
        /** Records are dropped because the mark is a {@link StaleMark}. */
        STALE
    }

    private static final class Position {
        @Nullable
        Mark mark;

        /** Offsets before the mark whose records were left waiting, and have not been delivered since. */
        SortedSet<Long> unread = new TreeSet<>();

        /** The table of the mark if it is another one, until a record is accepted. */
        @Nullable
        String otherTable;

        @Nullable
        String topicId;

        /** Set in the state {@code STALE}. */
        @Nullable
        StaleMark stale;

        Reading reading = Reading.NORMAL;

        /** Where the partition began without a mark. */
        long start = NONE;

        /** The first dropped offset, until it is delivered again. */
        long resumeAt = NONE;

        /** The offsets after the last accepted record, and after the highest delivered one. */
        long accepted;

        long seen;

        /** Where to skim on, after the records that were skimmed before. */
        long skipTo = NONE;

        boolean begun;
        boolean verified;

        boolean continuesAt(long offset, boolean needsMark) {
            return reading == Reading.NORMAL
                    && resumeAt == NONE
                    && verified
                    && unread.isEmpty()
                    && offset >= accepted
                    && (mark == null ? !needsMark : offset >= mark.next());
        }

        boolean isWritten(long offset) {
            return mark != null && offset < mark.next() && !unread.contains(offset);
        }

        boolean hasMarkOfOtherTopic() {
            return mark != null && mark.isOfOtherTopicThan(topicId);
        }

        long readFrom() {
            if (mark == null || hasMarkOfOtherTopic()) {
                return Math.max(0, start);
            }
            return unread.isEmpty() ? mark.readFrom() : unread.first();
        }
    }

    private final boolean startsAtBeginning;
    private final Map<TopicPartition, Position> positions = new HashMap<>();

    /** @param startsAtBeginning whether a partition without a mark is read from its beginning, not from the worker's offset */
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

    /** Returns the offset to read from; null for the worker's. */
    @Nullable
    Long open(TopicPartition partition, SinkOffsets.Stored stored, @Nullable String topicId) {
        Position position = new Position();
        position.topicId = topicId;
        positions.put(partition, position);
        position.mark = stored.mark();
        position.unread = new TreeSet<>(stored.waiting());
        if (position.mark == null && !startsAtBeginning) {
            return null;
        }
        position.start = 0;
        position.otherTable = stored.otherTable();
        return position.otherTable == null || position.hasMarkOfOtherTopic() ? position.readFrom() : null;
    }

    void close(TopicPartition partition) {
        positions.remove(partition);
    }

    Set<TopicPartition> partitions() {
        return Set.copyOf(positions.keySet());
    }

    @Nullable
    Mark mark(TopicPartition partition) {
        return position(partition).mark;
    }

    @Nullable
    String topicId(TopicPartition partition) {
        return position(partition).topicId;
    }

    boolean hasMarkOfOtherTopic(TopicPartition partition) {
        return position(partition).hasMarkOfOtherTopic();
    }

    /** Separates the records that their marks have passed, which were left waiting, from the others. */
    void split(List<SinkRecord> records, List<SinkRecord> beforeMark, List<SinkRecord> others) {
        TopicPartition partition = null;
        Mark mark = null;
        for (SinkRecord record : records) {
            if (partition == null || !isIn(partition, record)) {
                partition = partition(record);
                mark = mark(partition);
            }
            (mark != null && record.originalKafkaOffset() < mark.next() ? beforeMark : others).add(record);
        }
    }

    /** Notes a committed transaction. */
    void moved(Map<TopicPartition, Mark> to, List<SinkRecord> beforeMark) {
        to.forEach((partition, mark) -> position(partition).mark = mark);
        beforeMark.forEach(record -> position(partition(record)).unread.remove(record.originalKafkaOffset()));
    }

    /** Returns whether the database has lost commits of a partition. */
    boolean hasGoneBack(TopicPartition partition, SinkOffsets.Stored stored) {
        Mark known = mark(partition);
        return known != null && (stored.mark() == null || stored.mark().next() < known.next());
    }

    /**
     * Takes over the database's state of a partition. Returns whether the partition is read again from there.
     *
     * @param waiting the offsets of the task's waiting rows
     */
    boolean reload(TopicPartition partition, SinkOffsets.Stored stored, Set<Long> waiting) {
        Position position = position(partition);
        Set<Long> unwritten = new TreeSet<>(position.unread);
        unwritten.addAll(waiting);
        boolean rewinds = hasGoneBack(partition, stored) || !unwritten.equals(stored.waiting());
        position.mark = stored.mark();
        if (rewinds) {
            position.unread = new TreeSet<>(stored.waiting());
            position.reading = Reading.REWINDING;
            position.resumeAt = position.readFrom();
            position.accepted = 0;
            position.begun = false;
            position.verified = false;
        }
        return rewinds;
    }

    /**
     * Returns the records that are not in the database, without those of partitions that will be read again.
     *
     * @param full the partitions whose records have no room
     */
    List<SinkRecord> fresh(Collection<SinkRecord> records, Set<TopicPartition> full) {
        List<SinkRecord> fresh = new ArrayList<>(records.size());
        TopicPartition partition = null;
        Position position = null;
        for (SinkRecord record : records) {
            if (partition == null || position == null || !isIn(partition, record)) {
                partition = partition(record);
                position = position(partition);
            }
            long offset = record.originalKafkaOffset();
            if (position.reading == Reading.NORMAL && full.contains(partition)) {
                position.reading = Reading.SKIMMING;
                position.resumeAt = offset;
                position.accepted = Math.min(position.accepted, offset);
                position.skipTo = position.seen > offset ? position.seen : NONE;
            }
            position.seen = Math.max(position.seen, offset + 1);
            StaleMark.Cause cause = position.reading == Reading.NORMAL ? staleness(record, position) : null;
            if (cause != null) {
                position.reading = Reading.STALE;
                position.stale = new StaleMark(
                        cause,
                        Objects.requireNonNull(position.mark),
                        record,
                        position.otherTable,
                        !position.unread.isEmpty());
            }
            if (position.reading != Reading.NORMAL) {
                continue;
            }
            position.start = position.start == NONE ? offset : position.start;
            position.resumeAt = NONE;
            position.accepted = offset + 1;
            position.otherTable = null;
            if (!position.isWritten(offset)) {
                fresh.add(record);
            }
        }
        return fresh;
    }

    /**
     * Accepts records that need none of the care of {@link #fresh}: their partitions are simply read on.
     *
     * @param needsMarks whether the database stores offsets
     * @return false if the records must pass through {@link #fresh}
     */
    boolean continueWith(List<SinkRecord> records, boolean needsMarks) {
        TopicPartition partition = null;
        Position position = null;
        for (SinkRecord record : records) {
            if (partition == null || position == null || !isIn(partition, record)) {
                partition = partition(record);
                position = position(partition);
            }
            if (!position.continuesAt(record.originalKafkaOffset(), needsMarks)) {
                return false;
            }
            position.accepted = record.originalKafkaOffset() + 1;
        }
        return true;
    }

    /**
     * Returns why the record shows that the mark is stale, or null. A record after the mark proves nothing, since compaction may
     * have removed the one before.
     */
    private static StaleMark.@Nullable Cause staleness(SinkRecord record, Position position) {
        Mark mark = position.mark;
        long offset = record.originalKafkaOffset();
        if (position.verified) {
            return null;
        }
        if (position.hasMarkOfOtherTopic()) {
            return StaleMark.Cause.OTHER_TOPIC;
        }
        if (position.otherTable != null && position.isWritten(offset)) {
            return StaleMark.Cause.OTHER_TABLE;
        }
        boolean isFirst = !position.begun;
        position.begun = true;
        position.verified = mark == null || offset >= mark.next() - 1;
        if (mark == null) {
            return null;
        }
        boolean hasSameId = mark.topicId() != null && position.topicId != null;
        if (isFirst && offset < position.readFrom()) {
            return hasSameId ? StaleMark.Cause.LOST_RECORDS : StaleMark.Cause.SHORTER_TOPIC;
        }
        if (offset == mark.next() - 1 && !Objects.equals(record.timestamp(), mark.timestamp())) {
            return hasSameId ? StaleMark.Cause.LOST_RECORDS : StaleMark.Cause.OTHER_TOPIC;
        }
        return null;
    }

    /** Returns whether a partition's records are simply written in their order. */
    boolean isRegular(TopicPartition partition) {
        return position(partition).reading == Reading.NORMAL
                && position(partition).unread.isEmpty();
    }

    void setMark(TopicPartition partition, @Nullable Mark mark) {
        position(partition).mark = mark;
    }

    List<StaleMark> staleMarks() {
        return positions.values().stream()
                .filter(position -> position.reading == Reading.STALE)
                .map(position -> Objects.requireNonNull(position.stale))
                .toList();
    }

    /** Returns the offsets of waiting records that the topic has lost. A caller that has noted this may clear the set. */
    SortedSet<Long> vanished(TopicPartition partition) {
        Position position = position(partition);
        return position.unread.headSet(position.accepted);
    }

    /**
     * Returns the offsets to read on from, when the worker has no batch to deliver again.
     *
     * @param full the partitions whose records still have no room
     */
    Map<TopicPartition, Long> takeSeeks(Set<TopicPartition> full) {
        Map<TopicPartition, Long> seeks = new HashMap<>();
        positions.forEach((partition, position) -> {
            if (position.reading == Reading.REWINDING
                    || (position.reading == Reading.SKIMMING && !full.contains(partition))) {
                position.reading = Reading.NORMAL;
                seeks.put(partition, position.resumeAt);
            } else if (position.reading == Reading.SKIMMING && position.skipTo != NONE) {
                seeks.put(partition, position.seen);
            }
            position.skipTo = NONE;
        });
        return seeks;
    }

    /** Returns the first offset that was delivered and dropped, or the highest long. */
    long firstDropped(TopicPartition partition) {
        Position position = positions.get(partition);
        return position == null || position.resumeAt == NONE ? Long.MAX_VALUE : position.resumeAt;
    }

    /** Returns the marks after these records. */
    static Map<TopicPartition, Mark> after(List<SinkRecord> records) {
        Map<TopicPartition, Mark> after = new LinkedHashMap<>();
        TopicPartition partition = null;
        Mark mark = null;
        for (int i = records.size() - 1; i >= 0; i--) {
            SinkRecord record = records.get(i);
            if (partition == null
                    || mark == null
                    || !isIn(partition, record)
                    || record.originalKafkaOffset() >= mark.next()) {
                partition = partition(record);
                mark = after.merge(
                        partition, Mark.after(record), (one, other) -> other.next() > one.next() ? other : one);
            }
        }
        return after;
    }

    private Position position(TopicPartition partition) {
        return positions.computeIfAbsent(partition, absent -> new Position());
    }
}
