package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.RowFunction;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.TableStep;
import org.jspecify.annotations.Nullable;

/** Forwards the rows for which the predicate returns the expected value. Rows that stop matching are deleted downstream. */
final class TableFilterOperator extends TableOperator {

    private final TableOperator parent;
    private final RowFunction<Object> filter;
    private boolean hasOldValues;

    TableFilterOperator(OperatorSetup setup, TableStep.Filter step) {
        super(setup);
        this.parent = setup.parentTable(0);
        this.filter = new RowFunction<>(
                setup, (key, value) -> step.predicate().test(key, value) == step.passWhen() ? value : null);
        this.hasOldValues = parent.sendOldValues(false);
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        Object passed = filter.ofNew(key, value);
        Object passedBefore = hasOldValues ? filter.ofKnown(key, before) : null;
        if (passed != null || passedBefore != null || !hasOldValues) {
            forwardChange(key, passed, passedBefore, timestampMs);
        }
    }

    @Override
    public boolean sendOldValues(boolean required) {
        hasOldValues |= parent.sendOldValues(required);
        return hasOldValues;
    }

    @Override
    public TableLookup lookup() {
        return filter.over(parent.lookup());
    }

    @Override
    public PendingChanges pendingChanges() {
        return parent.pendingChanges().mapValues(filter::ofKnown);
    }
}
