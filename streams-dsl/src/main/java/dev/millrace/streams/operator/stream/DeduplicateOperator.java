package dev.millrace.streams.operator.stream;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.state.DeadlineStore;
import dev.millrace.streams.state.DeadlineStore.Deadline;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Drops the records whose key was forwarded with a timestamp at most the given time away. A forwarded record is kept until event time has moved on by
 * more than twice that time, so that records which are up to that time out of order still find it.
 *
 * <p>Time is cut into slots that can hold only one forwarded record of a key. So a record needs three lookups, however many are stored.
 */
final class DeduplicateOperator extends Operator {

    private final long withinMs;
    private final DeadlineStore forwarded;
    private final EventClock clock;

    DeduplicateOperator(OperatorSetup setup, StreamStep.Deduplicate step) {
        super(setup);
        this.withinMs = step.withinMs();
        this.forwarded = setup.openStore(step.store(), DeadlineStore::new);
        this.clock = setup.clock(step.store(), 0);
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        clock.observe(timestampMs);
        if (key == null || admit(forwarded.keyBytes(key), timestampMs)) {
            forward(key, value, timestampMs);
        }
    }

    @Override
    public boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        clock.advance(watermarkMs);
        return true;
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        forwarded.flush();
        return true;
    }

    @Override
    public void expire() {
        for (Deadline first = forwarded.first();
                first != null && first.timeMs() < clock.timeMs();
                first = forwarded.first()) {
            forwarded.remove(first.key(), clock.timeMs());
        }
        forwarded.flush();
    }

    /** Stores the record and returns true, unless it is a duplicate. */
    private boolean admit(byte[] key, long timestampMs) {
        long slot = timestampMs / (withinMs + 1);
        if (hasOriginal(key, slot, timestampMs)
                || hasOriginal(key, slot - 1, timestampMs)
                || hasOriginal(key, slot + 1, timestampMs)) {
            return false;
        }
        long arrivalMs = Math.max(timestampMs, clock.recordTimeMs());
        long deadlineMs = arrivalMs + Math.min(2 * withinMs, Long.MAX_VALUE - arrivalMs);
        forwarded.put(
                slotKey(key, slot),
                deadlineMs,
                ByteBuffer.allocate(Long.BYTES).putLong(timestampMs).array(),
                timestampMs);
        return true;
    }

    private boolean hasOriginal(byte[] key, long slot, long timestampMs) {
        DeadlineStore.Entry entry = forwarded.get(slotKey(key, slot));
        return entry != null
                && entry.deadlineMs() >= clock.timeMs()
                && Math.abs(entry.payload().getLong() - timestampMs) <= withinMs;
    }

    private static byte[] slotKey(byte[] key, long slot) {
        return ByteBuffer.allocate(key.length + Long.BYTES)
                .put(key)
                .putLong(slot)
                .array();
    }
}
