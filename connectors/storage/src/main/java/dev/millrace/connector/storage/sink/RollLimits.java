package dev.millrace.connector.storage.sink;

/**
 * Decides when a file is finished.
 *
 * @param records the number of records; 0 for any
 * @param bytes the size, at most that which the store allows
 * @param ageMs the time since the file's first record
 * @param idleMs the time since the partition's last record; 0 for any
 */
record RollLimits(long records, long bytes, long ageMs, long idleMs) {

    boolean isFull(OutputFile file) {
        return (records > 0 && file.records() >= records) || file.size() >= bytes;
    }

    /** Returns the time until a file is finished, 0 or less when it is due. */
    long remainingMs(long createdMs, long activeMs, long nowMs) {
        long untilOldMs = createdMs + ageMs - nowMs;
        return idleMs == 0 ? untilOldMs : Math.min(untilOldMs, activeMs + idleMs - nowMs);
    }
}
