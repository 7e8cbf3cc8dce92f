package dev.millrace.connector.jdbc.sink;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the written offsets of a task's partitions.
 *
 * <p>A topic that was deleted and recreated has other records at the stored offsets, and continuing there would lose them
 * silently. So reading starts one record earlier, and that record must be the last written one.
 */
final class Progress {

    private final Function<TopicPartition, @Nullable Mark> stored;
    private final String connector;
    private final boolean idempotent;
    private final Map<TopicPartition, Mark> marks = new HashMap<>();
    private final Set<TopicPartition> begun = new HashSet<>();
    private final Set<TopicPartition> recreated = new HashSet<>();

    /**
     * Creates the tracker.
     *
     * @param stored reads a partition's mark from the database; null when there is none
     * @param connector its name, for messages
     * @param idempotent whether a record may be written twice
     */
    Progress(Function<TopicPartition, @Nullable Mark> stored, String connector, boolean idempotent) {
        this.stored = stored;
        this.connector = connector;
        this.idempotent = idempotent;
    }

    static TopicPartition partition(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }

    /** Returns the offset to read from; null for the worker's. */
    @Nullable
    Mark open(TopicPartition partition) {
        close(partition);
        return reload(partition);
    }

    void close(TopicPartition partition) {
        marks.remove(partition);
        begun.remove(partition);
        recreated.remove(partition);
    }

    @Nullable
    Mark mark(TopicPartition partition) {
        return marks.get(partition);
    }

    void moved(Map<TopicPartition, Mark> to) {
        marks.putAll(to);
    }

    @Nullable
    Mark reload(TopicPartition partition) {
        Mark mark = stored.apply(partition);
        if (mark == null) {
            marks.remove(partition);
        } else {
            marks.put(partition, mark);
        }
        return mark;
    }

    /**
     * Returns the records that are not in the database, without those of {@link #recreated} partitions.
     *
     * @throws ConnectException when a partition was recreated and writing it from its start could duplicate rows
     */
    List<SinkRecord> fresh(Collection<SinkRecord> records) {
        List<SinkRecord> fresh = new ArrayList<>(records.size());
        for (SinkRecord record : records) {
            TopicPartition partition = partition(record);
            Mark mark = marks.get(partition);
            if (begun.add(partition) && mark != null && isOfAnotherTopic(record, mark)) {
                if (!idempotent) {
                    throw new ConnectException(explained(partition, record, mark));
                }
                recreated.add(partition);
            }
            if (!recreated.contains(partition) && (mark == null || record.originalKafkaOffset() >= mark.next())) {
                fresh.add(record);
            }
        }
        return fresh;
    }

    /**
     * Explains the cause: the topic or the broker's data was deleted, or it is another broker. A log that ends too early
     * can also be the same one without its last records, after a power failure; reading it from the start would duplicate
     * its rows.
     */
    private String explained(TopicPartition partition, SinkRecord first, Mark mark) {
        String topic = "topic " + partition.topic() + " partition " + partition.partition();
        String reset = "stop the connector, reset its offsets (DELETE /connectors/" + connector
                + "/offsets) and resume it; empty the table before that if the topic brings the same rows again";
        if (first.originalKafkaOffset() >= mark.readFrom()) {
            return topic + " is not the one whose records up to offset " + (mark.next() - 1)
                    + " are in the database: it was deleted and created again. To add its records, " + reset;
        }
        return topic + " ends before offset " + (mark.next() - 1) + ", up to which the database has its records."
                + " If it was deleted and created again, " + reset + ". If it lost its last records in a crash, set the"
                + " connector's offset to the topic's end instead (PATCH)";
    }

    /** Returns the partitions to be read from their start, whose marks are void. */
    Set<TopicPartition> recreated() {
        return Set.copyOf(recreated);
    }

    /** Returns the marks after these records. */
    static Map<TopicPartition, Mark> after(List<SinkRecord> records) {
        Map<TopicPartition, Mark> after = new LinkedHashMap<>();
        records.forEach(record -> after.merge(
                partition(record), Mark.after(record), (one, other) -> other.next() > one.next() ? other : one));
        return after;
    }

    /**
     * Returns whether the record belongs to another topic. A record after the mark proves nothing, since compaction may
     * have removed the one before.
     */
    private static boolean isOfAnotherTopic(SinkRecord first, Mark mark) {
        long offset = first.originalKafkaOffset();
        return offset < mark.readFrom()
                || (offset == mark.next() - 1 && !Objects.equals(first.timestamp(), mark.timestamp()));
    }
}
