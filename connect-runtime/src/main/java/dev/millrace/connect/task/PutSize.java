package dev.millrace.connect.task;

import java.util.function.LongSupplier;

/**
 * Decides how many polls of the consumer go into one {@code put}. It is one poll, until a sink has proved quick under a
 * lasting load. Task's thread only.
 */
public final class PutSize {

    /** The consumer's default of {@code max.poll.records}. */
    static final int POLL_RECORDS = 500;

    /** Larger batches save no calls worth counting, and outlive the young generation. */
    static final int RECORDS_MAX = 2_000;

    /** The time for converting and putting a batch, at the pace of the last one. */
    static final long DURATION_MS_MAX = 500;

    /** A longer time without a full put starts the proof again: the sink was slow, or idle. */
    static final long GAP_MS_MAX = 2_000;

    /** A sink may seem quick only while it fills a queue, so a put is a small part of the records that it has taken. */
    private static final int PROVEN_PER_RECORD = 16;

    /** The heap that a converted record takes beside its bytes. */
    private static final int RECORD_OVERHEAD_BYTES = 256;

    private final LongSupplier bytesMax;
    private long provenRecords;
    private long lastFullPutMs;
    private long recordsMax;

    /** Creates a size that grows. {@code bytesMax} returns the task's present share of the heap. */
    public PutSize(LongSupplier bytesMax) {
        this.bytesMax = bytesMax;
    }

    public static PutSize onePoll() {
        return new PutSize(() -> 0);
    }

    /** Returns whether a batch may take another poll. */
    boolean hasRoom(int records, long bytes, long ageMs) {
        return records + POLL_RECORDS <= recordsMax
                && ageMs < DURATION_MS_MAX / 2
                && bytes + (long) records * RECORD_OVERHEAD_BYTES < bytesMax.getAsLong();
    }

    /** Notes a batch that the sink has accepted. */
    void onPut(int records, long durationMs, long nowMs) {
        if (nowMs - lastFullPutMs > GAP_MS_MAX) {
            provenRecords = 0;
            recordsMax = 0;
        }
        if (records >= POLL_RECORDS) {
            lastFullPutMs = nowMs;
            provenRecords += records;
            long inTime = records * DURATION_MS_MAX / Math.max(1, durationMs);
            recordsMax = Math.min(RECORDS_MAX, Math.min(inTime, provenRecords / PROVEN_PER_RECORD));
        }
    }
}
