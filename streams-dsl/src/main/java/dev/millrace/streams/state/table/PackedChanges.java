package dev.millrace.streams.state.table;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a table as {@link PackedRows}, with a hash index of longs. The collector has no object to copy for a row, which matters in a load,
 * where each row outlives several collections.
 */
final class PackedChanges {

    /** Users choose the keys, so a search must be bounded. */
    private static final int PROBES_MAX = 128;

    private static final int CROWDED = -1;
    private static final int HASH_BITS = Long.SIZE - PackedRows.ADDRESS_BITS;

    final PackedRows rows = new PackedRows();

    /** Each has the hash of a key above the address of its last change, or else 0. At least half of them are free. */
    private long[] buckets = new long[16];

    private int keys;
    private long replacedBytes;

    int keys() {
        return keys;
    }

    /** Returns null if the key has not changed. */
    @Nullable
    ByteRow get(byte[] key) {
        int bucket = find(key, hash(key), buckets.length);
        return buckets[bucket] == 0 ? null : rows.rowAt(buckets[bucket]);
    }

    /** Returns false, and changes nothing, if too many keys collide, or if replaced rows take half of the memory. */
    boolean put(byte[] key, byte @Nullable [] value) {
        long hash = hash(key);
        int bucket = find(key, hash, PROBES_MAX);
        if (bucket == CROWDED || 2 * replacedBytes > rows.memoryBytes()) {
            return false;
        }
        if (buckets[bucket] == 0) {
            keys++;
        } else {
            replacedBytes += rows.bytesAt(buckets[bucket]);
        }
        buckets[bucket] = hash << PackedRows.ADDRESS_BITS | rows.add(key, value);
        if (2 * keys == buckets.length) {
            grow();
        }
        return true;
    }

    /** Returns the bucket of a key, a free bucket for it, or {@link #CROWDED}. */
    private int find(byte[] key, long hash, int probes) {
        for (int probe = 0; probe < probes; probe++) {
            int bucket = (int) (hash + probe) & (buckets.length - 1);
            long entry = buckets[bucket];
            if (entry == 0
                    || (entry >>> PackedRows.ADDRESS_BITS == hash
                            && Arrays.equals(rows.rowAt(entry).key(), key))) {
                return bucket;
            }
        }
        return CROWDED;
    }

    private void grow() {
        long[] old = buckets;
        buckets = new long[2 * old.length];
        for (long entry : old) {
            if (entry != 0) {
                int bucket = (int) (entry >>> PackedRows.ADDRESS_BITS) & (buckets.length - 1);
                while (buckets[bucket] != 0) {
                    bucket = (bucket + 1) & (buckets.length - 1);
                }
                buckets[bucket] = entry;
            }
        }
    }

    /** Never returns 0, so that no used bucket is 0. */
    private static long hash(byte[] key) {
        return Math.max(1, ByteKey.spreadHash(key) >>> (Long.SIZE - HASH_BITS));
    }
}
