package dev.millrace.streams.state.segment;

import dev.millrace.streams.state.table.ByteRow;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.Cursor;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the same range of timed keys in one segment after the other. Each segment is read as it is when the search reaches it. */
public final class SegmentSearch implements Cursor {

    private final Supplier<ByteTable> table;
    private final Iterator<Long> remaining;
    private final byte @Nullable [] first;
    private final byte @Nullable [] last;
    private final Predicate<byte[]> filter;
    private final boolean forward;
    private Cursor current = () -> null;

    /**
     * Creates a search.
     *
     * @param first the lowest timed key, as {@code last} is the highest; null for no bound
     * @param filter receives the keys of the rows
     */
    public SegmentSearch(
            Supplier<ByteTable> table,
            NavigableSet<Long> segments,
            byte @Nullable [] first,
            byte @Nullable [] last,
            Predicate<byte[]> filter,
            boolean forward) {
        this.table = table;
        this.remaining = forward ? segments.iterator() : segments.descendingIterator();
        this.first = first;
        this.last = last;
        this.filter = filter;
        this.forward = forward;
    }

    @Override
    public @Nullable ByteRow next() {
        while (true) {
            for (ByteRow row = current.next(); row != null; row = current.next()) {
                if (filter.test(row.key())) {
                    return row;
                }
            }
            if (!remaining.hasNext()) {
                return null;
            }
            current.close();
            current = table.get().scan(SegmentLayout.range(remaining.next(), first, last), forward);
        }
    }

    @Override
    public void close() {
        current.close();
    }
}
