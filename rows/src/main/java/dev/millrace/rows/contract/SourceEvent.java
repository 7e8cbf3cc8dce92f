package dev.millrace.rows.contract;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The output of a {@link TableSourceTask}. Any task returns {@link Rows}, and may store an {@link Offset}. The other events come
 * from a mirror that follows a log. It reads a table again where the log does not tell its rows, one reading at a time.
 */
public sealed interface SourceEvent {

    /** Rows as they are read from tables. */
    record Rows(List<SourceRecord> records) implements SourceEvent {}

    /**
     * Stores a source offset in the transaction of the records before it.
     *
     * @param isOptional whether to do without it on Kafka Connect, where it needs a record in a topic of heartbeats
     */
    record Offset(Map<String, ?> partition, Map<String, ?> value, boolean isOptional) implements SourceEvent {
        public Offset(Map<String, ?> partition, Map<String, ?> value) {
            this(partition, value, false);
        }
    }

    /** Announces that the task follows a log, and so has no end. It is the first event, and alone in its batch. */
    record Follow() implements SourceEvent {}

    /**
     * Names the topics that get only some rows of their tables, before their first changes. The log has the deletes of the other rows too, and
     * the worker keeps those back.
     */
    record Filtered(Set<String> topics) implements SourceEvent {}

    /** Sets the source's time for the next changes, or for the rows of the next reading or comparison. Only a mirror for a history needs it. */
    record Time(long epochMicros) implements SourceEvent {}

    /** Whole rows and tombstones, in the order of the log. */
    record Changes(List<SourceRecord> records) implements SourceEvent {}

    /** Deletes all rows of these topics, as a change. */
    record Truncate(List<String> topics) implements SourceEvent {}

    /** Tells that the changes before it are whole transactions. After {@link Consistent}, the source has thus had this state. */
    record Commit() implements SourceEvent {}

    /** Begins a reading, to which the next {@link Rows} belong. */
    record Read(List<String> topics, Kind kind) implements SourceEvent {
        public enum Kind {
            /** The tables get no changes until the reading's end. */
            WHOLE,
            /** The changes of the one table go on. A key's change wins over its read row. */
            AMID_CHANGES,
            /** The rows follow those of the last stored {@link Progress}. */
            RESUMED,
            /** The rows of the one table follow those of the stored {@link Checkpoint}. Its changes may have gone on, and still do. */
            CONTINUED
        }
    }

    /** Stores the position of a first load. It is ignored if the topic had rows before, since the read rows then wait for a comparison. */
    record Progress(String topic, Offset offset) implements SourceEvent {}

    /**
     * Offers to store the position of any other reading, with the rows so far. If the worker can, the offset of {@code Mirror.CHECKPOINT} has these
     * fields until the next reading begins or this one ends. The worker adds fields whose names begin with {@code #}.
     */
    record Checkpoint(String topic, Map<String, ?> progress) implements SourceEvent {}

    /** Ends the reading. Later events wait for its comparison with the topics, whose differences belong to the next {@link Commit}. */
    record Compare(List<String> topics) implements SourceEvent {}

    /** Ends the reading. Later changes go on during its comparison, after which the offset is stored. */
    record CompareAside(List<String> topics, Offset done) implements SourceEvent {}

    /** Abandons the reading or its comparison. The rows that were sent at once stay, so a reading of the kind {@code RESUMED} may follow. */
    record Cancel() implements SourceEvent {}

    /**
     * Tells that each readable table is loaded, and that the log has been read past that moment. Before it, the rows of a first load may be
     * from different times, and a transaction that an earlier task has sent in part may still be unfinished.
     */
    record Consistent() implements SourceEvent {}

    /**
     * Names the topics that lack a reading, from this batch on until the next such event. Their rows may be from different times.
     *
     * @param holdsAll whether one of them is in use, so that the other topics must not go on without it
     */
    record Outdated(Set<String> topics, boolean holdsAll) implements SourceEvent {
        public static final Outdated NONE = new Outdated(Set.of(), false);
    }

    /**
     * Tells that the events before it have all changes that the source had committed at a time. It comes between transactions, about once a
     * second, and also while the source is idle. The tables' "as of" follows from it.
     *
     * @param isEstimate whether the time is derived from the source's clock, and may thus be a little too late. Such a heartbeat ends no wait
     */
    record Heartbeat(SourceTime time, boolean isEstimate) implements SourceEvent {
        public Heartbeat(SourceTime time) {
            this(time, false);
        }
    }

    /**
     * Tells the position in the source's log whose state the events before it make up. It comes between transactions.
     *
     * @param position as the database's users write it, such as an LSN or a list of GTIDs
     * @param except the topics that may lack changes from before it, such as those of tables that are compared
     */
    record Reached(String position, Set<String> except) implements SourceEvent {}

    /** Tells that the first load is complete, and that the log has been read to its end. */
    record CaughtUp() implements SourceEvent {}

    /** Returns the event for a batch of rows; none for an empty one. */
    static List<SourceEvent> ofRows(List<SourceRecord> records) {
        return records.isEmpty() ? List.of() : List.of(new Rows(records));
    }
}
