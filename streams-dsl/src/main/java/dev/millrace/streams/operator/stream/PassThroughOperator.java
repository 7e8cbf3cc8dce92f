package dev.millrace.streams.operator.stream;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.record.RelationBatch;

/** Forwards records unchanged. */
final class PassThroughOperator extends Operator {

    PassThroughOperator(OperatorSetup setup) {
        super(setup);
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        forward(key, value, timestampMs);
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return forwardBatch(batch);
    }
}
