package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.StoreDeclaration;
import dev.millrace.streams.processor.ContextualFixedKeyProcessor;
import dev.millrace.streams.processor.ContextualProcessor;
import dev.millrace.streams.processor.FixedKeyRecord;
import dev.millrace.streams.processor.Processor;
import dev.millrace.streams.processor.ProcessorContext;
import dev.millrace.streams.processor.ProcessorSupplier;
import dev.millrace.streams.processor.PunctuationType;
import dev.millrace.streams.processor.Record;
import dev.millrace.streams.state.KeyValueIterator;
import dev.millrace.streams.state.KeyValueStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.api.InternalFixedKeyRecordFactory;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/** Processors for random topologies. They are written for this library, and run in Kafka Streams through the {@link Bridge}. */
final class ProcessorOperations {

    private ProcessorOperations() {}

    static List<Operation> all() {
        return List.of(
                Operation.stream("process", ProcessorOperations::process),
                Operation.stream("process with a punctuator", ProcessorOperations::punctuate),
                Operation.stream("processValues", in -> in.stream().processValues(Delaying::new)));
    }

    private static KStream<String, Integer> process(RandomTopology in) {
        String store = in.name();
        return withStore(in.stream(), () -> new Summing(store), store);
    }

    /** Runs only alone in its topology: the driver of Kafka Streams has one stream time for all sub-topologies. */
    private static KStream<String, Integer> punctuate(RandomTopology in) {
        if (!in.atRoot()) {
            return process(in);
        }
        String store = in.name();
        Duration interval = in.duration(1, 8);
        return withStore(in.sources.stream(in.topic()), () -> new Batching(store, interval), store);
    }

    @SuppressWarnings("unchecked")
    private static KStream<String, Integer> withStore(
            KStream<String, Integer> stream,
            ProcessorSupplier<String, Integer, String, Integer> supplier,
            String store) {
        if (!Proxy.isProxyClass(stream.getClass())) {
            return stream.process(supplier, Materialized.as(store));
        }
        Object target = ((Bridge) Proxy.getInvocationHandler(stream)).target();
        var theirs = (org.apache.kafka.streams.kstream.KStream<String, Integer>) target;
        return KafkaValues.stream(theirs.process(
                new org.apache.kafka.streams.processor.api.ProcessorSupplier<String, Integer, String, Integer>() {
                    @Override
                    public org.apache.kafka.streams.processor.api.Processor<String, Integer, String, Integer> get() {
                        return Bridge.of(
                                supplier.get(),
                                Processor.class,
                                org.apache.kafka.streams.processor.api.Processor.class);
                    }

                    @Override
                    public Set<StoreBuilder<?>> stores() {
                        return Set.of(Stores.keyValueStoreBuilder(
                                Stores.inMemoryKeyValueStore(store), Serdes.String(), Serdes.Integer()));
                    }
                }));
    }

    static Object toKafka(Object value) {
        if (value instanceof Record<?, ?> record) {
            return new org.apache.kafka.streams.processor.api.Record<>(
                    record.key(), record.value(), record.timestamp(), record.headers());
        } else if (value instanceof FixedKeyRecord<?, ?> record) {
            return InternalFixedKeyRecordFactory.create(new org.apache.kafka.streams.processor.api.Record<>(
                    record.key(), record.value(), record.timestamp(), record.headers()));
        } else if (value instanceof PunctuationType type) {
            return org.apache.kafka.streams.processor.PunctuationType.valueOf(type.name());
        } else if (value instanceof StoreDeclaration[] stores && stores.length == 0) {
            return new String[0];
        }
        return value;
    }

    static Object fromKafka(Object value) {
        if (value instanceof org.apache.kafka.streams.processor.api.Record<?, ?> record) {
            return new Record<>(record.key(), record.value(), record.timestamp(), record.headers());
        } else if (value instanceof org.apache.kafka.streams.processor.api.FixedKeyRecord<?, ?> record) {
            return new FixedKeyRecord<>(record.key(), record.value(), record.timestamp(), record.headers());
        } else if (value instanceof org.apache.kafka.streams.state.KeyValueStore<?, ?>) {
            return Bridge.of(value, org.apache.kafka.streams.state.KeyValueStore.class, KeyValueStore.class);
        } else if (value instanceof org.apache.kafka.streams.KeyValue<?, ?> pair) {
            return KeyValue.pair(pair.key, pair.value);
        }
        return value;
    }

    /** Uses each method of a store, and shows the results in its output. */
    private static final class Summing extends ContextualProcessor<String, Integer, String, Integer> {

        private final String name;

        Summing(String name) {
            this.name = name;
        }

        @Override
        public void process(Record<String, Integer> record) {
            KeyValueStore<String, Integer> store = context().getStateStore(name);
            String key = record.key();
            if (key == null) {
                forwardAll(store.reverseAll(), record);
            } else if (record.value() == null) {
                context().forward(record.withValue(store.delete(key)));
            } else if (record.value() % 3 == 0) {
                context().forward(record.withValue(store.putIfAbsent(key, record.value())));
            } else {
                store.put(key, Functions.combine(store.get(key), record.value()));
                forwardAll(store.range(key, Functions.keyOf(record.value())), record);
            }
        }

        private void forwardAll(KeyValueIterator<String, Integer> rows, Record<String, Integer> record) {
            try (rows) {
                while (rows.hasNext()) {
                    KeyValue<String, Integer> row = rows.next();
                    context().forward(record.withKey(row.key).withValue(row.value));
                }
            }
        }
    }

    /** Gathers the values of each key, and sends them at each punctuation. */
    private static final class Batching implements Processor<String, Integer, String, Integer> {

        private final String name;
        private final Duration interval;
        private KeyValueStore<String, Integer> store;

        Batching(String name, Duration interval) {
            this.name = name;
            this.interval = interval;
        }

        @Override
        public void init(ProcessorContext<String, Integer> context) {
            store = context.getStateStore(name);
            context.schedule(interval, PunctuationType.STREAM_TIME, timeMs -> {
                try (KeyValueIterator<String, Integer> rows = store.all()) {
                    while (rows.hasNext()) {
                        KeyValue<String, Integer> row = rows.next();
                        context.forward(new Record<>(row.key, row.value, timeMs));
                        store.delete(row.key);
                    }
                }
            });
        }

        @Override
        public void process(Record<String, Integer> record) {
            String key = String.valueOf(record.key());
            store.put(key, Functions.combine(store.get(key), record.value()));
        }
    }

    /** Forwards each record twice, the second time with a later timestamp. */
    private static final class Delaying extends ContextualFixedKeyProcessor<String, Integer, Integer> {

        @Override
        public void process(FixedKeyRecord<String, Integer> record) {
            context().forward(record);
            context()
                    .forward(record.withValue(Functions.changed(record.value()))
                            .withTimestamp(record.timestamp() + Comparison.TIME_STEP_MS));
        }
    }
}
