package dev.millrace.streams.operator;

import dev.millrace.streams.plan.Side;
import org.jspecify.annotations.Nullable;

/** Receives the records that an operator can't use. They go to the stream that the program has asked for, or are dropped and counted. */
public final class SideOutput extends Operator {

    private final Side side;

    public SideOutput(OperatorSetup setup, Side side) {
        super(setup);
        this.side = side;
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        if (hasChildren()) {
            forward(key, value, timestampMs);
        } else {
            context.dropped(name, side.isLate(), key, value, timestampMs);
        }
    }

    /** Takes a late record whose window the end of an earlier input has closed, within its grace period. */
    public void processAfterEnd(Object key, @Nullable Object value, long timestampMs) {
        if (!hasChildren()) {
            context.droppedAfterEnd();
        }
        process(key, value, timestampMs);
    }

    /** Returns whether the program has asked for the stream. */
    public boolean isRead() {
        return hasChildren();
    }
}
