package dev.millrace.streams.state.segment;

import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.Cursor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads rows of a {@link SegmentedStore}. The store may be changed meanwhile; the cursor may or may not show those changes. */
public final class TimedCursor implements AutoCloseable {

    private final Cursor rows;
    private final Function<ByteRow, @Nullable TimedRow> reader;

    /** The reader returns null for a row that has been deleted since the cursor was opened. */
    TimedCursor(Cursor rows, Function<ByteRow, @Nullable TimedRow> reader) {
        this.rows = rows;
        this.reader = reader;
    }

    /** Returns the next row, or null at the end. */
    public @Nullable TimedRow next() {
        for (ByteRow row = rows.next(); row != null; row = rows.next()) {
            TimedRow read = reader.apply(row);
            if (read != null) {
                return read;
            }
        }
        return null;
    }

    @Override
    public void close() {
        rows.close();
    }
}
