package dev.millrace.streams.operator.join;

import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.operator.SideOutput;
import dev.millrace.streams.operator.TableLookup;
import dev.millrace.streams.plan.Side;
import org.jspecify.annotations.Nullable;

/** Joins each record with the row that a table has for it at that moment. Changes of the table cause no result. */
final class StreamTableJoinOperator extends Operator {

    private final TableLookup table;
    private final KeyValueMapper<Object, Object, Object> keySelector;
    private final ValueJoinerWithKey<Object, Object, Object, Object> joiner;
    private final boolean left;
    private final SideOutput unmatched;

    StreamTableJoinOperator(
            OperatorSetup setup,
            TableLookup table,
            KeyValueMapper<Object, Object, Object> keySelector,
            ValueJoinerWithKey<Object, Object, Object, Object> joiner,
            boolean left) {
        super(setup);
        this.table = table;
        this.keySelector = keySelector;
        this.joiner = joiner;
        this.left = left;
        this.unmatched = setup.sideOutput(Side.UNMATCHED);
    }

    @Override
    @SuppressWarnings("NullAway") // The joiner of a left join receives null for a missing row.
    public void process(@Nullable Object key, @Nullable Object value, long timestampMs) {
        if (value == null) {
            context.droppedInvalid();
            return;
        }
        Object rowKey = keySelector.apply(key, value);
        TableLookup.Found row = rowKey == null ? null : table.find(rowKey);
        if (row != null || left) {
            forward(key, joiner.apply(key, value, row == null ? null : row.value()), timestampMs);
        } else {
            unmatched.process(key, value, timestampMs);
        }
    }
}
