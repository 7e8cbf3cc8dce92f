package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.operator.TableOperator;
import dev.millrace.streams.plan.TableStep;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps the rows of a table that is computed from other tables. */
final class MaterializeOperator extends StoredTable {

    private final @Nullable TableOperator informedParent;
    private final BooleanSupplier mayBeReplay;

    MaterializeOperator(OperatorSetup setup, TableStep.Materialize step) {
        super(setup, step.store());
        this.informedParent = step.informsParent() ? setup.parentTable(0) : null;
        this.mayBeReplay = setup.replayCheck();
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        if (value != null || !isNeedlessDeletion(key, mayBeReplay)) {
            put(key, value, timestampMs);
        }
    }

    @Override
    public boolean sendOldValues(boolean required) {
        if (informedParent != null) {
            informedParent.sendOldValues(true);
        }
        return super.sendOldValues(required);
    }
}
