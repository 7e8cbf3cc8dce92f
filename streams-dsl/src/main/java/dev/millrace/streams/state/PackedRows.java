package dev.millrace.streams.state;

import dev.millrace.streams.errors.StreamsException;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gathers changes in pages of bytes, without an object for each, and sorts them by key. A row takes a fifth of the heap that it takes in a hash
 * table, and is sorted several times faster.
 */
final class PackedRows {

    /** Small enough to be an ordinary object for each garbage collector. */
    private static final int PAGE_BYTES_MAX = 256 * 1024;

    private static final int FIRST_PAGE_BYTES = 1024;
    private static final int LENGTHS_BYTES = 2 * Integer.BYTES;
    private static final int DELETED = -1;

    // A row is sorted by a number: four bytes of its key, how many of them exist and whether more follow, and its
    // index.
    private static final int DIGIT_BYTES = 4;
    private static final int LENGTH_BITS = 3;
    private static final int INDEX_BITS = 28;
    private static final int ROWS_MAX = 1 << INDEX_BITS;

    private final List<ByteBuffer> pages = new ArrayList<>();
    private ByteBuffer page = ByteBuffer.allocate(0);
    private long pageBytes;

    /** The page of each row in the high half, and its position in the low half. */
    private long[] addresses = new long[0];

    private int count;

    /** Adds a change. A null value is a deletion. */
    void add(byte[] key, byte @Nullable [] value) {
        int bytes = LENGTHS_BYTES + key.length + (value == null ? 0 : value.length);
        if (page.remaining() < bytes) {
            page = ByteBuffer.allocate(Math.max(bytes, (int) Math.min(PAGE_BYTES_MAX, pageBytes + FIRST_PAGE_BYTES)));
            pages.add(page);
            pageBytes += page.capacity();
        }
        if (count == addresses.length) {
            if (count == ROWS_MAX) {
                throw new StreamsException(
                        "A store has more than " + ROWS_MAX + " unsaved rows: lower state.memory.max.bytes.");
            }
            addresses = Arrays.copyOf(addresses, Math.min(ROWS_MAX, count + count / 2 + 16));
        }
        addresses[count++] = (long) (pages.size() - 1) << Integer.SIZE | page.position();
        page.putInt(key.length).putInt(value == null ? DELETED : value.length).put(key);
        if (value != null) {
            page.put(value);
        }
    }

    int size() {
        return count;
    }

    /** Returns the heap that the rows take while they are sorted. */
    long heapBytes() {
        return pageBytes + (long) Long.BYTES * (addresses.length + count);
    }

    /** Returns a copy of the row that was added at this index. */
    Row get(int index) {
        ByteBuffer bytes = pageOf(index);
        int at = (int) addresses[index];
        byte[] key = new byte[bytes.getInt(at)];
        bytes.get(at + LENGTHS_BYTES, key);
        int valueLength = bytes.getInt(at + Integer.BYTES);
        if (valueLength == DELETED) {
            return new Row(key, null);
        }
        byte[] value = new byte[valueLength];
        bytes.get(at + LENGTHS_BYTES + key.length, value);
        return new Row(key, value);
    }

    /** Returns the last change of each key that is not below the floor, in the order of the keys. */
    List<Row> sorted(byte[] floor) {
        long[] order = new long[count];
        Arrays.setAll(order, index -> index);
        var unsorted = new ArrayDeque<Span>(List.of(new Span(0, count, 0)));
        while (!unsorted.isEmpty()) {
            sortByDigit(order, unsorted.pop(), unsorted);
        }
        int kept = 0;
        for (long entry : order) {
            if (entry != DELETED
                    && (kept > 0 || Arrays.compareUnsigned(get(rowOf(entry)).key(), floor) >= 0)) {
                order[kept++] = entry;
            }
        }
        int size = kept;
        return new AbstractList<>() {
            @Override
            public Row get(int position) {
                return PackedRows.this.get(rowOf(order[Objects.checkIndex(position, size)]));
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    /** Entries whose keys are equal in the first bytes. */
    private record Span(int from, int to, int equalBytes) {}

    /** Sorts a span by the next bytes of its keys. Of equal keys, it marks all but the last as deleted. */
    private void sortByDigit(long[] order, Span span, ArrayDeque<Span> unsorted) {
        for (int at = span.from(); at < span.to(); at++) {
            int index = rowOf(order[at]);
            order[at] = digit(index, span.equalBytes()) << INDEX_BITS | index;
        }
        Arrays.sort(order, span.from(), span.to());
        int end;
        for (int start = span.from(); start < span.to(); start = end) {
            long digit = order[start] >>> INDEX_BITS;
            end = start + 1;
            while (end < span.to() && order[end] >>> INDEX_BITS == digit) {
                end++;
            }
            if (digit % (1 << LENGTH_BITS) <= DIGIT_BYTES) {
                Arrays.fill(order, start, end - 1, DELETED);
            } else if (end - start > 1) {
                unsorted.push(new Span(start, end, span.equalBytes() + DIGIT_BYTES));
            }
        }
    }

    private long digit(int index, int offset) {
        ByteBuffer bytes = pageOf(index);
        int at = (int) addresses[index];
        int left = bytes.getInt(at) - offset;
        long digit = 0;
        for (int each = 0; each < DIGIT_BYTES; each++) {
            digit = digit << Byte.SIZE
                    | (each < left ? Byte.toUnsignedInt(bytes.get(at + LENGTHS_BYTES + offset + each)) : 0);
        }
        return digit << LENGTH_BITS | Math.min(left, DIGIT_BYTES + 1);
    }

    private ByteBuffer pageOf(int index) {
        return pages.get((int) (addresses[index] >>> Integer.SIZE));
    }

    private static int rowOf(long entry) {
        return (int) entry & (ROWS_MAX - 1);
    }
}
