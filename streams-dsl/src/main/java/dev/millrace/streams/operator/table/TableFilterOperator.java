package dev.millrace.streams.operator.table;

import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.TableStep;
import org.jspecify.annotations.Nullable;

/** Forwards the rows for which the predicate returns the expected value. Rows that stop matching are deleted downstream. */
final class TableFilterOperator extends TableOperator {

    private final TableOperator parent;
    private final Predicate<Object, Object> predicate;
    private final boolean passWhen;
    private boolean hasOldValues;

    TableFilterOperator(OperatorSetup setup, TableStep.Filter step) {
        super(setup);
        this.parent = setup.parentTable(0);
        this.predicate = step.predicate();
        this.passWhen = step.passWhen();
        this.hasOldValues = parent.sendOldValues(false);
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        Object passed = passes(key, value) ? value : null;
        Object passedBefore = hasOldValues && passes(key, before) ? before : null;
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
        TableLookup rows = parent.lookup();
        return key -> {
            TableLookup.Found row = rows.find(key);
            return row != null && passes(key, row.value()) ? row : null;
        };
    }

    @Override
    public PendingChanges pendingChanges() {
        return parent.pendingChanges().mapValues((key, value) -> passes(key, value) ? value : null);
    }

    private boolean passes(Object key, @Nullable Object value) {
        return value != null && predicate.test(key, value) == passWhen;
    }
}
