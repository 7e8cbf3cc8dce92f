package dev.millrace.connect.worker.code;

import java.util.Comparator;

/**
 * One copy of an artifact in the code topic. Each copy has its own keys, so the removal of one never touches a concurrent upload
 * of the same artifact. The components are the stored format.
 *
 * @param firstOffset no piece has a lower offset
 * @param complete whether all pieces are stored and match the digest
 * @param usedMs when the copy was stored, or last found in a config or revision
 */
record Upload(String id, String digest, long sizeBytes, long firstOffset, boolean complete, long usedMs) {

    /** Half of the largest record that Kafka's brokers and producers take by default. Part of the stored format. */
    static final int PIECE_BYTES = 512 << 10;

    /** Orders the copies of an artifact, the preferred one first. */
    static final Comparator<Upload> NEWEST_FIRST =
            Comparator.comparingLong(Upload::usedMs).thenComparing(Upload::id).reversed();

    int pieces() {
        return Math.toIntExact((sizeBytes + PIECE_BYTES - 1) / PIECE_BYTES);
    }

    int pieceBytes(int piece) {
        return (int) Math.min(PIECE_BYTES, sizeBytes - (long) piece * PIECE_BYTES);
    }

    Upload usedAt(long nowMs) {
        return new Upload(id, digest, sizeBytes, firstOffset, true, nowMs);
    }

    Upload withdrawn() {
        return new Upload(id, digest, sizeBytes, firstOffset, false, usedMs);
    }
}
