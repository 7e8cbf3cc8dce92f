package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.RelationBatch;
import dev.millrace.streams.record.UnfitValueException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Filters, maps or repeats each row. */
final class ComputeOperator extends RelationOperator implements Consumer<@Nullable Object[]> {

    private final RelationStep.RowMapper mapper;
    private final @Nullable UnaryOperator<RelationBatch> batchMapper;
    private long currentWeight;
    private long currentMs;

    ComputeOperator(OperatorSetup setup, RelationStep.Compute step) {
        super(setup);
        this.mapper = step.mapper();
        this.batchMapper = step.batchMapper();
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        currentWeight = weight;
        currentMs = timestampMs;
        try {
            mapper.apply(row, this);
        } catch (UnfitValueException e) {
            // The removal of a bad row fails in the same way, and so removes nothing.
            if (weight > 0) {
                onBadRow(row, e);
            }
        }
    }

    @Override
    public void accept(@Nullable Object[] result) {
        send(result, currentWeight, currentMs);
    }

    @Override
    public boolean processBatch(RelationBatch batch) {
        RelationBatch results;
        try {
            results = batchMapper == null ? null : batchMapper.apply(batch);
        } catch (RuntimeException reportedWithItsRow) {
            return false;
        }
        return results != null && forwardBatch(results);
    }
}
