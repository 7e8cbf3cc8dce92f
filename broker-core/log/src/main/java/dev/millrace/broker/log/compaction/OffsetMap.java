package dev.millrace.broker.log.compaction;

import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Maps each key to its last offset, in a fixed amount of memory. It stores 128 bits of the key's SHA-256 instead of the
 * key; no collisions are known, and none can be constructed. Uses open addressing and never removes entries. One thread
 * only.
 */
public final class OffsetMap {
    public static final int BYTES_PER_SLOT = 3 * Long.BYTES;
    static final long NOT_FOUND = -1;

    private static final int SLOTS_MAX = Integer.MAX_VALUE / 4;
    private static final int DIGEST_BYTES = 32;

    private final MessageDigest digest;
    private final byte[] hash = new byte[DIGEST_BYTES];
    private final ByteBuffer hashed = ByteBuffer.wrap(hash);

    /** Three longs per slot: two for the hash, and one for the offset plus 1. 0 marks a free slot. */
    private final long[] table;

    private final int slots;
    private final int entriesMax;
    private int entries;

    /**
     * @param bytesMax the maximum memory to use
     * @param keysMax the maximum number of keys; the map uses no more memory than they need
     * @param loadFactor the part of the slots that may be used: log.cleaner.io.buffer.load.factor
     */
    public OffsetMap(long bytesMax, long keysMax, double loadFactor) {
        long affordable = Math.min(SLOTS_MAX, bytesMax / BYTES_PER_SLOT);
        long wanted = (long) (keysMax / loadFactor) + 2;
        slots = (int) Math.max(2, Math.min(affordable, wanted));
        // One slot always stays free, so that every search ends.
        entriesMax = Math.max(1, Math.min(slots - 1, (int) (slots * loadFactor)));
        table = new long[3 * slots];
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Java has no SHA-256, which its specification requires", e);
        }
    }

    /** Stores the offset of a key. Returns false, without any change, if the key is new and the map is full. */
    boolean put(ByteBuffer key, long offset) {
        hash(key);
        int slot = slot();
        if (table[slot + 2] == 0) {
            if (entries == entriesMax) {
                return false;
            }
            entries++;
            table[slot] = hashed.getLong(0);
            table[slot + 1] = hashed.getLong(Long.BYTES);
        }
        table[slot + 2] = offset + 1;
        return true;
    }

    /** Returns the last offset of a key, or {@link #NOT_FOUND}. */
    long get(ByteBuffer key) {
        hash(key);
        return table[slot() + 2] - 1;
    }

    /** Returns the index of the slot that holds the current hash, or of the free slot for it. */
    private int slot() {
        long high = hashed.getLong(0);
        long low = hashed.getLong(Long.BYTES);
        int slot = (int) Long.remainderUnsigned(hashed.getLong(2 * Long.BYTES), slots);
        while (true) {
            int at = 3 * slot;
            if (table[at + 2] == 0 || (table[at] == high && table[at + 1] == low)) {
                return at;
            }
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
    }

    private void hash(ByteBuffer key) {
        digest.update(key.duplicate());
        try {
            digest.digest(hash, 0, DIGEST_BYTES);
        } catch (DigestException e) {
            throw new IllegalStateException(e);
        }
    }
}
