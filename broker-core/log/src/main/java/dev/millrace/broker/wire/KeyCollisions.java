package dev.millrace.broker.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Counts the collisions among the keys of a list. Kafka's messages keep many lists in hash tables with linear probing,
 * which grow by removing each entry. Consecutive hash codes take quadratic time there, and equal ones cubic time: a
 * quarter of a minute for 8,000. A schema does not mark its keys. An entry's key is
 * taken to be its first name, 32-bit number, or id other than zero. One thread.
 */
final class KeyCollisions {

    /** Lists up to this length are not examined. */
    static final int HARMLESS_MAX = 32;

    /** About 1,100 equal or 11,000 consecutive keys in Kafka's tables, or 8,000 equal keys in a map. */
    static final long PROBES_MAX = 1 << 29;

    /** The cost of hashing an entry again, and of comparing two keys, in probes of a slot. */
    private static final int HASH_PROBES = 8;

    private static final int COMPARISON_PROBES = 16;

    private final int[] hashes;
    private final KeyUse use;
    private boolean hasNames;
    private int count;
    private boolean hasKey;

    /** False after an id of zero, which leaves the key to a name. */
    private boolean isFinal;

    KeyCollisions(int entries, KeyUse use) {
        this.use = use;
        this.hashes = new int[entries];
    }

    void onField(WireType.Kind kind, ByteBuffer bytes, int at, int size) {
        if (isFinal) {
            return;
        }
        hasNames |= kind == WireType.Kind.TEXT || kind == WireType.Kind.ID;
        if (kind == WireType.Kind.TEXT) {
            byte[] text = new byte[size];
            bytes.get(at, text);
            onKey(new String(text, StandardCharsets.UTF_8).hashCode());
        } else if (kind == WireType.Kind.ID) {
            onKey(Long.hashCode(bytes.getLong(at) ^ bytes.getLong(at + Long.BYTES)));
            isFinal = (bytes.getLong(at) | bytes.getLong(at + Long.BYTES)) != 0;
        } else if (kind == WireType.Kind.NUMBER && size == Integer.BYTES) {
            onKey(bytes.getInt(at));
        }
    }

    private void onKey(int hash) {
        hashes[count] = hash;
        hasKey = true;
        isFinal = true;
    }

    void onEntryEnd() {
        count += hasKey ? 1 : 0;
        hasKey = false;
        isFinal = false;
    }

    /** Returns the cost of the keys in a table of unlimited size. Stops counting above {@link #PROBES_MAX}. */
    long probes() {
        Arrays.sort(hashes, 0, count);
        long probes = 0;
        long free = Long.MIN_VALUE;
        boolean inTable = use == KeyUse.ALL_TABLES || (use == KeyUse.NAME_TABLES && hasNames);
        long placeInRun = 0;
        for (int i = 0; i < count && probes <= PROBES_MAX; i++) {
            long slot = Math.max(free, hashes[i]);
            long passed = slot - hashes[i];
            placeInRun = slot == free ? placeInRun + 1 : 0;
            probes += inTable ? placeInRun * (HASH_PROBES + passed) : COMPARISON_PROBES * passed;
            free = slot + 1;
        }
        return probes;
    }
}
