package dev.millrace.streams.kafka.test;

import dev.millrace.streams.kafka.release.KafkaRelease;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.Topology;
import org.jspecify.annotations.Nullable;

/**
 * Runs a topology on the engine's tasks without a broker, with the methods of Kafka's {@code TopologyTestDriver}.
 *
 * <p>Like that driver, it runs the whole topology as one task and commits after each record. {@link #partitioned} and
 * {@link #setAutoCommit} come closer to production. Output is visible once it is committed. One thread.
 */
public class MillraceTestDriver extends TestStores implements Closeable {

    final TestInstance instance;

    public MillraceTestDriver(Topology topology) {
        this(topology, new Properties());
    }

    public MillraceTestDriver(Topology topology, Properties config) {
        this(topology, config, null);
    }

    public MillraceTestDriver(Topology topology, @Nullable Instant wallClock) {
        this(topology, new Properties(), wallClock);
    }

    public MillraceTestDriver(Topology topology, Properties config, @Nullable Instant wallClock) {
        this(open(topology, config, wallClock, null));
    }

    private MillraceTestDriver(TestInstance instance) {
        super(instance, null);
        this.instance = instance;
    }

    private static TestInstance open(
            Topology topology, Properties config, @Nullable Instant wallClock, @Nullable Integer partitions) {
        KafkaRelease.require(); // With another release, the next line fails to link.
        return new TestInstance(new TestEnvironment(topology, config, wallClock), partitions);
    }

    /**
     * Creates a driver with a task for each sub-topology and partition, each with its own stores and stream time.
     *
     * @param partitions of each input and output topic
     */
    public static MillraceTestDriver partitioned(Topology topology, Properties config, int partitions) {
        if (partitions < 1) {
            throw new IllegalArgumentException("partitions is " + partitions + ": set it to 1 or more.");
        }
        return new MillraceTestDriver(open(topology, config, null, partitions));
    }

    /** Returns a topic whose records have the present wall-clock time, unless they bring their own. */
    public <K, V> TestInputTopic<K, V> createInputTopic(String topic, Serializer<K> keys, Serializer<V> values) {
        return createInputTopic(
                topic, keys, values, instance.environment.nodes.clock().instant(), Duration.ZERO);
    }

    /** Returns a topic whose time advances with each record that has no time of its own. */
    public <K, V> TestInputTopic<K, V> createInputTopic(
            String topic, Serializer<K> keys, Serializer<V> values, Instant start, Duration autoAdvance) {
        return new TestInputTopic<>(instance, topic, keys, values, start, autoAdvance);
    }

    public <K, V> TestOutputTopic<K, V> createOutputTopic(String topic, Deserializer<K> keys, Deserializer<V> values) {
        return new TestOutputTopic<>(topic, instance.topics.unread(topic), keys, values);
    }

    /** Returns the topics with committed output, including internal ones. */
    public Set<String> producedTopicNames() {
        return instance.topics.produced();
    }

    public Map<MetricName, ? extends Metric> metrics() {
        return instance.environment.nodes.metrics().metrics();
    }

    /** Moves the wall clock and runs the punctuators that are due. */
    public void advanceWallClockTime(Duration advance) {
        instance.advanceWallClock(TestInputTopic.requireForward(advance));
    }

    /** Returns the stores of one partition of a {@link #partitioned} driver. */
    public TestStores stores(int partition) {
        return new TestStores(instance, partition);
    }

    /** With false, only {@link #commit}, {@link #rebalance} and a processor's request commit, so caches combine updates. */
    public void setAutoCommit(boolean autoCommit) {
        instance.autoCommit = autoCommit;
    }

    /** Flushes and commits until all records have passed all repartition topics. */
    public void commit() {
        instance.commitAll();
    }

    /** Commits, closes the tasks and restores new ones. Stores that the test holds are closed. */
    public void rebalance() {
        commit();
        instance.restart();
    }

    /**
     * Drops all uncommitted work, restores new tasks from the changelogs and processes the uncommitted input again, as
     * with exactly-once. Stores that the test holds are closed.
     */
    public void crash() {
        instance.restart();
    }

    /** Closes processors and stores without a commit, and deletes their files. */
    @Override
    public void close() {
        instance.close();
    }
}
