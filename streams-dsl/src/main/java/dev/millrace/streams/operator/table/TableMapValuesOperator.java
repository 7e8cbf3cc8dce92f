package dev.millrace.streams.operator.table;

import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.RowFunction;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import org.jspecify.annotations.Nullable;

/** Replaces the values of a table. Deletions pass unchanged. */
final class TableMapValuesOperator extends TableOperator {

    private final TableOperator parent;
    private final ValueMapperWithKey<Object, Object, Object> mapper;
    private final RowFunction<Object> rows;
    private boolean sendsOldValues;

    TableMapValuesOperator(OperatorSetup setup, ValueMapperWithKey<Object, Object, Object> mapper) {
        super(setup);
        this.parent = setup.parentTable(0);
        this.mapper = mapper;
        this.rows = new RowFunction<>(setup, mapper::apply);
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        if (sendsOldValues) {
            forwardChange(key, rows.ofNew(key, value), rows.ofKnown(key, before), timestampMs);
        } else {
            // Nothing is retracted later, so a failure skips the change, as it skips a record of a stream.
            forwardChange(key, value == null ? null : mapper.apply(key, value), null, timestampMs);
        }
    }

    @Override
    public boolean sendOldValues(boolean required) {
        sendsOldValues |= parent.sendOldValues(required);
        return sendsOldValues;
    }

    @Override
    public TableLookup lookup() {
        return rows.over(parent.lookup());
    }

    @Override
    public PendingChanges pendingChanges() {
        return parent.pendingChanges().mapValues(rows::ofKnown);
    }
}
