package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.TimestampExtractor;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/**
 * The operation of a node, as data. Types are erased: the API has checked them, and a chain of operators combines nodes of
 * different types.
 */
public sealed interface Step
        permits Step.Source,
                Step.Sink,
                Step.SideStream,
                Step.GlobalTable,
                StreamStep,
                TableStep,
                WindowStep,
                JoinStep,
                ForeignKeyStep,
                RankStep,
                RelationStep {

    /** Reads topics. A null serde or extractor means the application's default. */
    record Source(
            List<String> topics,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            @Nullable TimestampExtractor timestampExtractor)
            implements Step {}

    /** Writes to a topic. */
    record Sink(
            String topic,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            Content content) implements Step {

        public enum Content {
            /** Keys and values, with the serdes. */
            VALUES,
            /** Messages between operators, which have their own bytes and partitions. */
            MESSAGES,
            /** The bytes that the task has read. */
            INPUT
        }

        public Sink(String topic, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
            this(topic, keySerde, valueSerde, Content.VALUES);
        }

        public static Sink ofMessages(String topic) {
            return new Sink(topic, Serdes.ByteArray(), Serdes.ByteArray(), Content.MESSAGES);
        }
    }

    /** Starts a stream of the records that its parent can't use. */
    record SideStream(Side side) implements Step {}

    /**
     * Keeps the latest value of each key of a topic, on each instance. It has no child.
     *
     * @param keyOfValue null if the table has the keys of the topic
     */
    record GlobalTable(
            String topic, StoreSpec store, @Nullable UnaryOperator<Object> keyOfValue) implements Step {

        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }

    /** Returns the stores that this step writes. */
    default List<StoreSpec> stores() {
        return List.of();
    }

    /** Returns a mark for each store that this step sends the existing rows of its parent to. */
    default List<BackfillMark> backfills() {
        return List.of();
    }

    /** Returns the tables that this step reads by key, besides its parents. They run in the same task. */
    default List<PlanNode> lookups() {
        return List.of();
    }

    /** Returns whether the step sends results only when time has passed, so that idle input or the end of the input releases some. */
    default boolean holdsResults() {
        return false;
    }

    /** Returns whether records of different inputs meet here by key. */
    default boolean isJoin() {
        return false;
    }
}
