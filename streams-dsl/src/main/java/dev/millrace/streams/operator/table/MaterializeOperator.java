package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.Backfill;
import dev.millrace.streams.operator.EventClock;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.TableStep;
import dev.millrace.streams.state.StateEntry;
import org.jspecify.annotations.Nullable;

/** Keeps the rows of a table that is computed from other tables. A new store receives the rows that those have already. */
final class MaterializeOperator extends StoredTable {

    private final @Nullable TableOperator informedParent;
    private final Backfill backfill;

    MaterializeOperator(OperatorSetup setup, TableStep.Materialize step) {
        super(setup, step.store());
        this.informedParent = step.informsParent() ? setup.parentTable(0) : null;
        this.backfill = setup.backfill(step.backfill(), this::addIfAbsent);
        store.skipNeedlessDeletions(setup.replayCheck());
    }

    private void addIfAbsent(Object key, Object value, long timestampMs) {
        StateEntry entry = store.findOrAdd(key, StateEntry.NO_WINDOW);
        if (entry.value == null) {
            store.update(entry, value, timestampMs);
        }
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        put(key, value, timestampMs);
    }

    @Override
    public boolean sendOldValues(boolean required) {
        if (informedParent != null) {
            informedParent.sendOldValues(true);
        }
        return super.sendOldValues(required);
    }

    @Override
    public long closeTimeMs() {
        return backfill.isDone() ? super.closeTimeMs() : EventClock.UNKNOWN;
    }
}
