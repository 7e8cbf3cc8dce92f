package dev.millrace.streams.testing;

import dev.millrace.streams.Topology;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.PartitionCounts;
import dev.millrace.streams.plan.SubTopology;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.TopologyPlan;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.process.InputLag;
import dev.millrace.streams.process.StreamTask;
import dev.millrace.streams.process.TaskBlueprint;
import dev.millrace.streams.process.TaskSetup;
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
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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

    private final TopologyPlan plan;
    private final InternalTopics topics;
    private final PartitionCounts counts;
    private final Map<String, Integer> internalCounts = new HashMap<>();
    private final int partitions;
    private final Counters counters = new Counters();
    private final TaskBlueprint blueprint;
    private final TopicLog log = new TopicLog();
    private final Map<TaskId, StreamTask> tasks = new TreeMap<>();
    /** The next offset of each input partition for its task, and the committed one. */
    private final Map<TopicPartition, Integer> positions = new HashMap<>();

    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private final List<Output> uncommitted = new ArrayList<>();
    private boolean commitsByItself = true;
    private long nowMs;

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

    /**
     * Creates a driver.
     *
     * @param config the application's settings; {@code application.id} and {@code bootstrap.servers} may be omitted
     * @param partitions the number of partitions of each external topic
     */
    public TopologyDriver(Topology topology, Map<String, ?> config, int partitions) {
        var all = new HashMap<String, Object>(SETTINGS);
        all.putAll(config);
        Settings settings = Settings.parse(all);
        this.plan = topology.plan();
        this.topics = new InternalTopics(settings.applicationId(), plan);
        this.partitions = partitions;
        var external = new HashMap<String, Integer>();
        plan.externalSourceTopics().forEach(topic -> external.put(topic, partitions));
        this.counts = PartitionCounts.resolve(plan, external);
        counts.repartitionTopics().forEach((topic, count) -> internalCounts.put(topics.physical(topic), count));
        int dirtyKeysMax = settings.cacheBytes() == 0 ? 0 : Integer.MAX_VALUE;
        this.blueprint = new TaskBlueprint(
                topics,
                settings.defaults(),
                settings.failurePolicy(),
                dirtyKeysMax,
                counters,
                () -> Instant.ofEpochMilli(nowMs));
        counts.tasks().forEach(this::build);
    }

    /** Returns a writer for an input topic. */
    public <K, V> TestInputTopic<K, V> createInputTopic(
            String topic, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        return new TestInputTopic<>(this, topic, keySerializer, valueSerializer);
    }

    /** Returns a reader for a topic, at its beginning. */
    public <K, V> TestOutputTopic<K, V> createOutputTopic(
            String topic, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        return new TestOutputTopic<>(log.of(topic), keyDeserializer, valueDeserializer);
    }

    public <K, V> ReadOnlyKeyValueStore<K, V> getKeyValueStore(String name) {
        return StoreView.keyValue(parts(name));
    }

    public <K, V> ReadOnlyWindowStore<K, V> getWindowStore(String name) {
        return StoreView.windows(parts(name));
    }

    public Counters counters() {
        return counters;
    }

    public void advanceWallClockTime(Duration time) {
        nowMs += time.toMillis();
        run();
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

    /** Drops uncommitted work, rebuilds all tasks from their changelogs, and processes their input again. */
    public void crash() {
        uncommitted.clear();
        positions.clear();
        committed.forEach((partition, offset) -> positions.put(partition, (int) offset.offset()));
        close();
        counts.tasks().forEach(this::build);
        run();
    }

    @Override
    public void close() {
        tasks.values().forEach(task -> task.graph().close());
        tasks.clear();
    }

    void pipe(String topic, byte @Nullable [] key, byte @Nullable [] value, Headers headers, long timestampMs) {
        int partition = log.partitionFor(topic, key, countOf(topic));
        log.append(new TopicPartition(topic, partition), key, value, timestampMs, headers);
        run();
    }

    private void run() {
        do {
            step();
            if (commitsByItself) {
                commitOnce();
            }
        } while (hasUnreadInput());
    }

    private boolean hasUnreadInput() {
        return tasks.values().stream()
                .flatMap(task -> task.partitions().stream())
                .anyMatch(partition ->
                        positions.getOrDefault(partition, 0) < log.of(partition).size());
    }

    /** Passes new records to the tasks and processes them. Returns whether there were any. */
    private boolean step() {
        int processed = 0;
        for (StreamTask task : tasks.values()) {
            for (TopicPartition partition : task.partitions()) {
                List<ConsumerRecord<byte[], byte[]>> records = log.of(partition);
                int position = positions.getOrDefault(partition, 0);
                if (position < records.size()) {
                    task.add(partition, List.copyOf(records.subList(position, records.size())));
                    positions.put(partition, records.size());
                }
            }
            processed += task.step(nowMs, Integer.MAX_VALUE, InputLag.NONE);
        }
        return processed > 0;
    }

    private void commitOnce() {
        for (StreamTask task : tasks.values()) {
            task.flush();
            for (TopicPartition partition : task.partitions()) {
                String metadata = task.graph().offsetMetadata(task.partitionTimeMs(partition));
                committed.put(partition, new OffsetAndMetadata(positions.getOrDefault(partition, 0), metadata));
            }
        }
        for (Output output : List.copyOf(uncommitted)) {
            log.append(output.partition, output.key, output.value, output.timestampMs, output.headers);
        }
        uncommitted.clear();
    }

    private void build(TaskId id) {
        SubTopology sub = plan.subTopologies().get(id.subTopology());
        var offsets = new HashMap<TopicPartition, @Nullable OffsetAndMetadata>();
        for (String topic : sub.sourceTopics()) {
            if (id.partition() < counts.of(topic)) {
                var partition = new TopicPartition(topics.physical(topic), id.partition());
                offsets.put(partition, committed.get(partition));
            }
        }
        var task = new StreamTask(new TaskSetup(id, offsets, this::collect, counters), sub, blueprint);
        task.graph().changelogs().forEach((topic, store) -> {
            List<ConsumerRecord<byte[], byte[]>> records = log.of(new TopicPartition(topic, id.partition()));
            store.onRestoreStart(0, records.size());
            if (!records.isEmpty()) {
                store.restore(records);
            }
            store.onRestoreEnd();
        });
        task.graph().start();
        tasks.put(id, task);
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
        List<TaskStore> parts = tasks.values().stream()
                .flatMap(task -> task.stores().stream())
                .filter(store -> store.spec().name().equals(name))
                .toList();
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("The topology has no store '" + name + "'.");
        }
        return parts;
    }
}
