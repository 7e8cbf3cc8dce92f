package dev.millrace.connector.storage.sink;

/**
 * Decides when a file is finished.
 *
 * @param records the number of records; 0 for any
 * @param partitionRecords the number of records in all open files of the partition; 0 for any
 * @param bytes the size, within the store's limit
 * @param ageMs the time since the file's first record
 * @param idleMs the time since the partition's last record; 0 for any
 */
record RollLimits(long records, long partitionRecords, long bytes, long ageMs, long idleMs) {

    boolean isFull(OutputFile file, long openRecords) {
        return isFullWith(file, openRecords, 0, 0);
    }

    boolean isFullWith(OutputFile file, long openRecords, int moreRecords, long moreBytes) {
        return (records > 0 && file.records() + moreRecords >= records)
                || (partitionRecords > 0 && openRecords + moreRecords >= partitionRecords)
                || file.size() + moreBytes >= bytes;
    }

    /** Returns the time until a file is finished, 0 or less when it is due. */
    long remainingMs(long createdMs, long activeMs, long nowMs) {
        long untilOldMs = createdMs + ageMs - nowMs;
        return idleMs == 0 ? untilOldMs : Math.min(untilOldMs, activeMs + idleMs - nowMs);
    }
}
