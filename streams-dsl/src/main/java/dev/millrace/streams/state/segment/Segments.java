package dev.millrace.streams.state.segment;

import dev.millrace.streams.state.table.ByteTable;
import java.util.Arrays;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.LongStream;

/** The segments of time that have rows in a table. The task's thread writes; any thread may read. */
public final class Segments {

    private final long retentionMs;
    private final long segmentMs;
    private final NavigableSet<Long> live = new ConcurrentSkipListSet<>();
    private volatile long streamTimeMs = -1;
    private long firstLive = Long.MIN_VALUE;

    public Segments(long retentionMs, long segmentMs) {
        this.retentionMs = retentionMs;
        this.segmentMs = segmentMs;
    }

    public String layout() {
        return retentionMs + "/" + segmentMs;
    }

    public long of(long timeMs) {
        return timeMs / segmentMs;
    }

    /** Returns the stream time less the retention. */
    public long horizonMs() {
        return streamTimeMs - retentionMs;
    }

    /** Advances the stream time for a write, and discards expired segments. Returns false if the write's own segment has expired. */
    public boolean admit(long timeMs, ByteTable table) {
        if (timeMs > streamTimeMs) {
            streamTimeMs = timeMs;
        }
        discardBefore(horizonMs(), table);
        return add(timeMs);
    }

    /** Notes that the segment of a time has rows. Returns false if it has expired. */
    boolean add(long timeMs) {
        if (isDiscarded(timeMs)) {
            return false;
        }
        live.add(of(timeMs));
        return true;
    }

    boolean isDiscarded(long timeMs) {
        return of(timeMs) < firstLive;
    }

    /** Discards the segments before that of the time. */
    void discardBefore(long timeMs, ByteTable table) {
        if (of(timeMs) > firstLive) {
            firstLive = of(timeMs);
            live.headSet(firstLive).clear();
            table.discardBelow(SegmentLayout.start(firstLive));
        }
    }

    /** Returns the segments before that of the time, earliest first. */
    NavigableSet<Long> before(long timeMs) {
        return live.headSet(of(timeMs), false);
    }

    /** Returns the segments of a span of time, earliest first. */
    public NavigableSet<Long> between(long fromMs, long toMs) {
        return toMs < fromMs ? Collections.emptyNavigableSet() : live.subSet(of(fromMs), true, of(toMs), true);
    }

    public LongStream attributes() {
        return LongStream.concat(LongStream.of(streamTimeMs), live.stream().mapToLong(Long::longValue));
    }

    public void resume(long[] attributes) {
        streamTimeMs = attributes[0];
        Arrays.stream(attributes).skip(1).forEach(live::add);
    }
}
