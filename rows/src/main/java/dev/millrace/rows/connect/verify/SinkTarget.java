package dev.millrace.rows.connect.verify;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Shows a sink's records and the rows of its target in one form, so that they can be compared. Its memory does not grow with the rows.
 * A failure is a {@code ConnectException} of one line. One thread.
 */
public interface SinkTarget extends AutoCloseable {

    /** Returns a text without secrets that is equal for sinks that may write to the same tables. It does not connect. */
    String address();

    /** Connects, and returns a text that tells targets with the same {@link #address} apart; empty if none does. */
    default String identity() {
        return "";
    }

    /**
     * Returns the table, index or files of a record, and lets {@link #read} know them. The record may have schemas alone.
     * Its partition and offset mean nothing.
     */
    String table(SinkRecord record);

    /**
     * Returns the row that the target must have after a record, or must lack after a tombstone; null if the sink ignores the record.
     *
     * @throws org.apache.kafka.connect.errors.DataException when the sink would refuse the record
     */
    @Nullable
    TargetRow expect(SinkRecord record);

    /** Returns whether rows are made of their records' partitions, offsets or timestamps, which only their topics have. */
    default boolean needsTopics() {
        return false;
    }

    /** Returns whether a row that replaces another leaves the columns that it lacks as they were. */
    default boolean keepsOtherColumns() {
        return false;
    }

    /** Returns all rows of a table, after its records have been {@linkplain #expect expected}. A missing table has none. */
    void read(String table, Consumer<TargetRow> rows);

    /** Does the same, and returns the sink's offsets if the rows follow from exactly the records before those; otherwise none. */
    default Map<TopicPartition, Long> readAtOffsets(String table, Consumer<TargetRow> rows) {
        read(table, rows);
        return Map.of();
    }

    /** Returns a line for each thing that the rows so far leave out. The lines have no values. */
    default List<String> omissions() {
        return List.of();
    }

    /** Returns whether its tables have only this sink's rows, so that {@link #drop} may delete them. */
    default boolean ownsTables() {
        return false;
    }

    /** Deletes a table that it {@linkplain #ownsTables owns}, now or {@linkplain #isReplacing later}. The sink's tasks are stopped, and will begin their topics again. */
    default void drop(String table) {
        throw new UnsupportedOperationException(table + " may have other rows");
    }

    /** Returns the reason why removing the rows of an expected row's table would lose more than the sink can write again; null if there is none. */
    default @Nullable String reasonToKeep(TargetRow row) {
        return keepsOtherColumns() && row.effect() != TargetRow.Effect.ADDS
                ? row.layout().table() + " may have fields of others"
                : null;
    }

    /** A new table that can take all rows of another. After a kill in its {@code move}, they may be in both. A target that {@linkplain #retire retires} rows only copies them. */
    record Archive(String name, Runnable move) {}

    /** Offers an archive for a table that the sink has made for a topic, and that no other sink writes. */
    default Optional<Archive> archiveOf(String table, String topic) {
        return Optional.empty();
    }

    /** Returns the rows whose records are gone, if the sink has {@link FormerRows#SETTING}. */
    default List<FormerRows> formerRows() {
        return List.of();
    }

    /** Stores a checksum of the settings that select the rows of these topics, if the sink has {@link FormerRows#SETTING}. */
    default void noteInput(Set<String> topicIds, long checksum) {}

    /**
     * Begins the list of an ending topic's rows; null if the sink can't replace them later, so that they are removed now. The sink's tasks are
     * stopped, and will begin the next topic of that name.
     */
    default @Nullable Retirement retire(String topic) {
        return null;
    }

    /** Returns whether a topic has retired rows that the sink has not replaced yet. */
    default boolean isReplacing(String topic) {
        return false;
    }

    /** Returns whether all rows that the sink has written for a topic are retired, since it replaces them in one transaction. */
    default boolean hasRetiredAll(String topic) {
        return false;
    }

    /** Returns whether a table has rows that are not retired. */
    default boolean hasUnretiredRows(String table) {
        var found = new AtomicBoolean();
        read(table, row -> found.set(true));
        return found.get();
    }

    /** Begins to change the target. The sink's tasks are stopped, and must be able to continue from their offsets afterwards. */
    TargetRepair repair();

    @Override
    void close();
}
