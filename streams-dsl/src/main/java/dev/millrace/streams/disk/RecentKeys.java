package dev.millrace.streams.disk;

/**
 * Remembers roughly which keys were read from the disk lately, in one byte for each. A newer key may take the place of an older one. Any thread: a
 * race only costs a wrong answer, which changes no result.
 */
final class RecentKeys {

    private static final int KEYS_MAX = 1 << 26;

    private final byte[] fingerprints;

    RecentKeys(long keys) {
        fingerprints = new byte[(int) Math.max(1, Math.min(keys, KEYS_MAX))];
    }

    /** Adds a key, and returns whether it was present. */
    boolean add(int tableHash, int keyHash) {
        long mixed = ((long) tableHash << Integer.SIZE ^ keyHash) * 0x9E3779B97F4A7C15L;
        int index = (int) (((mixed >>> Integer.SIZE) * fingerprints.length) >>> Integer.SIZE);
        byte fingerprint = (byte) (mixed >>> 24 | 1);
        boolean present = fingerprints[index] == fingerprint;
        fingerprints[index] = fingerprint;
        return present;
    }
}
