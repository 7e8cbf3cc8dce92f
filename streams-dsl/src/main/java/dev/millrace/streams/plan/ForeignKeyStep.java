package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.ValueJoinerWithKey;
import java.util.List;

/** A part of the join of two tables by a foreign key. */
public sealed interface ForeignKeyStep extends Step {

    /** Sends requests for the changes of its parent, the left table. The subscriptions are a store of the {@link Respond} step. */
    record Subscribe(ForeignKey join, StoreSpec subscriptions) implements ForeignKeyStep {
        public BackfillMark backfill() {
            return new BackfillMark(subscriptions, 1);
        }

        @Override
        public List<BackfillMark> backfills() {
            return List.of(backfill());
        }
    }

    /**
     * Sends responses. Its parents are the topic of the requests and the right table.
     *
     * @param selfJoin whether that is the left table too
     */
    record Respond(ForeignKey join, StoreSpec subscriptions, boolean selfJoin) implements ForeignKeyStep {

        @Override
        public List<StoreSpec> stores() {
            return List.of(subscriptions);
        }

        @Override
        public boolean isJoin() {
            return true;
        }
    }

    /** Keeps the joined rows. Its parents are the topic of the responses and the {@link Subscribe} step. */
    record Result(
            ForeignKey join,
            PlanNode leftTable,
            ValueJoinerWithKey<Object, Object, Object, Object> joiner,
            TableStep.ToTable table)
            implements ForeignKeyStep {
        @Override
        public List<StoreSpec> stores() {
            return table.stores();
        }

        @Override
        public boolean isJoin() {
            return true;
        }
    }
}
