package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.kstream.ValueMapperWithKey;
import java.util.List;

/** An operation whose result is a table without windows of its own. */
public sealed interface TableStep extends Step {

    /**
     * Keeps the latest value of each key.
     *
     * @param named whether the program has named the store
     */
    record ToTable(StoreSpec store, boolean named) implements TableStep {

        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }

    record Filter(Predicate<Object, Object> predicate, boolean passWhen) implements TableStep {}

    record MapValues(ValueMapperWithKey<Object, Object, Object> mapper) implements TableStep {}

    /** Aggregates a stream by key. */
    record Aggregate(Folding folding, StoreSpec store) implements TableStep {

        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }
}
