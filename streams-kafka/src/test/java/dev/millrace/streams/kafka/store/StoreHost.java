package dev.millrace.streams.kafka.store;

import dev.millrace.streams.kafka.node.NodeEnvironment;
import dev.millrace.streams.kafka.node.NodeGraph;
import dev.millrace.streams.kafka.plan.KafkaTopology;
import dev.millrace.streams.kafka.release.ReleaseAdapter;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.MemoryStorage;
import dev.millrace.streams.state.table.TableOwner;
import dev.millrace.streams.state.table.TableStorage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.internals.ForeachProcessor;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.internals.CachedStateStore;

/** Runs one store with all its wrappers in a task without a broker: on Kafka's RocksDB store, or on a table. */
final class StoreHost<S extends StateStore> implements AutoCloseable {

    final List<ConsumerRecord<byte[], byte[]>> changelog = new ArrayList<>();
    S store;
    ByteTable table;

    private final StoreBuilder<S> builder;
    private final TableStorage storage;
    private final Metrics registry = new Metrics();
    private final NodeEnvironment environment;
    private NodeGraph graph;
    private TableOwner owner;

    /**
     * Opens the store.
     *
     * @param storage null for Kafka's own store
     */
    StoreHost(StoreBuilder<S> builder, Path folder, TableStorage storage) {
        this.builder = builder;
        this.storage = storage;
        ProcessorSupplier<Object, Object, Void, Void> idle = () -> new ForeachProcessor<>((key, value) -> {});
        var topology = new Topology()
                .addSource("source", "in")
                .addProcessor("user", idle, "source")
                .addStateStore(builder, "user");
        var metrics = new StreamsMetricsImpl(registry, "test", Time.SYSTEM);
        environment = new NodeEnvironment(
                new KafkaTopology(
                        topology,
                        new StreamsConfig(Map.of("application.id", "test", "bootstrap.servers", "localhost:1"))),
                metrics,
                ReleaseAdapter.newThreadCache(1000, metrics),
                () -> Instant.EPOCH,
                task -> folder,
                null);
        open();
    }

    @SuppressWarnings("unchecked")
    private void open() {
        var setup = new TaskSetup(
                new TaskId(0, 0),
                Map.of(),
                (topic, partition, key, value, timeMs, headers) -> changelog.add(new ConsumerRecord<>(
                        topic,
                        partition,
                        changelog.size(),
                        timeMs,
                        TimestampType.CREATE_TIME,
                        0,
                        0,
                        key,
                        value,
                        new RecordHeaders(),
                        Optional.empty())),
                new Counters(),
                (topic, opening) -> {
                    owner = opening;
                    table = new ByteTable(storage == null ? new MemoryStorage() : storage, opening);
                    return table;
                });
        graph = NodeGraph.open(environment, environment.topology().builder().buildSubtopology(0), setup);
        store = (S) graph.stores().get(builder.name());
        if (storage == null) {
            store.close();
            store = builder.build();
            store.init(graph.context(), store);
        }
    }

    /** Makes a record of the input current. */
    void at(long offset) {
        graph.context().setRecordContext(new ProcessorRecordContext(offset, offset, 0, "in", new RecordHeaders()));
    }

    /** Leaves the cache as empty as after a restart. */
    void flush() {
        ((CachedStateStore<?, ?>) store).flushCache();
        ((CachedStateStore<?, ?>) store).clearCache();
    }

    void checkpoint(boolean evict) {
        table.checkpoint(Uuid.ZERO_UUID, changelog.size(), 0, evict);
    }

    /** Continues from the last checkpoint and the changelog's tail. */
    void restart() {
        graph.close();
        open();
        owner.onResume(storage.checkpoint().attributes());
        var tail = changelog.subList((int) storage.checkpoint().offset(), changelog.size());
        if (!tail.isEmpty()) {
            graph.changelogs().values().forEach(restored -> restored.restore(tail));
        }
    }

    @Override
    public void close() {
        store.close();
        graph.close();
        registry.close();
        if (storage != null) {
            storage.close();
        }
    }
}
