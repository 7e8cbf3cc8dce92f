package dev.millrace.streams.operator.join;

import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.Origin;
import dev.millrace.streams.plan.JoinStep;
import dev.millrace.streams.state.DeadlineStore.Deadline;
import dev.millrace.streams.state.segment.TimedCursor;
import dev.millrace.streams.state.segment.TimedRow;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Joins each record with the stored records of the other stream that have its key and lie in its window. */
final class StreamJoinOperator extends Operator {

    private final ValueJoinerWithKey<Object, Object, Object, Object> joiner;
    private final long graceMs;
    private final JoinSide left;
    private final JoinSide right;
    private final EventClock clock;
    private final OuterResults outerResults;
    private final Operator rightInput;

    StreamJoinOperator(OperatorSetup setup, JoinStep.WithStream step) {
        super(setup);
        this.joiner = step.joiner();
        this.graceMs = step.windows().graceMs();
        this.clock = setup.clock(step.left().records(), graceMs);
        this.left = new JoinSide(setup, step, true, clock);
        this.right = new JoinSide(setup, step, false, clock);
        this.outerResults = new OuterResults(setup, step.left().records(), left, right, this::sendHeldBack);
        this.rightInput = new Operator(setup) {
            @Override
            public void process(Object key, Object value, long timestampMs) {
                onRecord(right, key, value, timestampMs);
            }
        };
    }

    @Override
    public Operator input(int parent) {
        return parent == 0 ? this : rightInput;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        onRecord(left, key, value, timestampMs);
    }

    private void onRecord(JoinSide side, @Nullable Object key, @Nullable Object value, long timestampMs) {
        clock.observe(timestampMs);
        sendUnmatched(clock.closeTimeMs(), () -> false);
        if (value == null) {
            context.droppedInvalid();
        } else if (key == null) {
            sendAlone(side, null, value, timestampMs);
        } else {
            side.observe(timestampMs);
            if (timestampMs >= clock.timeMs()) {
                outerResults.maybeSend(side, clock.closeTimeMs());
            }
            join(side, key, value, timestampMs);
        }
    }

    private void join(JoinSide side, Object key, Object value, long timestampMs) {
        JoinSide other = side.isLeft ? right : left;
        byte[] keyBytes = side.records.keyBytes(key);
        TimedRow row = side.add(keyBytes, value, timestampMs);
        boolean late = side.isClosed(timestampMs, clock.recordCloseTimeMs());
        boolean matched = false;
        long fromMs = Math.max(side.windowStartMs(timestampMs), other.expiredMs());
        long toMs = side.windowEndMs(timestampMs);
        try (TimedCursor partners = other.records.ofKey(keyBytes, fromMs, toMs, true)) {
            for (TimedRow partner = partners.next(); partner != null; partner = partners.next()) {
                if (partner.timeMs() == other.expiredMs()) {
                    late = true; // A partner can expire in the last millisecond of an open window.
                } else {
                    matched = true;
                    late |= other.isClosed(partner.timeMs(), clock.recordCloseTimeMs());
                    other.stopWaiting(partner);
                    send(side, key, value, other.records.value(partner), Math.max(timestampMs, partner.timeMs()));
                }
            }
        }
        if (late) {
            side.late.process(key, value, timestampMs);
        }
        if (matched || (late && !side.isOuter)) {
            return;
        }
        // Kafka Streams grants no grace period to an outer record that arrives after the end of its window.
        if (row == null || (side.isOuter && toMs < clock.timeMs())) {
            sendAlone(side, key, value, timestampMs);
            return;
        }
        side.startWaiting(row);
        if (side.isOuter) {
            outerResults.onWaiting(timestampMs);
        }
    }

    /** Releases the waiting records. The clock stays, so that the records of a later run are not late. */
    @Override
    public void onIdle(Idleness idleness) {
        sendClosed(clock.dueTimeMs(idleness), idleness.timeIsUp());
    }

    @Override
    public boolean onWatermark(long watermarkMs, BooleanSupplier timeIsUp) {
        clock.advance(watermarkMs);
        if (hasClosed()) {
            sendClosed(clock.closeTimeMs(), timeIsUp);
        }
        return !hasClosed();
    }

    private boolean hasClosed() {
        return left.firstClosed(clock.closeTimeMs()) != null || right.firstClosed(clock.closeTimeMs()) != null;
    }

    private void sendClosed(long closeTimeMs, BooleanSupplier timeIsUp) {
        sendUnmatched(closeTimeMs, timeIsUp);
        outerResults.send(closeTimeMs, timeIsUp);
    }

    @Override
    public long earliestHeldMs(long timeMs) {
        return Math.min(left.earliestHeldMs(timeMs - graceMs), right.earliestHeldMs(timeMs - graceMs));
    }

    @Override
    public boolean flush(BooleanSupplier timeIsUp) {
        left.waiting.flush();
        right.waiting.flush();
        return true;
    }

    @Override
    public void expire() {
        left.expire();
        right.expire();
    }

    private void sendUnmatched(long closeTimeMs, BooleanSupplier timeIsUp) {
        sendUnmatched(left, closeTimeMs, timeIsUp);
        sendUnmatched(right, closeTimeMs, timeIsUp);
    }

    private void sendUnmatched(JoinSide side, long closeTimeMs, BooleanSupplier timeIsUp) {
        if (side.isOuter) {
            return;
        }
        for (Deadline closed = side.firstClosed(closeTimeMs); closed != null; closed = side.firstClosed(closeTimeMs)) {
            if (side.unmatched.isRead()) {
                TimedRow row = side.take(closed);
                if (row != null) {
                    sendHeldBack(side, row);
                }
            } else {
                side.waiting.remove(closed.key(), closed.timeMs());
                context.droppedUnmatched(name, side.keyOf(closed), closed.timeMs());
            }
            if (timeIsUp.getAsBoolean()) {
                return;
            }
        }
    }

    /** Sends a stored record without a partner. The current record lends it neither its headers nor its position. */
    private void sendHeldBack(JoinSide side, TimedRow row) {
        Origin current = context.origin();
        context.setOrigin(Origin.NONE);
        sendAlone(side, side.records.key(row), side.records.value(row), row.timeMs());
        context.setOrigin(current);
    }

    private void sendAlone(JoinSide side, @Nullable Object key, Object value, long timestampMs) {
        if (side.isOuter) {
            send(side, key, value, null, timestampMs);
        } else {
            side.unmatched.process(key, value, timestampMs);
        }
    }

    /** Sends one result. If the joiner fails and the policy allows it, the other results follow. */
    @SuppressWarnings("NullAway") // The joiner receives null for a missing partner or key.
    private void send(JoinSide side, @Nullable Object key, Object value, @Nullable Object partner, long timestampMs) {
        Object result;
        try {
            result = side.isLeft ? joiner.apply(key, value, partner) : joiner.apply(key, partner, value);
        } catch (RuntimeException e) {
            context.processingFailed(name, key, value, e);
            return;
        }
        forward(key, result, timestampMs);
    }
}
