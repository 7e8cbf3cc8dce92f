package dev.millrace.streams.state.table;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the rows of a table as of its last checkpoint. Once the rows are lost, as by damage, the methods throw {@link
 * dev.millrace.streams.errors.DeliveryException}, so that the task is rebuilt. The caller serializes its calls, except those to cursors.
 */
public interface TableStorage extends AutoCloseable {

    /** Returns null if nothing was written. */
    @Nullable
    Checkpoint checkpoint();

    byte @Nullable [] get(byte[] key);

    Cursor scan(KeyRange range, boolean forward);

    long estimatedRows();

    /** Returns whether all rows are on the heap, so that a cache would hold them twice. */
    default boolean isOnHeap() {
        return false;
    }

    /**
     * Notes that a cache lacked a key, and returns whether the row should stay cached once its change is written. A large table admits
     * only keys that were read a short time ago: rows that are used once would push the others out, and make the heap grow.
     */
    default boolean admits(int keyHash) {
        return true;
    }

    /**
     * Applies changes and their checkpoint. After a crash, all of them are present or none.
     *
     * @param changes in the order of their keys, none below the floor
     * @param floor rows with lower keys are deleted
     */
    void write(List<ByteRow> changes, byte[] floor, Checkpoint checkpoint);

    @Override
    default void close() {}
}
