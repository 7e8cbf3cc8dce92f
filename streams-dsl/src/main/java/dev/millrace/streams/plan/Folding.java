package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.Aggregator;
import dev.millrace.streams.kstream.Initializer;
import dev.millrace.streams.kstream.Reducer;

/** The way in which a value is added to an aggregate. */
public sealed interface Folding {

    /** Adds one. */
    record Counting() implements Folding {}

    /** Combines the value with the aggregate. The first value is the first aggregate. */
    record Reducing(Reducer<Object> reducer) implements Folding {}

    record Aggregating(Initializer<Object> initializer, Aggregator<Object, Object, Object> aggregator)
            implements Folding {}
}
