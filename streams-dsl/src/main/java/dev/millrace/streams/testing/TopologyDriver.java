package dev.millrace.streams.testing;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.millrace.schemas.client.MemoryRegistry;
import dev.millrace.streams.Topology;
import dev.millrace.streams.config.KnownKeys;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.evolution.TopicRole;
import dev.millrace.streams.evolution.TopicRoles;
import dev.millrace.streams.evolution.TopologyChange;
import dev.millrace.streams.operator.Idleness;
import dev.millrace.streams.plan.Dataflow;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PartitionCounts;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.state.ProcessorStore;
import dev.millrace.streams.state.ReadOnlyKeyValueStore;
import dev.millrace.streams.state.ReadOnlyWindowStore;
import dev.millrace.streams.state.StoreView;
import dev.millrace.streams.state.TaskStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a topology in a test, without a broker, a thread or a clock. Tasks, stores, repartition topics and changelogs are
 * the real ones; only the clients are replaced.
 *
 * <p>Each input record is processed through all sub-topologies and committed before the call returns. Between {@link
 * #commitWhenTold} and {@link #commit}, results are combined as between two commits of an application. {@link #crash} drops
 * uncommitted work, like a killed process with exactly-once.
 */
public final class TopologyDriver implements AutoCloseable {

    private static final Map<String, Object> SETTINGS =
            Map.of(Settings.APPLICATION_ID, "test", Settings.BOOTSTRAP_SERVERS, "none:0");

    private final Settings settings;
    private final Map<String, Integer> internalCounts = new HashMap<>();
    private final int partitions;
    private final Counters counters = new Counters();
    private final TopicLog log = new TopicLog();
    private final List<DrivenTask> tasks = new ArrayList<>();
    private final List<Output> uncommitted = new ArrayList<>();
    private TopologyPlan plan;
    private Dataflow dataflow;
    private List<TopicRole> roles = List.of();
    private boolean commitsByItself = true;
    private long nowMs;
    private int rebalances;

    private record Output(
            TopicPartition partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers) {}

    /** Creates a driver with default settings and one partition per topic. */
    public TopologyDriver(Topology topology) {
        this(topology, Map.of(), 1);
    }

    /** Creates a driver whose wall clock starts at the given time instead of 1970. */
    public TopologyDriver(Topology topology, Instant wallClockStart) {
        this(topology, Map.of(), 1, wallClockStart);
    }

    /**
     * Creates a driver.
     *
     * @param config the application's settings; {@code application.id} and {@code bootstrap.servers} may be omitted
     * @param partitions the number of partitions of each external topic
     */
    public TopologyDriver(Topology topology, Map<String, ?> config, int partitions) {
        this(topology, config, partitions, Instant.EPOCH);
    }

    public TopologyDriver(Topology topology, Map<String, ?> config, int partitions, Instant wallClockStart) {
        var all = new HashMap<String, Object>(SETTINGS);
        all.put(KnownKeys.SCHEMA_REGISTRY_URL, MemoryRegistry.SCHEME + "topology-driver");
        all.putAll(config);
        this.settings = Settings.parse(all);
        this.nowMs = wallClockStart.toEpochMilli();
        this.partitions = partitions;
        start(topology);
    }

    /** Builds the tasks of a topology. They continue from the offsets and stores of the previous tasks, if any. */
    private void start(Topology topology) {
        plan = topology.plan();
        dataflow = new Dataflow(plan);
        var named = new InternalTopics(settings.applicationId(), plan);
        roles = new TopologyChange(roles, TopicRoles.of(named), Map.of())
                .resolve(topic -> !log.of(topic).isEmpty());
        InternalTopics topics = named.withNames(roles.stream().collect(toMap(TopicRole::name, TopicRole::topic)));
        List<DrivenTask> previous = List.copyOf(tasks);
        tasks.clear();
        var external = new HashMap<String, Integer>();
        plan.externalSourceTopics().forEach(topic -> external.put(topic, partitions));
        PartitionCounts counts = PartitionCounts.resolve(plan, external);
        counts.repartitionTopics().forEach((topic, count) -> internalCounts.put(topics.physical(topic), count));
        int dirtyKeysMax = settings.cacheBytes() == 0 ? 0 : Integer.MAX_VALUE;
        var blueprint = new TaskBlueprint(
                topics,
                settings.defaults(),
                settings.failurePolicy(),
                dirtyKeysMax,
                counters,
                () -> Instant.ofEpochMilli(nowMs));
        for (TaskId id : new TreeSet<>(counts.tasks())) {
            List<TopicPartition> inputs = plan.subTopologies().get(id.subTopology()).sourceTopics().stream()
                    .filter(topic -> id.partition() < counts.of(topic))
                    .map(topic -> new TopicPartition(topics.physical(topic), id.partition()))
                    .toList();
            var task = new DrivenTask(id, inputs, log, blueprint, this::collect);
            previous.forEach(task::continueFrom);
            tasks.add(task);
        }
        tasks.forEach(DrivenTask::open);
    }

    /** Returns a writer for an input topic. */
    public <K, V> TestInputTopic<K, V> createInputTopic(
            String topic, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        return new TestInputTopic<>(this, topic, keySerializer, valueSerializer);
    }

    /** Returns a writer of classes in the application's format. Avro's schemas are in memory unless the settings name a registry. */
    public <K, V> TestInputTopic<K, V> createInputTopic(String topic, Class<K> keyClass, Class<V> valueClass) {
        return createInputTopic(
                topic,
                settings.defaults().format().serde(keyClass, true).serializer(),
                settings.defaults().format().serde(valueClass, false).serializer());
    }

    public <V> TestInputTopic<String, V> createInputTopic(String topic, Class<V> valueClass) {
        return createInputTopic(topic, String.class, valueClass);
    }

    /** Returns a reader of classes, at the beginning of a topic. */
    public <K, V> TestOutputTopic<K, V> createOutputTopic(String topic, Class<K> keyClass, Class<V> valueClass) {
        return createOutputTopic(
                topic,
                settings.defaults().format().serde(keyClass, true).deserializer(),
                settings.defaults().format().serde(valueClass, false).deserializer());
    }

    public <V> TestOutputTopic<String, V> createOutputTopic(String topic, Class<V> valueClass) {
        return createOutputTopic(topic, String.class, valueClass);
    }

    /** Returns a reader for a topic, at its beginning. */
    public <K, V> TestOutputTopic<K, V> createOutputTopic(
            String topic, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        return new TestOutputTopic<>(log.of(topic), keyDeserializer, valueDeserializer);
    }

    public <K, V> ReadOnlyKeyValueStore<K, V> getKeyValueStore(String name) {
        List<ProcessorStore> ofProcessor = tasks.stream()
                .flatMap(task -> task.task().processorStores().stream())
                .filter(store -> store.name().equals(name))
                .toList();
        return ofProcessor.isEmpty() ? StoreView.keyValue(parts(name)) : StoreView.ofProcessor(ofProcessor);
    }

    public <K, V> ReadOnlyWindowStore<K, V> getWindowStore(String name) {
        return StoreView.windows(parts(name));
    }

    public Counters counters() {
        return counters;
    }

    /** Moves the wall clock. Timers fire, and windows close in the tasks that have had no record for the topology's idle time. */
    public void advanceWallClockTime(Duration time) {
        nowMs += time.toMillis();
        var idle = new HashMap<DrivenTask, Idleness>();
        for (DrivenTask task : tasks) {
            if (task.idleMs(nowMs) >= plan.time().idleMs()) {
                idle.put(task, new Idleness(nowMs, task.idleMs(nowMs)));
            }
        }
        run();
        closeWindows(idle);
    }

    /** Declares that the input has ended: operators send all results that they hold back, and the driver commits. */
    public void endInput() {
        closeWindows(tasks.stream().collect(toMap(task -> task, task -> Idleness.END_OF_INPUT)));
        commit();
    }

    public long nowMs() {
        return nowMs;
    }

    /** Stops automatic commits: output topics show no new records until {@link #commit}. */
    public void commitWhenTold() {
        commitsByItself = false;
    }

    /** Commits, and processes the records that the commit makes visible in repartition topics. */
    public void commit() {
        do {
            commitOnce();
        } while (step());
        commitOnce();
    }

    /** Drops uncommitted work, rebuilds all tasks from their last checkpoints and their changelogs, and processes their input again. */
    public void crash() {
        uncommitted.clear();
        close();
        tasks.forEach(DrivenTask::open);
        run();
    }

    /**
     * Drops uncommitted work, and continues with a changed topology: from the committed offsets, and with the stores that an application
     * would keep. Unlike an application, the driver leaves the other stores behind without asking.
     */
    public void restartWith(Topology changed) {
        uncommitted.clear();
        close();
        start(changed);
        run();
    }

    /** Commits, writes checkpoints of all stores and empties their memory, as an application does when its state exceeds the memory. */
    public void checkpoint() {
        commit();
        tasks.forEach(task -> task.tables.checkpoint(nowMs, true));
    }

    /**
     * Commits and rebuilds all tasks. Every second one, in turns, stays on its instance and continues from a new checkpoint. The others
     * move: they replay their changelogs, from an earlier checkpoint if they have one.
     */
    public void rebalance() {
        commit();
        for (DrivenTask task : tasks) {
            task.tables.checkpoint(nowMs, (task.id.partition() + rebalances) % 2 == 0);
        }
        rebalances++;
        crash();
    }

    @Override
    public void close() {
        tasks.forEach(DrivenTask::close);
    }

    void pipe(String topic, byte @Nullable [] key, byte @Nullable [] value, Headers headers, long timestampMs) {
        int partition = log.partitionFor(topic, key, countOf(topic));
        log.append(new TopicPartition(topic, partition), key, value, timestampMs, headers);
        run();
    }

    /** Closes upstream first: a task is idle only when no record is on its way to it. */
    private void closeWindows(Map<DrivenTask, Idleness> idle) {
        for (SubTopology sub : dataflow.upstreamFirst()) {
            List<DrivenTask> closing = tasks.stream()
                    .filter(task -> task.id.subTopology() == sub.id() && idle.containsKey(task))
                    .toList();
            if (closing.isEmpty()) {
                continue;
            }
            if (!dataflow.upstreamOf(sub.id()).isEmpty()) {
                commit();
            }
            closing.forEach(task -> task.task().graph().onIdle(requireNonNull(idle.get(task))));
            run();
        }
    }

    private void run() {
        do {
            step();
            if (commitsByItself) {
                commitOnce();
            }
        } while (tasks.stream().anyMatch(DrivenTask::hasUnreadInput));
    }

    /** Passes new records to the tasks and processes them. Returns whether there were any. */
    private boolean step() {
        boolean processed = false;
        for (DrivenTask task : tasks) {
            processed |= task.step(nowMs);
        }
        return processed;
    }

    private void commitOnce() {
        tasks.forEach(DrivenTask::commit);
        for (Output output : List.copyOf(uncommitted)) {
            log.append(output.partition, output.key, output.value, output.timestampMs, output.headers);
        }
        uncommitted.clear();
    }

    private void collect(
            String topic,
            int partition,
            byte @Nullable [] key,
            byte @Nullable [] value,
            long timestampMs,
            @Nullable Headers headers) {
        int chosen = partition >= 0 ? partition : log.partitionFor(topic, key, countOf(topic));
        uncommitted.add(new Output(new TopicPartition(topic, chosen), key, value, timestampMs, headers));
    }

    private int countOf(String physicalTopic) {
        return internalCounts.getOrDefault(physicalTopic, partitions);
    }

    private List<TaskStore> parts(String name) {
        List<TaskStore> parts = tasks.stream()
                .flatMap(task -> task.task().stores().stream())
                .filter(store -> store.spec().name().equals(name))
                .toList();
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("The topology has no store '" + name + "'.");
        }
        return parts;
    }
}
