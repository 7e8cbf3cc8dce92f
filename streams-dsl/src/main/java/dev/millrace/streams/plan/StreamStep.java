package dev.millrace.streams.plan;

import dev.millrace.streams.kstream.AsyncOptions;
import dev.millrace.streams.kstream.ForeachAction;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.KeyValueMapper;
import dev.millrace.streams.kstream.Predicate;
import dev.millrace.streams.kstream.ValueMapperWithKey;
import dev.millrace.streams.processor.ProcessorSupplier;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** An operation on a single stream. */
public sealed interface StreamStep extends Step {

    record Filter(Predicate<Object, Object> predicate, boolean passWhen) implements StreamStep {}

    record Map(KeyValueMapper<Object, Object, KeyValue<?, ?>> mapper) implements StreamStep {}

    /** @param ofTombstone takes the mapper's place for a record without a value */
    record SelectKey(
            KeyValueMapper<Object, Object, Object> mapper,
            @Nullable KeyOfTombstone ofTombstone) implements StreamStep {
        public SelectKey(KeyValueMapper<Object, Object, Object> mapper) {
            this(mapper, null);
        }
    }

    interface KeyOfTombstone {
        Object apply(@Nullable Object key, @Nullable Headers headers);
    }

    record MapValues(ValueMapperWithKey<Object, Object, Object> mapper) implements StreamStep {}

    record MapAsync(ValueMapperWithKey<Object, Object, CompletionStage<?>> mapper, AsyncOptions options)
            implements StreamStep {}

    record FlatMap(KeyValueMapper<Object, Object, Iterable<KeyValue<?, ?>>> mapper) implements StreamStep {}

    record FlatMapValues(ValueMapperWithKey<Object, Object, Iterable<?>> mapper) implements StreamStep {}

    /** Forwards records unchanged: merge, table to stream. */
    record PassThrough() implements StreamStep {}

    /** Drops records with a null key before a repartition topic, since they belong to no partition. */
    record DropNullKeys(String topic) implements StreamStep {}

    /** Forwards each record to the first child whose predicate accepts it. The list grows with each branch that the program adds. */
    record Split(List<Predicate<Object, Object>> predicates) implements StreamStep {}

    record Peek(ForeachAction<Object, Object> action) implements StreamStep {}

    record Foreach(ForeachAction<Object, Object> action) implements StreamStep {}

    /**
     * Runs a processor of the program.
     *
     * @param sharedStores the stores of earlier processors, by name, with their nodes
     */
    record RunProcessor(
            ProcessorSupplier<Object, Object, Object, Object> supplier,
            List<StoreSpec> ownStores,
            java.util.Map<String, PlanNode> sharedStores,
            List<TimerSpec> timers)
            implements StreamStep {

        @Override
        public List<StoreSpec> stores() {
            return Stream.concat(ownStores.stream(), timers.stream().map(TimerSpec::store))
                    .toList();
        }

        @Override
        public List<PlanNode> lookups() {
            return sharedStores.values().stream().distinct().toList();
        }

        @Override
        public boolean holdsResults() {
            return timers.stream().anyMatch(timer -> !timer.wallClock());
        }
    }

    /** A processor's store of timers. */
    record TimerSpec(StoreSpec store, boolean wallClock) {}

    /** Drops the records whose key was forwarded within a time. */
    record Deduplicate(long withinMs, StoreSpec store) implements StreamStep {

        @Override
        public List<StoreSpec> stores() {
            return List.of(store);
        }
    }

    /** Gives each record a new key, and its old key and value as the value. */
    record Pack(KeyValueMapper<Object, Object, Object> keySelector, Packing packing) implements StreamStep {}

    /** Restores the records that {@link Pack} has made. */
    record Unpack(Packing packing) implements StreamStep {}

    /** The repartition topic of packed records, and the serdes of their old keys and values. */
    record Packing(
            String topic,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde) {}
}
