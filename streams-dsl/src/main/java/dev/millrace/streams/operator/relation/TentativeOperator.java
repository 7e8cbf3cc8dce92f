package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.record.UnfitValueException;
import org.jspecify.annotations.Nullable;

/** Filters, maps or repeats each row of a changing relation. A row on which that fails is bad only if it stays. */
final class TentativeOperator extends StatefulOperator {

    private final RelationStep.RowMapper mapper;
    private final FailingRows failing;

    TentativeOperator(OperatorSetup setup, RelationStep.ComputeTentative step) {
        super(setup, step);
        this.mapper = step.mapper();
        this.failing = keepFailingRows(0, this::report);
    }

    @Override
    void onChange(@Nullable Object[] row, long weight, long timestampMs) {
        try {
            mapper.apply(row, result -> send(result, weight, timestampMs));
        } catch (UnfitValueException thrownAgainByReport) {
            failing.add(row, weight);
        }
    }

    private void report(@Nullable Object[] row) {
        try {
            mapper.apply(row, result -> {});
        } catch (UnfitValueException e) {
            onBadRow(row, e);
        }
    }
}
