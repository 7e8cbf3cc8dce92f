package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.plan.TableStep;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps the latest value of each key, in the order of arrival. A null value deletes the key. */
public class ToTableOperator extends StoredTable {

    /** Whether Kafka Streams would keep a store for this table. Without one, a filter after it sends more deletions. */
    private boolean materialized;

    private final BooleanSupplier mayBeReplay;

    protected ToTableOperator(OperatorSetup setup, TableStep.ToTable step) {
        super(setup, step.store());
        this.materialized = step.named();
        this.mayBeReplay = setup.replayCheck();
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        if (key == null) {
            context.droppedInvalid();
        } else if (value != null || !materialized || !isNeedlessDeletion(key, mayBeReplay)) {
            put(key, value, timestampMs);
        }
    }

    @Override
    public boolean sendOldValues(boolean required) {
        materialized |= required;
        return materialized && super.sendOldValues(required);
    }

    @Override
    public TableLookup lookup() {
        materialized = true;
        return super.lookup();
    }
}
