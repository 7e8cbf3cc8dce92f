package dev.millrace.streams.operator;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs a function of the program on the rows of a table. If the policy skips a failure, the row has no result: when it arrives, in lookups, and as
 * the old value of its next change. So operators downstream retract exactly the results that they have received.
 */
public final class RowFunction<R> {

    private final String operator;
    private final OperatorContext context;
    private final BiFunction<Object, Object, @Nullable R> function;

    public RowFunction(OperatorSetup setup, BiFunction<Object, Object, @Nullable R> function) {
        this.operator = setup.name();
        this.context = setup.context();
        this.function = function;
    }

    /** Returns the result of a change's new value; null if it has none, or for a deletion. */
    public @Nullable R ofNew(Object key, @Nullable Object value) {
        try {
            return value == null ? null : function.apply(key, value);
        } catch (RuntimeException e) {
            context.processingFailed(operator, key, value, e);
            return null;
        }
    }

    /** Returns the result of an old or a stored value, whose failure is counted when it arrives. */
    public @Nullable R ofKnown(Object key, @Nullable Object value) {
        try {
            return value == null ? null : function.apply(key, value);
        } catch (RuntimeException e) {
            context.processingFailedAgain(operator, key, value, e);
            return null;
        }
    }

    /** Returns a lookup of the results of a table's rows. */
    public TableLookup over(TableLookup rows) {
        return key -> {
            TableLookup.Found row = rows.find(key);
            Object result = row == null ? null : ofKnown(key, row.value());
            return row == null || result == null ? null : new TableLookup.Found(result, row.timestampMs());
        };
    }
}
