package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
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

    /**
     * Keeps the rows of its parent.
     *
     * @param informsParent whether the parent learns that old values are needed downstream. A filter then sends no needless deletions
     */
    record Materialize(StoreSpec store, boolean informsParent) implements TableStep {

        public BackfillMark backfill() {
            return new BackfillMark(store, 1);
        }

        @Override
        public List<BackfillMark> backfills() {
            return List.of(backfill());
        }

        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }

    /**
     * Joins its two parents by key.
     *
     * @param sharedOrigin whether one record can change both
     */
    record Join(ValueJoinerWithKey<Object, Object, Object, Object> joiner, JoinType type, boolean sharedOrigin)
            implements TableStep {
        @Override
        public boolean isJoin() {
            return true;
        }
    }

    /** Sends each change of its parent to the row's old and new group. */
    record GroupBy(KeyValueMapper<Object, Object, KeyValue<?, ?>> selector, ChangeTopic topic) implements TableStep {}

    /** Aggregates the changes that a {@link GroupBy} has sent. */
    record AggregateChanges(ChangeTopic topic, Folding adder, Folding subtractor, StoreSpec store)
            implements TableStep {
        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }

    /** Aggregates a stream by key. */
    record Aggregate(Folding folding, StoreSpec store) implements TableStep {

        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }
}
