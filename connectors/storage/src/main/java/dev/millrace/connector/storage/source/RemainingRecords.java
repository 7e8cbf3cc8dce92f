package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.store.Location;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Estimates the records that a task has yet to read, from the bytes per record so far. One thread at a time. */
final class RemainingRecords {

    /** The bytes that each unfinished file had left at the start. */
    private final Map<Location, Long> planned = new HashMap<>();

    private long totalBytes;
    private long finishedBytes;

    void plan(Location file, long bytes) {
        planned.put(file, Math.max(0, bytes));
        totalBytes += Math.max(0, bytes);
    }

    void finish(Location file) {
        finishedBytes += Objects.requireNonNullElse(planned.remove(file), 0L);
    }

    /**
     * Returns the estimate, or -1 before the first bytes are read.
     *
     * @param records the number read since the start
     * @param unreadBytes of the open file
     */
    long estimate(long records, Location open, long unreadBytes) {
        long readBytes = finishedBytes + Math.max(0, planned.getOrDefault(open, 0L) - unreadBytes);
        return readBytes == 0 ? -1 : Math.round((double) records / readBytes * (totalBytes - readBytes));
    }
}
