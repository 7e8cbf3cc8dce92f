package dev.millrace.streams.kafka;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.disk.LocalState;
import dev.millrace.streams.disk.StateDirectory;
import dev.millrace.streams.kafka.metrics.ThreadSensors;
import dev.millrace.streams.kafka.node.NodeEnvironment;
import dev.millrace.streams.kafka.node.NodeGraph;
import dev.millrace.streams.kafka.plan.KafkaInternals;
import dev.millrace.streams.kafka.plan.KafkaTopology;
import dev.millrace.streams.kafka.release.QueryIsolation;
import dev.millrace.streams.kafka.release.ReleaseAdapter;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import dev.millrace.streams.runtime.ClientSupplier;
import dev.millrace.streams.runtime.Clients;
import dev.millrace.streams.runtime.Engine;
import dev.millrace.streams.runtime.FrontEnd;
import dev.millrace.streams.runtime.GlobalState;
import dev.millrace.streams.runtime.StreamThread;
import dev.millrace.streams.runtime.ThreadObserver;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;
import org.apache.kafka.streams.state.internals.ThreadCache;
import org.jspecify.annotations.Nullable;

/** Presents a topology of Kafka Streams to the engine, and owns its metrics. */
final class KafkaFrontEnd implements FrontEnd {

    final KafkaTopology topology;
    final Settings settings;
    final String clientId;
    final QueryIsolation queryIsolation;
    final RestoreProgress restoring = new RestoreProgress();

    /** Completes when the global stores are loaded or the application has ended, or with the reason why they can't be loaded. */
    final CompletableFuture<Optional<Throwable>> opened = new CompletableFuture<>();

    /** Receives the process id when the topics are ready, before any thread starts. */
    Consumer<String> onStart = processId -> {};

    volatile @Nullable StandbyUpdateListener standbyListener;

    private final SuppliedClients clients;
    private final Time time;
    private final Metrics registry;
    private final StreamsMetricsImpl metrics;

    private volatile @Nullable Clients clientIds;

    KafkaFrontEnd(Topology given, StreamsConfig config, KafkaClientSupplier supplier, Time time) {
        this.topology = new KafkaTopology(given, config);
        if (topology.builder().hasNoLocalTopology() && !topology.builder().hasGlobalStores()) {
            throw new TopologyException("it reads no topic: add a source or a global table.");
        }
        this.settings = EngineSettings.of(topology);
        this.queryIsolation = new QueryIsolation(config);
        this.clients = new SuppliedClients(supplier, config);
        this.time = time;
        this.clientId =
                Objects.requireNonNullElse(settings.clientId(), settings.applicationId() + "-" + UUID.randomUUID());
        this.registry = (Metrics) KafkaInternals.call(
                KafkaInternals.method(
                        KafkaStreams.class, "createMetrics", StreamsConfig.class, Time.class, String.class),
                config,
                time,
                clientId);
        this.metrics = new StreamsMetricsImpl(registry, clientId, time);
    }

    @Override
    public TopicLayout topics() {
        return topology.topics();
    }

    @Override
    public FrontEnd withNames(Map<String, String> renamed) {
        topology.rename(renamed);
        return this;
    }

    @Override
    public boolean hasPersistentStores() {
        return topology.builder().hasPersistentStores();
    }

    @Override
    public long wallClockMs() {
        return time.milliseconds();
    }

    @Override
    public ClientSupplier clients() {
        return clients;
    }

    @Override
    public TaskFactory taskFactory(String processId, int thread) {
        NodeEnvironment environment = environment(
                task -> scratch(processId).resolve("thread-" + thread).resolve(task.toString()));
        Clients ids = Objects.requireNonNull(clientIds);
        var sensors = new ThreadSensors(
                metrics,
                StreamThread.name(settings, thread),
                processId,
                time,
                () -> clients.metricsOfThread(ids, thread));
        return new TaskFactory() {
            @Override
            public StreamTask create(TaskSetup setup) {
                return toTask(open(setup), setup);
            }

            @Override
            public TaskGraph createStandby(TaskSetup setup) {
                NodeGraph graph = open(setup);
                graph.toStandby(standbyListener);
                return graph;
            }

            // Keeps the stores, since those in memory and the program's own have no tables.
            @Override
            public StreamTask promote(TaskGraph standby, TaskSetup setup) {
                var graph = (NodeGraph) standby;
                graph.toActive(setup);
                return toTask(graph, setup);
            }

            private NodeGraph open(TaskSetup setup) {
                return NodeGraph.open(environment, topology.build(setup.id().subTopology()), setup);
            }

            private StreamTask toTask(NodeGraph graph, TaskSetup setup) {
                var task = new StreamTask(setup, graph);
                sensors.add(task, graph.activity());
                return task;
            }

            @Override
            public ThreadObserver observer() {
                return sensors;
            }
        };
    }

    @Override
    public @Nullable GlobalState globalState(Engine engine) {
        clientIds = engine.clients();
        onStart.accept(engine.processId());
        if (!topology.builder().hasGlobalStores()) {
            return null;
        }
        Map<String, Object> config = topology.config().getGlobalConsumerConfigs(clientId + "-global");
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        return new KafkaGlobalState(
                environment(task -> scratch(engine.processId()).resolve("global")),
                restoring,
                () -> clients.globalConsumer(config));
    }

    @Override
    public void onGlobalState(@Nullable Throwable failure) {
        opened.complete(Optional.ofNullable(failure));
    }

    private Path scratch(String processId) {
        return StateDirectory.scratch(LocalState.folder(settings.stateDir(), settings.applicationId(), processId));
    }

    private NodeEnvironment environment(Function<TaskId, Path> folders) {
        int threads = Math.max(1, settings.threads() + (topology.builder().hasGlobalStores() ? 1 : 0));
        ThreadCache cache = ReleaseAdapter.newThreadCache(settings.cacheBytes() / threads, metrics);
        return new NodeEnvironment(
                topology, metrics, cache, () -> Instant.ofEpochMilli(time.milliseconds()), folders, restoring);
    }

    StreamsMetricsImpl streamsMetrics() {
        return metrics;
    }

    /** Returns the metrics of nodes, stores and clients. */
    Map<MetricName, ? extends Metric> metrics() {
        var all = new LinkedHashMap<MetricName, Metric>(registry.metrics());
        clients.addMetricsTo(all);
        return Collections.unmodifiableMap(all);
    }

    @Override
    public void close() {
        registry.close();
        opened.complete(Optional.empty());
    }
}
