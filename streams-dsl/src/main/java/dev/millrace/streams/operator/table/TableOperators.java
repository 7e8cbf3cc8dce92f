package dev.millrace.streams.operator.table;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.TableStep;

/** Builds the operators of tables. */
public final class TableOperators {

    private TableOperators() {}

    public static Operator create(TableStep step, OperatorSetup setup) {
        if (step instanceof TableStep.ToTable table) {
            return new ToTableOperator(setup, table);
        } else if (step instanceof TableStep.Filter filter) {
            return new TableFilterOperator(setup, filter);
        } else if (step instanceof TableStep.MapValues map) {
            return new TableMapValuesOperator(setup, map.mapper());
        } else if (step instanceof TableStep.Materialize materialize) {
            return new MaterializeOperator(setup, materialize);
        } else if (step instanceof TableStep.Join join) {
            return new TableJoinOperator(setup, join);
        } else if (step instanceof TableStep.GroupBy groupBy) {
            return new GroupByOperator(setup, groupBy);
        } else if (step instanceof TableStep.AggregateChanges aggregate) {
            return new AggregateChangesOperator(setup, aggregate);
        } else if (step instanceof TableStep.Aggregate aggregate) {
            return new AggregateOperator(setup, aggregate);
        }
        throw new IllegalArgumentException("No operator for " + step);
    }
}
