package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.stored.WeightedRow;

/** Restores the changes of one relation from the records of a repartition topic. */
final class ReceiveOperator extends Operator {

    private final int relation;

    ReceiveOperator(OperatorSetup setup, RelationStep.Receive step) {
        super(setup);
        this.relation = step.relation();
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        if (value instanceof WeightedRow change && change.relation() == relation) {
            forward(change.weight(), change.row(), timestampMs);
        }
    }

    @Override
    protected boolean ignores(RelationBatch batch) {
        return batch.relation() != relation;
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return forwardBatch(batch);
    }
}
