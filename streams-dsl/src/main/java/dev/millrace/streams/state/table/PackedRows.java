package dev.millrace.streams.state.table;

import dev.millrace.streams.errors.StreamsException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gathers changes in pages of bytes, without an object for each, and sorts them by key. A row takes a fifth of the memory that it takes in a hash
 * table, and is sorted several times faster.
 *
 * <p>A row is the lengths of key and value, the key and the value. Its address is its page and its position there.
 */
final class PackedRows {

    private static final int LENGTHS_BYTES = 2 * Integer.BYTES;
    private static final int DELETED = -1;

    private static final int POSITION_BITS = Integer.numberOfTrailingZeros(Pages.FULL_BYTES);
    static final int ADDRESS_BITS = 36;
    private static final int PAGES_MAX = 1 << (ADDRESS_BITS - POSITION_BITS);
    private static final int ROWS_MAX = 1 << 30;
    private static final int FIRST_PAGE_BYTES = 1024;

    // A row is sorted by a number: three bytes of its key, how many of them exist and whether more follow, and its
    // address.
    private static final int DIGIT_BYTES = 3;
    private static final int LENGTH_BITS = 3;

    private final List<ByteBuffer> pages = new ArrayList<>();
    private ByteBuffer last = ByteBuffer.allocate(0);
    private long pageBytes;
    private int count;

    /** Adds a change, and returns its address. A null value is a deletion. */
    long add(byte[] key, byte @Nullable [] value) {
        int bytes = LENGTHS_BYTES + key.length + (value == null ? 0 : value.length);
        if (last.remaining() < bytes) {
            addPage(bytes);
        }
        long address = (long) (pages.size() - 1) << POSITION_BITS | last.position();
        last.putInt(key.length).putInt(value == null ? DELETED : value.length).put(key);
        if (value != null) {
            last.put(value);
        }
        count++;
        return address;
    }

    /** Pages grow with the rows, so that a small table has a small one. A longer row has a page of its own. */
    private void addPage(int rowBytes) {
        if (pages.size() == PAGES_MAX || count >= ROWS_MAX) {
            throw new StreamsException("A store has too many unsaved rows: lower state.memory.max.bytes.");
        }
        last = Pages.take(Math.max(rowBytes, (int) Math.min(Pages.FULL_BYTES, pageBytes + FIRST_PAGE_BYTES)));
        pages.add(last.order(ByteOrder.nativeOrder()));
        pageBytes += last.capacity();
    }

    /** Gives the pages back. Neither the rows nor a list of them may be used again. */
    void release() {
        pages.forEach(Pages::release);
        pages.clear();
    }

    int size() {
        return count;
    }

    /** Writes the sorted rows with a checkpoint, and releases them. */
    void moveTo(TableStorage storage, byte[] floor, Checkpoint checkpoint) {
        try {
            storage.write(sorted(floor), floor, checkpoint);
        } finally {
            release();
        }
    }

    /** Returns the memory that the rows take while they are sorted. */
    long memoryBytes() {
        return pageBytes + (long) Long.BYTES * count;
    }

    /** Returns the changes in the order in which they were added. */
    List<ByteRow> unsorted() {
        return rowsAt(addresses(), count);
    }

    /** Returns the last change of each key that is not below the floor, in the order of the keys. */
    List<ByteRow> sorted(byte[] floor) {
        long[] order = addresses();
        var unsorted = new ArrayDeque<Span>(List.of(new Span(0, count, 0)));
        while (!unsorted.isEmpty()) {
            sortByDigit(order, unsorted.pop(), unsorted);
        }
        int kept = 0;
        for (long entry : order) {
            if (entry != DELETED
                    && (kept > 0 || Arrays.compareUnsigned(rowAt(entry).key(), floor) >= 0)) {
                order[kept++] = entry;
            }
        }
        return rowsAt(order, kept);
    }

    private long[] addresses() {
        long[] addresses = new long[count];
        int index = 0;
        for (int number = 0; number < pages.size(); number++) {
            ByteBuffer page = pages.get(number);
            int at = 0;
            while (at < page.position()) {
                addresses[index++] = (long) number << POSITION_BITS | at;
                at += rowBytes(page, at);
            }
        }
        return addresses;
    }

    /** Returns a view that copies each row when it is read. */
    private List<ByteRow> rowsAt(long[] entries, int size) {
        return new AbstractList<>() {
            @Override
            public ByteRow get(int index) {
                return rowAt(entries[Objects.checkIndex(index, size)]);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    /** Copies the row whose address is in the low bits of an entry. */
    ByteRow rowAt(long entry) {
        ByteBuffer page = pageOf(entry);
        int at = positionOf(entry);
        byte[] key = new byte[keyLength(page, at)];
        page.get(at + LENGTHS_BYTES, key);
        if (valueLength(page, at) == DELETED) {
            return new ByteRow(key, null);
        }
        byte[] value = new byte[valueLength(page, at)];
        page.get(at + LENGTHS_BYTES + key.length, value);
        return new ByteRow(key, value);
    }

    /** Returns a row's part of {@link #memoryBytes}. */
    int bytesAt(long entry) {
        return Long.BYTES + rowBytes(pageOf(entry), positionOf(entry));
    }

    /** Entries whose keys are equal in the first bytes. */
    private record Span(int from, int to, int equalBytes) {}

    /** Sorts a span by the next bytes of its keys. Of equal keys, it marks all but the last as deleted. */
    private void sortByDigit(long[] order, Span span, ArrayDeque<Span> unsorted) {
        for (int at = span.from(); at < span.to(); at++) {
            order[at] = digit(order[at], span.equalBytes()) << ADDRESS_BITS | addressOf(order[at]);
        }
        Arrays.sort(order, span.from(), span.to());
        int end;
        for (int start = span.from(); start < span.to(); start = end) {
            long digit = order[start] >>> ADDRESS_BITS;
            end = start + 1;
            while (end < span.to() && order[end] >>> ADDRESS_BITS == digit) {
                end++;
            }
            if (digit % (1 << LENGTH_BITS) <= DIGIT_BYTES) {
                Arrays.fill(order, start, end - 1, DELETED);
            } else if (end - start > 1) {
                unsorted.push(new Span(start, end, span.equalBytes() + DIGIT_BYTES));
            }
        }
    }

    private long digit(long entry, int offset) {
        ByteBuffer page = pageOf(entry);
        int at = positionOf(entry);
        int left = keyLength(page, at) - offset;
        long digit = 0;
        for (int each = 0; each < DIGIT_BYTES; each++) {
            digit = digit << Byte.SIZE
                    | (each < left ? Byte.toUnsignedInt(page.get(at + LENGTHS_BYTES + offset + each)) : 0);
        }
        return digit << LENGTH_BITS | Math.min(left, DIGIT_BYTES + 1);
    }

    private ByteBuffer pageOf(long entry) {
        return pages.get((int) (addressOf(entry) >>> POSITION_BITS));
    }

    private static int positionOf(long entry) {
        return (int) entry & ((1 << POSITION_BITS) - 1);
    }

    private static long addressOf(long entry) {
        return entry & ((1L << ADDRESS_BITS) - 1);
    }

    private static int rowBytes(ByteBuffer page, int at) {
        return LENGTHS_BYTES + keyLength(page, at) + Math.max(0, valueLength(page, at));
    }

    private static int keyLength(ByteBuffer page, int at) {
        return page.getInt(at);
    }

    private static int valueLength(ByteBuffer page, int at) {
        return page.getInt(at + Integer.BYTES);
    }
}
