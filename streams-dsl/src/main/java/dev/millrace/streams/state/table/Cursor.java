package dev.millrace.streams.state.table;

import org.jspecify.annotations.Nullable;

/** Reads a range of a table as it was when the cursor was opened. The arrays must not be changed. One thread at a time. */
public interface Cursor extends AutoCloseable {

    /** Returns the next row, or null at the end. */
    @Nullable
    ByteRow next();

    @Override
    default void close() {}
}
