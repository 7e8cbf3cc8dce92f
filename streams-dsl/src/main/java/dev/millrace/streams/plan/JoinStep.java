package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.ValueJoinerWithKey;
import java.util.List;

/** A join of a stream. */
public sealed interface JoinStep extends Step {

    @Override
    default boolean isJoin() {
        return true;
    }

    /**
     * Looks each record up in a table.
     *
     * @param left whether a record without a row has a result too
     */
    record WithTable(PlanNode table, ValueJoinerWithKey<Object, Object, Object, Object> joiner, boolean left)
            implements JoinStep {

        @Override
        public List<PlanNode> lookups() {
            return List.of(table);
        }
    }

    /** Joins the records of its two parents within a window. */
    record WithStream(
            ValueJoinerWithKey<Object, Object, Object, Object> joiner,
            JoinType type,
            JoinWindows windows,
            SideStores left,
            SideStores right)
            implements JoinStep {

        @Override
        public List<StoreSpec> stores() {
            return List.of(left.records(), left.waiting(), right.records(), right.waiting());
        }

        @Override
        public boolean holdsResults() {
            return true;
        }
    }

    /**
     * The stores of one side of a windowed join.
     *
     * @param waiting identifies the records that have had no partner so far
     */
    record SideStores(StoreSpec records, StoreSpec waiting) {}

    /** Looks each record up in a global table, under the key that the selector returns. */
    record WithGlobalTable(
            PlanNode table,
            KeyValueMapper<Object, Object, Object> keySelector,
            ValueJoinerWithKey<Object, Object, Object, Object> joiner,
            boolean left)
            implements JoinStep {

        @Override
        public boolean isJoin() {
            return false;
        }
    }
}
