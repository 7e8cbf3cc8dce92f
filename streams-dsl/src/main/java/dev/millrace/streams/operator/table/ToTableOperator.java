package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.StoredTable;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.plan.TableStep;
import org.jspecify.annotations.Nullable;

/** Keeps the latest value of each key, in the order of arrival. A null value deletes the key. */
public class ToTableOperator extends StoredTable {

    /** Whether Kafka Streams would keep a store for this table. Without one, a filter after it sends more deletions. */
    private boolean materialized;

    /** Whether changes bypass the cache on their way downstream, as they do in Kafka Streams if the table has no store. */
    private boolean sendsAtOnce;

    protected ToTableOperator(OperatorSetup setup, TableStep.ToTable step) {
        super(setup, step.store());
        this.materialized = step.named();
        store.skipNeedlessDeletions(setup.replayCheck());
    }

    @Override
    public void start() {
        sendsAtOnce = !materialized;
        if (sendsAtOnce) {
            store.feed((entry, value, before) -> {});
        }
    }

    @Override
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        if (key == null) {
            context.droppedInvalid();
        } else {
            change(key, value, timestampMs);
        }
    }

    /** Sets the value of a row, and has the change sent. */
    protected final void change(Object key, @Nullable Object value, long timestampMs) {
        put(key, value, timestampMs);
        if (sendsAtOnce) {
            forwardChange(key, value, null, timestampMs);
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
