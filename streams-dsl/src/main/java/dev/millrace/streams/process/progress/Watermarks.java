package dev.millrace.streams.process.progress;

import dev.millrace.streams.operator.EventClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The watermarks of one partition, by offset. A task that has processed the partition up to the offset of a watermark gets no further record
 * that is earlier than its time, other than records that were out of order in their input partition. Immutable.
 */
public final class Watermarks {

    public static final Watermarks NONE = new Watermarks(List.of());

    /** A task that lags by more watermarks gets them at greater distances. */
    static final int SIZE_MAX = 64;

    /** @param quietFrom the watermark holds only if the partition has no record with an event time from this offset on */
    record Watermark(long offset, long timeMs, long quietFrom) {}

    private final List<Watermark> byOffset;

    private Watermarks(List<Watermark> byOffset) {
        this.byOffset = byOffset;
    }

    /** Returns these watermarks with a newer one, and without those that a task at the committed offset has left behind. */
    Watermarks with(Watermark latest, long committed) {
        var kept = new ArrayList<>(byOffset);
        kept.removeIf(earlier -> earlier.offset() >= latest.offset());
        kept.add(latest);
        while (kept.size() > 1 && kept.get(1).offset() <= committed) {
            kept.remove(0);
        }
        if (kept.size() > SIZE_MAX) {
            kept.remove(IntStream.range(1, kept.size() - 1)
                    .boxed()
                    .min(Comparator.comparingLong(index ->
                            kept.get(index + 1).offset() - kept.get(index - 1).offset()))
                    .orElseThrow()
                    .intValue());
        }
        return new Watermarks(kept);
    }

    /**
     * Returns the time of the last watermark that a task has reached, or {@link EventClock#UNKNOWN}.
     *
     * @param position the offset of the first unprocessed record
     * @param lastOffset that of the last processed record with an event time
     */
    public long timeMs(long position, long lastOffset) {
        for (int index = byOffset.size() - 1; index >= 0; index--) {
            Watermark watermark = byOffset.get(index);
            if (watermark.offset() <= position) {
                return lastOffset < watermark.quietFrom() ? watermark.timeMs() : EventClock.UNKNOWN;
            }
        }
        return EventClock.UNKNOWN;
    }
}
