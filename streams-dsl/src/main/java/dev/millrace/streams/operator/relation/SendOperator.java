package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.stored.SortKeys;
import dev.millrace.streams.record.stored.WeightedRow;
import org.apache.kafka.common.utils.Bytes;

/** Makes records for a repartition topic from the changes of a relation. */
final class SendOperator extends Operator {

    private final RelationStep.Send step;

    SendOperator(OperatorSetup setup, RelationStep.Send step) {
        super(setup);
        this.step = step;
    }

    @Override
    public void process(Object weight, Object row, long timestampMs) {
        byte[] key = step.columns().length == 0 ? Bytes.EMPTY : SortKeys.of((Object[]) row, step.columns());
        forward(key, new WeightedRow(step.relation(), (Long) weight, (Object[]) row), timestampMs);
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        return forwardBatch(new RelationBatch(step.relation(), batch.columns(), batch.timestampsMs()));
    }
}
