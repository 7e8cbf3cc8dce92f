package dev.millrace.streams.state;

import dev.millrace.streams.errors.StreamsException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gathers changes in pages of bytes, without an object for each, and sorts them by key. A row takes a fifth of the heap that it takes in a hash
 * table, and is sorted several times faster.
 *
 * <p>A row is the lengths of key and value, the key and the value. Its address is its page and its position there.
 */
final class PackedRows {

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final int LENGTHS_BYTES = 2 * Integer.BYTES;
    private static final int DELETED = -1;

    private static final int POSITION_BITS = 20;
    private static final int ADDRESS_BITS = 36;
    private static final int PAGES_MAX = 1 << (ADDRESS_BITS - POSITION_BITS);
    private static final int ROWS_MAX = 1 << 30;
    private static final int FIRST_PAGE_BYTES = 1024;

    /**
     * With its header, a page fills one region of G1 in a heap of up to 2 GiB, and is never copied. Smaller ones are copied at each collection,
     * and G1 answers the longer pauses with a larger heap. A longer row has a page of its own.
     */
    private static final int PAGE_BYTES_MAX = (1 << POSITION_BITS) - 64;

    // A row is sorted by a number: three bytes of its key, how many of them exist and whether more follow, and its
    // address.
    private static final int DIGIT_BYTES = 3;
    private static final int LENGTH_BITS = 3;

    private byte[][] pages = {new byte[0]};
    private int[] usedBytes = {0};
    private int last;
    private long pageBytes;
    private int count;

    /** Adds a change. A null value is a deletion. */
    void add(byte[] key, byte @Nullable [] value) {
        int bytes = LENGTHS_BYTES + key.length + (value == null ? 0 : value.length);
        if (pages[last].length - usedBytes[last] < bytes) {
            addPage(bytes);
        }
        byte[] page = pages[last];
        int at = usedBytes[last];
        INT.set(page, at, key.length);
        INT.set(page, at + Integer.BYTES, value == null ? DELETED : value.length);
        System.arraycopy(key, 0, page, at + LENGTHS_BYTES, key.length);
        if (value != null) {
            System.arraycopy(value, 0, page, at + LENGTHS_BYTES + key.length, value.length);
        }
        usedBytes[last] += bytes;
        count++;
    }

    private void addPage(int rowBytes) {
        if (last + 1 == PAGES_MAX || count >= ROWS_MAX) {
            throw new StreamsException("A store has too many unsaved rows: lower state.memory.max.bytes.");
        }
        if (++last == pages.length) {
            pages = Arrays.copyOf(pages, 2 * last);
            usedBytes = Arrays.copyOf(usedBytes, 2 * last);
        }
        // A table has at most a fifth of its pages' bytes unused, however many tables share the memory.
        long wanted = pageBytes / 4 + FIRST_PAGE_BYTES;
        pages[last] = new byte[Math.max(rowBytes, (int) Math.min(PAGE_BYTES_MAX, wanted))];
        pageBytes += pages[last].length;
    }

    int size() {
        return count;
    }

    /** Returns the heap that the rows take while they are sorted. */
    long heapBytes() {
        return pageBytes + (long) Long.BYTES * count;
    }

    /** Returns the changes in the order in which they were added. */
    List<Row> unsorted() {
        return rowsAt(addresses(), count);
    }

    /** Returns the last change of each key that is not below the floor, in the order of the keys. */
    List<Row> sorted(byte[] floor) {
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
        for (int number = 0; number <= last; number++) {
            byte[] page = pages[number];
            int at = 0;
            while (at < usedBytes[number]) {
                addresses[index++] = (long) number << POSITION_BITS | at;
                at += LENGTHS_BYTES + keyLength(page, at) + Math.max(0, valueLength(page, at));
            }
        }
        return addresses;
    }

    /** Returns a view that copies each row when it is read. */
    private List<Row> rowsAt(long[] entries, int size) {
        return new AbstractList<>() {
            @Override
            public Row get(int index) {
                return rowAt(entries[Objects.checkIndex(index, size)]);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private Row rowAt(long entry) {
        byte[] page = pageOf(entry);
        int at = positionOf(entry);
        int keyEnd = at + LENGTHS_BYTES + keyLength(page, at);
        int valueLength = valueLength(page, at);
        return new Row(
                Arrays.copyOfRange(page, at + LENGTHS_BYTES, keyEnd),
                valueLength == DELETED ? null : Arrays.copyOfRange(page, keyEnd, keyEnd + valueLength));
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
        byte[] page = pageOf(entry);
        int at = positionOf(entry);
        int left = keyLength(page, at) - offset;
        long digit = 0;
        for (int each = 0; each < DIGIT_BYTES; each++) {
            digit = digit << Byte.SIZE
                    | (each < left ? Byte.toUnsignedInt(page[at + LENGTHS_BYTES + offset + each]) : 0);
        }
        return digit << LENGTH_BITS | Math.min(left, DIGIT_BYTES + 1);
    }

    private byte[] pageOf(long entry) {
        return pages[(int) (addressOf(entry) >>> POSITION_BITS)];
    }

    private static int positionOf(long entry) {
        return (int) entry & ((1 << POSITION_BITS) - 1);
    }

    private static long addressOf(long entry) {
        return entry & ((1L << ADDRESS_BITS) - 1);
    }

    private static int keyLength(byte[] page, int at) {
        return (int) INT.get(page, at);
    }

    private static int valueLength(byte[] page, int at) {
        return (int) INT.get(page, at + Integer.BYTES);
    }
}
