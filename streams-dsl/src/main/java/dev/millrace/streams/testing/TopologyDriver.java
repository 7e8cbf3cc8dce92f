package dev.millrace.streams.testing;

import dev.millrace.schemas.client.MemoryRegistry;
import dev.millrace.streams.Topology;
import dev.millrace.streams.config.KnownKeys;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.memory.TopicLog;
import dev.millrace.streams.operator.window.WindowQueries;
import dev.millrace.streams.process.Counters;
import dev.millrace.streams.state.ProcessorStore;
import dev.millrace.streams.state.ReadOnlyKeyValueStore;
import dev.millrace.streams.state.ReadOnlySessionStore;
import dev.millrace.streams.state.ReadOnlyWindowStore;
import dev.millrace.streams.state.StoreView;
import dev.millrace.streams.state.TaskStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * uncommitted work, like a killed process with exactly-once. Streams that join a table of classes wait for the commit, so that all
 * rows piped until then go first.
 *
 * <p>As in the test driver of Kafka Streams, an automatic commit also follows each record of a repartition topic. A topology with only
 * the operators of the first release has one commit for all records that wait there.
 *
 * <p>The driver has no watermarks: each record moves the clocks at once.
 */
public final class TopologyDriver implements AutoCloseable {

    private static final Map<String, Object> SETTINGS =
            Map.of(Settings.APPLICATION_ID, "test", Settings.BOOTSTRAP_SERVERS, "none:0");

    private final Settings settings;
    private final TopicLog log = new TopicLog();
    private final DrivenApplication application;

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
        this.application = new DrivenApplication(settings, log, partitions, wallClockStart.toEpochMilli());
        application.start(topology.plan());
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

    @SuppressWarnings("unchecked") // The caller knows the types.
    public <K, V> ReadOnlyKeyValueStore<K, V> getKeyValueStore(String name) {
        Optional<ReadOnlyKeyValueStore<?, ?>> global = application.globalChain().globalTable(name);
        if (global.isPresent()) {
            return (ReadOnlyKeyValueStore<K, V>) global.get();
        }
        List<ProcessorStore> ofProcessor = application
                .chains()
                .flatMap(chain -> chain.processorStores().stream())
                .filter(store -> store.name().equals(name))
                .toList();
        return ofProcessor.isEmpty() ? StoreView.keyValue(parts(name)) : new ProcessorStoreView<>(ofProcessor);
    }

    /** Returns the store of an aggregate of tumbling, hopping, calendar or sliding windows. */
    public <K, V> ReadOnlyWindowStore<K, V> getWindowStore(String name) {
        return windowStore(name);
    }

    public <K, V> ReadOnlySessionStore<K, V> getSessionStore(String name) {
        return windowStore(name);
    }

    public Counters counters() {
        return application.counters;
    }

    /** Moves the wall clock. Timers fire. If tasks have had no record for the topology's idle time, the driver commits and their windows close. */
    public void advanceWallClockTime(Duration time) {
        application.advance(time.toMillis());
    }

    /** Declares that the input has ended: operators send all results that they hold back, and the driver commits. */
    public void endInput() {
        application.endInput();
    }

    public long nowMs() {
        return application.nowMs();
    }

    /** Stops automatic commits: output topics show no new records until {@link #commit}. */
    public void commitWhenTold() {
        application.commitWhenTold();
    }

    /**
     * Commits, and processes the records that the commit makes visible in repartition topics. While a call of {@code mapAsync} is open, nothing is
     * committed: complete its future, then call this method.
     */
    public void commit() {
        application.commit();
    }

    /** Drops uncommitted work, rebuilds all tasks from their last checkpoints and their changelogs, and processes their input again. */
    public void crash() {
        application.crash();
    }

    /**
     * Drops uncommitted work, and continues with a changed topology: from the committed offsets, and with the stores that an application
     * would keep. Unlike an application, the driver leaves the other stores behind without asking.
     */
    public void restartWith(Topology changed) {
        application.close();
        application.start(changed.plan());
        application.run();
    }

    /** Commits, writes checkpoints of all stores and empties their memory, as an application does when its state exceeds the memory. */
    public void checkpoint() {
        application.checkpoint();
    }

    /**
     * Commits and rebuilds all tasks. Every second one, in turns, stays on its instance and continues from a new checkpoint. The others
     * move: they replay their changelogs, from an earlier checkpoint if they have one.
     */
    public void rebalance() {
        application.rebalance();
    }

    @Override
    public void close() {
        application.close();
    }

    void pipe(String topic, byte @Nullable [] key, byte @Nullable [] value, Headers headers, long timestampMs) {
        application.pipe(topic, key, value, headers, timestampMs);
    }

    private List<TaskStore> parts(String name) {
        List<TaskStore> parts = application
                .chains()
                .flatMap(chain -> chain.stores().stream())
                .filter(store -> store.spec().name().equals(name))
                .toList();
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("The topology has no store '" + name + "'.");
        }
        return parts;
    }

    private <K, V> WindowStoreView<K, V> windowStore(String name) {
        List<WindowQueries> parts = application
                .chains()
                .flatMap(chain -> chain.windowStores().stream())
                .filter(store -> store.storeName().equals(name))
                .toList();
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("The topology has no store '" + name + "' of windows.");
        }
        return new WindowStoreView<>(parts);
    }
}
