package dev.millrace.streams.operator.relation;

import java.util.Arrays;

/**
 * A hash table whose rows are longs in one array, in the order of their arrival. The first longs of a row are its key. A look-up touches two places
 * in memory, where a map of objects touches eight.
 */
final class LongRowTable {

    /** Stands for a key that collides with too many others. Users choose the keys, so a search must be bounded. */
    static final int CROWDED = -1;

    private static final int PROBES_MAX = 128;
    private static final int INITIAL_ROWS = 16;

    private final int keyLongs;
    private final int rowLongs;
    private long[] cells;

    /** Each has the start of a row plus 1, or else 0. At least half of them are free. */
    private int[] buckets = new int[2 * INITIAL_ROWS];

    private int size;

    LongRowTable(int keyLongs, int rowLongs) {
        this.keyLongs = keyLongs;
        this.rowLongs = rowLongs;
        this.cells = new long[INITIAL_ROWS * rowLongs];
    }

    int size() {
        return size;
    }

    /** Returns all rows. The array is valid until a row is added. */
    long[] cells() {
        return cells;
    }

    /** Returns the start of the row with the key at a position of an array, or {@link #CROWDED}. A new row has zeros behind its key. */
    int findOrAdd(long[] keys, int from) {
        int hash = hash(keys, from);
        for (int probe = 0; probe < PROBES_MAX; probe++) {
            int bucket = (hash + probe) & (buckets.length - 1);
            int start = buckets[bucket] - 1;
            if (start < 0) {
                return add(bucket, keys, from);
            } else if (hasKey(start, keys, from)) {
                return start;
            }
        }
        return CROWDED;
    }

    private boolean hasKey(int start, long[] keys, int from) {
        long difference = 0;
        for (int i = 0; i < keyLongs; i++) {
            difference |= cells[start + i] ^ keys[from + i];
        }
        return difference == 0;
    }

    private int add(int bucket, long[] keys, int from) {
        int start = size++ * rowLongs;
        System.arraycopy(keys, from, cells, start, keyLongs);
        buckets[bucket] = start + 1;
        if (2 * size == buckets.length) {
            grow();
        }
        return start;
    }

    private void grow() {
        cells = Arrays.copyOf(cells, 2 * cells.length);
        buckets = new int[2 * buckets.length];
        for (int start = 0; start < size * rowLongs; start += rowLongs) {
            int bucket = hash(cells, start) & (buckets.length - 1);
            while (buckets[bucket] != 0) {
                bucket = (bucket + 1) & (buckets.length - 1);
            }
            buckets[bucket] = start + 1;
        }
    }

    /** Multiplies by the golden ratio, which spreads consecutive keys evenly, and takes the highest bits. */
    private int hash(long[] keys, int from) {
        long hash = 0;
        for (int i = 0; i < keyLongs; i++) {
            hash = (Long.rotateLeft(hash, Integer.SIZE) ^ keys[from + i]) * 0x9E3779B97F4A7C15L;
        }
        return (int) (hash >>> (Long.SIZE - Integer.numberOfTrailingZeros(buckets.length)));
    }
}
