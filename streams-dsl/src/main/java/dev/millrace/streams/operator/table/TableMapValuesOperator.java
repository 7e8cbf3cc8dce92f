package dev.millrace.streams.operator.table;

import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.PendingChanges;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.operator.TableOperator;
import org.jspecify.annotations.Nullable;

/** Replaces the values of a table. Deletions pass unchanged. */
final class TableMapValuesOperator extends TableOperator {

    private final TableOperator parent;
    private final ValueMapperWithKey<Object, Object, Object> mapper;
    private boolean sendsOldValues;

    TableMapValuesOperator(OperatorSetup setup, ValueMapperWithKey<Object, Object, Object> mapper) {
        super(setup);
        this.parent = setup.parentTable(0);
        this.mapper = mapper;
    }

    @Override
    public void processChange(Object key, @Nullable Object value, @Nullable Object before, long timestampMs) {
        forwardChange(key, mapped(key, value), sendsOldValues ? mapped(key, before) : null, timestampMs);
    }

    @Override
    public boolean sendOldValues(boolean required) {
        sendsOldValues |= parent.sendOldValues(required);
        return sendsOldValues;
    }

    @Override
    public TableLookup lookup() {
        TableLookup rows = parent.lookup();
        return key -> {
            TableLookup.Found row = rows.find(key);
            Object value = row == null ? null : mapped(key, row.value());
            return row == null || value == null ? null : new TableLookup.Found(value, row.timestampMs());
        };
    }

    @Override
    public PendingChanges pendingChanges() {
        return parent.pendingChanges().mapValues(mapper::apply);
    }

    private @Nullable Object mapped(Object key, @Nullable Object value) {
        return value == null ? null : mapper.apply(key, value);
    }
}
