package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.Fold;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.state.StateEntry;
import org.jspecify.annotations.Nullable;

/** Aggregates by key, over all time. */
final class AggregateOperator extends StoredTable {

    private final Fold fold;

    AggregateOperator(OperatorSetup setup, TableStep.Aggregate step) {
        super(setup, step.store());
        this.fold = Fold.of(step.folding());
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        if (key == null || value == null) {
            context.droppedInvalid();
        } else {
            fold(fold, store.findOrAdd(key, StateEntry.NO_WINDOW), key, value, timestampMs);
        }
    }
}
