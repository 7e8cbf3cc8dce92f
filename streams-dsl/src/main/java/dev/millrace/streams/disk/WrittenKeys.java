package dev.millrace.streams.disk;

import dev.millrace.streams.state.table.ByteKey;
import java.util.ArrayList;
import java.util.List;

/**
 * A Bloom filter of all keys in a table that began empty. A load mostly looks up keys that don't exist yet, and RocksDB would ask the filter of each
 * of its files for them. The bits of a key are in one long, so a look-up reads one place for each stage. The caller serializes its calls.
 */
final class WrittenKeys {

    // These let a stage pass one absent key in two hundred.
    private static final int KEYS_PER_WORD = 4;
    private static final int BITS_PER_KEY = 5;

    private static final int BIT_INDEX_BITS = 6;
    private static final int FIRST_WORDS = 20_000;
    private static final int GROWTH = 3;

    private final MemoryBudget budget;

    /** The last stage takes new keys. When it is full, a larger one follows. */
    private final List<long[]> stages = new ArrayList<>();

    private long room;
    private boolean isComplete = true;

    WrittenKeys(MemoryBudget budget) {
        this.budget = budget;
    }

    boolean mayContain(byte[] key) {
        return !isComplete || contains(ByteKey.spreadHash(key));
    }

    void add(byte[] key) {
        if (!isComplete) {
            return;
        }
        long hash = ByteKey.spreadHash(key);
        if (!contains(hash) && (room > 0 || grow())) {
            long[] last = stages.get(stages.size() - 1);
            last[wordOf(hash, last)] |= bitsOf(hash);
            room--;
        }
    }

    /** Frees the memory. From now on, the table may contain any key. */
    void abandon() {
        stages.forEach(stage -> budget.releaseFilter((long) Long.BYTES * stage.length));
        stages.clear();
        isComplete = false;
    }

    private boolean grow() {
        int words = stages.isEmpty() ? FIRST_WORDS : GROWTH * stages.get(stages.size() - 1).length;
        if (words > Integer.MAX_VALUE / GROWTH || !budget.acquireFilter((long) Long.BYTES * words)) {
            abandon();
            return false;
        }
        stages.add(new long[words]);
        room = (long) KEYS_PER_WORD * words;
        return true;
    }

    private boolean contains(long hash) {
        long bits = bitsOf(hash);
        for (long[] stage : stages) {
            if ((stage[wordOf(hash, stage)] & bits) == bits) {
                return true;
            }
        }
        return false;
    }

    private static int wordOf(long hash, long[] stage) {
        return (int) (((hash >>> Integer.SIZE) * stage.length) >>> Integer.SIZE);
    }

    private static long bitsOf(long hash) {
        long bits = 0;
        for (int each = 0; each < BITS_PER_KEY; each++) {
            bits |= 1L << ((hash >>> (BIT_INDEX_BITS * each)) & (Long.SIZE - 1));
        }
        return bits;
    }
}
