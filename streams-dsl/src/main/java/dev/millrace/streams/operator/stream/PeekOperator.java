package dev.millrace.streams.operator.stream;

import dev.millrace.streams.kstream.ForeachAction;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;

/** Runs an action for each record and forwards it. Without a successor it ends the stream. */
final class PeekOperator extends Operator {

    private final ForeachAction<Object, Object> action;

    PeekOperator(OperatorSetup setup, ForeachAction<Object, Object> action) {
        super(setup);
        this.action = action;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        action.apply(key, value);
        forward(key, value, timestampMs);
    }
}
