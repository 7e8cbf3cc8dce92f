package dev.millrace.rows.connect;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * The records without a topic by which a task that follows a log leads its worker. Such a task runs on. Its changes have the source
 * partition {@link Mirror#LOG}, and its other rows belong to the present reading. Worker and plugin may each have their own class.
 */
public enum MirrorSignal {
    /** The task's first record, alone in its batch. */
    FOLLOW,
    /** Stores its offset with the records before it. */
    STORE,
    /** The changes before it are whole transactions. */
    COMMIT,
    /** Deletes all rows of its topics, as a change. */
    TRUNCATE,
    /** Begins a reading of tables that get no changes until its end. */
    READ,
    /** Begins a reading of one table whose changes go on. A key's change wins over its read row. */
    READ_AMID_CHANGES,
    /** Begins a reading of the rows behind the last {@link #PROGRESS}. */
    READ_ON,
    /** Stores its offset if the reading's rows so far are sent, as those of a new topic are. */
    PROGRESS,
    /** Ends the reading. The next record waits for the comparison, whose group ends at the next {@link #COMMIT}. */
    COMPARE,
    /** Ends the reading. Later changes go on, and its offset is stored after the comparison. */
    COMPARE_ASIDE,
    /** Forgets the reading or its comparison. */
    CANCEL,
    /** The topics have been equal to the tables. */
    CAUGHT_UP;

    public SourceRecord toRecord(List<String> topics) {
        return toRecord(topics, Map.of(), Map.of());
    }

    public SourceRecord toRecord(List<String> topics, Map<String, ?> partition, Map<String, ?> offset) {
        return new SourceRecord(partition, offset, null, null, name(), null, topics);
    }

    /** Returns null for a record with a topic. */
    public static @Nullable MirrorSignal of(SourceRecord record) {
        if (record.topic() != null) {
            return null;
        }
        return record.key() instanceof String name ? valueOf(name) : STORE;
    }

    public static List<String> topics(SourceRecord signal) {
        return ((List<?>) signal.value()).stream().map(String::valueOf).toList();
    }
}
