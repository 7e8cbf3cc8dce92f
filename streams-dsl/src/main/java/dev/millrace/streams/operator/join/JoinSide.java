package dev.millrace.streams.operator.join;

import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.operator.CommittedLong;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.OperatorContext;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.SideOutput;
import dev.millrace.streams.plan.JoinStep;
import dev.millrace.streams.plan.JoinType;
import dev.millrace.streams.plan.Side;
import dev.millrace.streams.state.DeadlineStore;
import dev.millrace.streams.state.DeadlineStore.Deadline;
import dev.millrace.streams.state.segment.SegmentLayout;
import dev.millrace.streams.state.segment.SegmentedStore;
import dev.millrace.streams.state.segment.TimedRow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The stored records of one side of a windowed join, and which of them still wait for their first partner. As in Kafka Streams, a side keeps its
 * records for the window's size and the grace period, measured by its own newest record.
 */
final class JoinSide {

    private static final int ID_SUFFIX_BYTES = Long.BYTES + Integer.BYTES;

    final boolean isLeft;
    /** Whether a record without a partner has a result. */
    final boolean isOuter;

    final SegmentedStore records;
    /** The records without a partner so far. A key is that of the record, then its time and its sequence number. The deadline is its time. */
    final DeadlineStore waiting;

    final SideOutput late;
    final SideOutput unmatched;

    private final long lookBackMs;
    private final long lookAheadMs;
    private final long retentionMs;
    /** At least the retention, and as long as a window is open. */
    private final long storedMs;

    private final CommittedLong newestMs;
    private final EventClock clock;

    JoinSide(OperatorSetup setup, JoinStep.WithStream step, boolean isLeft, EventClock clock) {
        JoinWindows windows = step.windows();
        JoinStep.SideStores stores = isLeft ? step.left() : step.right();
        this.isLeft = isLeft;
        this.clock = clock;
        this.isOuter = step.type() == JoinType.OUTER || (isLeft && step.type() == JoinType.LEFT);
        this.lookBackMs = isLeft ? windows.beforeMs() : windows.afterMs();
        this.lookAheadMs = isLeft ? windows.afterMs() : windows.beforeMs();
        this.retentionMs = Math.max(1, lookBackMs + lookAheadMs + windows.graceMs());
        this.storedMs = Math.max(retentionMs, lookAheadMs + windows.graceMs());
        this.records =
                setup.openStore(stores.records(), store -> SegmentedStore.open(store, SegmentLayout.WINDOWS, storedMs));
        this.waiting = setup.openStore(stores.waiting(), DeadlineStore::new);
        this.newestMs = setup.committedLong(stores.records(), 'n', EventClock.UNKNOWN);
        this.late = setup.sideOutput(isLeft ? Side.LATE : Side.OTHER_LATE);
        this.unmatched = setup.sideOutput(isLeft ? Side.UNMATCHED : Side.OTHER_UNMATCHED);
    }

    /** Returns the earliest time of a partner for a record of this side. */
    long windowStartMs(long timestampMs) {
        return shift(timestampMs, -lookBackMs);
    }

    /** Returns the latest time of a partner for a record of this side. */
    long windowEndMs(long timestampMs) {
        return shift(timestampMs, lookAheadMs);
    }

    /** Notes a record that the clock has observed. */
    void observe(long timestampMs) {
        newestMs.set(Math.max(newestMs.get(), Math.min(timestampMs, clock.highestMs())));
    }

    /** Returns the time of the newest record, as far as the clock has followed it. */
    private long timeMs() {
        return Math.min(newestMs.get(), clock.timeMs());
    }

    /** Returns the time up to which the records have expired, and are no partners. */
    long expiredMs() {
        return timeMs() - retentionMs;
    }

    /** Stores a record. Returns null if it is too old for that. */
    @Nullable
    TimedRow add(byte[] key, Object value, long timestampMs) {
        return timestampMs < timeMs() - storedMs ? null : records.append(key, timestampMs, value);
    }

    void startWaiting(TimedRow row) {
        waiting.put(idOf(row), row.timeMs(), DeadlineStore.NO_PAYLOAD, row.timeMs());
    }

    void stopWaiting(TimedRow row) {
        Deadline first = waiting.first();
        if (first != null && first.timeMs() <= row.timeMs()) {
            waiting.remove(idOf(row), row.timeMs());
        }
    }

    /** Returns the earliest waiting record if its window ends before the close time, else null. */
    @Nullable
    Deadline firstClosed(long closeTimeMs) {
        Deadline first = waiting.first();
        return first != null && isClosed(first.timeMs(), closeTimeMs) ? first : null;
    }

    /** Returns the time of the earliest record that goes downstream without a partner after the close time, or the greatest time. */
    long earliestHeldMs(long closeTimeMs) {
        Deadline first = isOuter || unmatched.isRead() ? waiting.first() : null;
        if (first != null && isClosed(first.timeMs(), closeTimeMs)) {
            first = waiting.firstFrom(closeTimeMs - lookAheadMs);
        }
        return first == null ? Long.MAX_VALUE : first.timeMs();
    }

    /** The highest close time, that of the end of input, closes all windows. */
    boolean isClosed(long timestampMs, long closeTimeMs) {
        return closeTimeMs == Long.MAX_VALUE || timestampMs < closeTimeMs - lookAheadMs;
    }

    /** Ends the wait of a record and returns it. It is missing only if at-least-once has logged one store further than the other. */
    @Nullable
    TimedRow take(Deadline closed) {
        byte[] id = closed.key();
        waiting.remove(id, closed.timeMs());
        int sequence = ByteBuffer.wrap(id).getInt(id.length - Integer.BYTES);
        return records.get(keyIn(id), closed.timeMs(), sequence);
    }

    OperatorContext.Unread keyOf(Deadline closed) {
        return () -> records.readKey(keyIn(closed.key()));
    }

    private static byte[] keyIn(byte[] id) {
        return Arrays.copyOf(id, id.length - ID_SUFFIX_BYTES);
    }

    /** Deletes the records that have expired and don't wait. */
    void expire() {
        Deadline first = waiting.first();
        records.expireBefore(Math.min(timeMs() - storedMs, first == null ? Long.MAX_VALUE : first.timeMs()));
    }

    private static byte[] idOf(TimedRow row) {
        return ByteBuffer.allocate(row.key().length + ID_SUFFIX_BYTES)
                .put(row.key())
                .putLong(row.timeMs())
                .putInt((int) row.qualifier())
                .array();
    }

    /** Adds a span to a timestamp, within the range of timestamps. */
    private static long shift(long timestampMs, long spanMs) {
        return spanMs > Long.MAX_VALUE - timestampMs ? Long.MAX_VALUE : Math.max(0, timestampMs + spanMs);
    }
}
