package dev.millrace.streams.plan;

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
}
