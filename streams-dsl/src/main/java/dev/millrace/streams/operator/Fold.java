package dev.millrace.streams.operator;

import dev.millrace.streams.kstream.Aggregator;
import dev.millrace.streams.kstream.Initializer;
import dev.millrace.streams.kstream.Reducer;
import dev.millrace.streams.plan.Folding;
import org.jspecify.annotations.Nullable;

/** Adds a record to an aggregate. */
@FunctionalInterface
public interface Fold {

    /**
     * Returns the new aggregate.
     *
     * @param aggregate null for the first record
     */
    @Nullable
    Object apply(Object key, Object value, @Nullable Object aggregate);

    static Fold of(Folding folding) {
        if (folding instanceof Folding.Reducing reducing) {
            Reducer<Object> reducer = reducing.reducer();
            return (key, value, aggregate) -> aggregate == null ? value : reducer.apply(aggregate, value);
        }
        if (folding instanceof Folding.Aggregating aggregating) {
            Initializer<Object> initializer = aggregating.initializer();
            Aggregator<Object, Object, Object> aggregator = aggregating.aggregator();
            return (key, value, aggregate) ->
                    aggregator.apply(key, value, aggregate == null ? initializer.apply() : aggregate);
        }
        return (key, value, aggregate) -> aggregate == null ? 1L : (Long) aggregate + 1;
    }
}
