package dev.millrace.rows.connect;

import dev.millrace.rows.connect.verify.TargetRow;
import java.util.Arrays;
import java.util.BitSet;

/** A multiset of rows, or of their keys, with eight bytes for each. All are added before the first is looked up. One thread. */
public final class RowHashes {
    /** The number of rows that a repair may collect at a time. */
    public static final long BATCH_MAX = Math.min(Runtime.getRuntime().maxMemory() / 256, 1 << 24);

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final boolean isOfKeys;
    private final BitSet taken = new BitSet();
    private long[] hashes = {};
    private int size;
    private int remaining;
    private boolean isSorted;

    private RowHashes(boolean isOfKeys) {
        this.isOfKeys = isOfKeys;
    }

    public static RowHashes ofRows() {
        return new RowHashes(false);
    }

    public static RowHashes ofKeys() {
        return new RowHashes(true);
    }

    public void add(TargetRow row) {
        add(hash(row));
    }

    public void add(long hash) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, size + size / 2 + 1);
        }
        hashes[size++] = hash;
        remaining++;
        isSorted = false;
    }

    public boolean isEmpty() {
        return remaining == 0;
    }

    public boolean contains(TargetRow row) {
        return !isEmpty() && indexOf(hash(row)) >= 0;
    }

    /** Removes one equal row, and returns whether there was one. */
    public boolean take(TargetRow row) {
        return !isEmpty() && take(hash(row));
    }

    public boolean take(long hash) {
        int index = indexOf(hash);
        if (index >= 0) {
            taken.set(index);
            remaining--;
        }
        return index >= 0;
    }

    public void clear() {
        hashes = new long[0];
        taken.clear();
        size = 0;
        remaining = 0;
    }

    private int indexOf(long hash) {
        if (!isSorted) {
            Arrays.sort(hashes, 0, size);
            isSorted = true;
        }
        int low = 0;
        for (int high = size; low < high; ) {
            int middle = (low + high) >>> 1;
            // Equal hashes are taken from the left.
            if (hashes[middle] < hash || (hashes[middle] == hash && taken.get(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < size && hashes[low] == hash ? low : -1;
    }

    /** A sum ignores the order of the columns, and those that are null. Targets store these hashes, so they must never change. */
    public long hash(TargetRow row) {
        long sum = 0;
        for (int i = 0; i < (isOfKeys ? row.layout().keys() : row.values().length); i++) {
            String value = row.values()[i];
            sum += value == null
                    ? 0
                    : hash(hash(GOLDEN_RATIO, row.layout().columns().get(i)), value);
        }
        return sum;
    }

    public static long hash(long seed, String text) {
        long hash = seed;
        for (int i = 0; i < text.length(); i++) {
            hash = mixed(hash ^ text.charAt(i));
        }
        return mixed(mixed(~hash));
    }

    private static long mixed(long bits) {
        long product = bits * GOLDEN_RATIO;
        return product ^ (product >>> 32);
    }
}
