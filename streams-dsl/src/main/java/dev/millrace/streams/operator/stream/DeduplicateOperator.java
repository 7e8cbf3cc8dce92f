package dev.millrace.streams.operator.stream;

import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.state.DeadlineStore;
import dev.millrace.streams.state.DeadlineStore.Deadline;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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
    private long startedAtMs;

    /**
     * A forwarded record. With at-least-once, the changelog may have it although its output was lost. Its position and the start time of the task
     * then show that it is being replayed, and is not its own duplicate.
     */
    private record Original(long timestampMs, int topicHash, long offset, long startedAtMs) {

        static final int BYTES = 3 * Long.BYTES + Integer.BYTES;
        static final long NO_OFFSET = -1;

        static Original read(ByteBuffer in) {
            return new Original(in.getLong(), in.getInt(), in.getLong(), in.getLong());
        }

        byte[] bytes() {
            return ByteBuffer.allocate(BYTES)
                    .putLong(timestampMs)
                    .putInt(topicHash)
                    .putLong(offset)
                    .putLong(startedAtMs)
                    .array();
        }

        boolean isReplayedAs(Original other) {
            return offset != NO_OFFSET
                    && offset == other.offset
                    && topicHash == other.topicHash
                    && startedAtMs != other.startedAtMs;
        }
    }

    DeduplicateOperator(OperatorSetup setup, StreamStep.Deduplicate step) {
        super(setup);
        this.withinMs = step.withinMs();
        this.forwarded = setup.openStore(step.store(), DeadlineStore::new);
        this.clock = setup.clock(step.store(), 0);
    }

    @Override
    public void start() {
        startedAtMs = context.wallClockMs();
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        clock.observe(timestampMs);
        for (Deadline first = forwarded.first();
                first != null && first.timeMs() < clock.timeMs();
                first = forwarded.first()) {
            forwarded.remove(first.key(), timestampMs);
        }
        if (key == null || admit(forwarded.keyBytes(key), timestampMs)) {
            forward(key, value, timestampMs);
        }
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        forwarded.flush();
        return true;
    }

    /** Stores the record and returns true, unless it is a duplicate. */
    private boolean admit(byte[] key, long timestampMs) {
        ConsumerRecord<?, ?> input = context.origin().record();
        Original record = input == null
                ? new Original(timestampMs, 0, Original.NO_OFFSET, startedAtMs)
                : new Original(timestampMs, input.topic().hashCode(), input.offset(), startedAtMs);
        long slot = timestampMs / (withinMs + 1);
        if (hasOriginal(key, slot, record)
                || hasOriginal(key, slot - 1, record)
                || hasOriginal(key, slot + 1, record)) {
            return false;
        }
        long arrivalMs = Math.max(timestampMs, clock.timeMs());
        long deadlineMs = arrivalMs + Math.min(2 * withinMs, Long.MAX_VALUE - arrivalMs);
        forwarded.put(slotKey(key, slot), deadlineMs, record.bytes(), timestampMs);
        return true;
    }

    private boolean hasOriginal(byte[] key, long slot, Original record) {
        DeadlineStore.Entry entry = forwarded.get(slotKey(key, slot));
        if (entry == null) {
            return false;
        }
        Original stored = Original.read(entry.payload());
        return Math.abs(stored.timestampMs() - record.timestampMs()) <= withinMs && !stored.isReplayedAs(record);
    }

    private static byte[] slotKey(byte[] key, long slot) {
        return ByteBuffer.allocate(key.length + Long.BYTES)
                .put(key)
                .putLong(slot)
                .array();
    }
}
