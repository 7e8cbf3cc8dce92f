package dev.millrace.streams;

import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.plan.time.TimePolicy;
import dev.millrace.streams.stage.TopologyGraph;
import dev.millrace.streams.stage.TypedSources;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds a {@link Topology}: start streams here, then call {@link #build()}. Not thread-safe. */
public final class StreamsBuilder {

    private final TopologyGraph graph = new TopologyGraph();
    private TimePolicy time = TimePolicy.BY_RECORDS;

    /** Reads a topic with the application's default serdes. */
    public <K, V> KStream<K, V> stream(String topic) {
        return stream(List.of(topic), Consumed.with(null, null));
    }

    /** Reads a topic. */
    public <K, V> KStream<K, V> stream(String topic, Consumed<K, V> consumed) {
        return stream(List.of(topic), consumed);
    }

    /** Reads several topics with the application's default serdes. */
    public <K, V> KStream<K, V> stream(Collection<String> topics) {
        return stream(topics, Consumed.with(null, null));
    }

    /** Reads several topics. Records that are available at the same time are merged by event time. */
    public <K, V> KStream<K, V> stream(Collection<String> topics, Consumed<K, V> consumed) {
        return graph.stream(List.copyOf(topics), consumed);
    }

    /** Reads the values of a topic as a class, from Avro or JSON. The key is the text of the topic's key, or null. */
    public <V> KStream<String, V> stream(String topic, Class<V> valueClass) {
        return stream(topic, String.class, valueClass);
    }

    /** Reads the values of a topic as a class, and takes the event time from them. */
    public <V> KStream<String, V> stream(String topic, Class<V> valueClass, Function<? super V, Instant> eventTime) {
        return stream(topic, String.class, valueClass, Consumed.eventTime(eventTime));
    }

    /** Reads the keys and values of a topic as classes. */
    public <K, V> KStream<K, V> stream(String topic, Class<K> keyClass, Class<V> valueClass) {
        return stream(topic, keyClass, valueClass, Consumed.with(null, null));
    }

    public <K, V> KStream<K, V> stream(String topic, Class<K> keyClass, Class<V> valueClass, Consumed<K, V> consumed) {
        return stream(List.of(topic), keyClass, valueClass, consumed);
    }

    /** Reads the values of several topics as a class. Records that are available at the same time are merged by event time. */
    public <V> KStream<String, V> stream(Collection<String> topics, Class<V> valueClass) {
        return stream(topics, String.class, valueClass, Consumed.with(null, null));
    }

    public <K, V> KStream<K, V> stream(
            Collection<String> topics, Class<K> keyClass, Class<V> valueClass, Consumed<K, V> consumed) {
        return TypedSources.stream(graph, List.copyOf(topics), keyClass, valueClass, consumed);
    }

    /** Reads a topic as a table of classes. Its store and repartition topic are named {@code TOPIC-table}. */
    public <K, V> KTable<K, V> table(String topic, Class<K> keyClass, Class<V> valueClass) {
        return table(topic, keyClass, valueClass, Consumed.with(null, null), Materialized.with(null, null));
    }

    public <K, V> KTable<K, V> table(
            String topic,
            Class<K> keyClass,
            Class<V> valueClass,
            Consumed<K, V> consumed,
            Materialized<K, V> materialized) {
        return TypedSources.table(graph, topic, keyClass, valueClass, consumed, materialized);
    }

    /** Reads a topic as a table whose keys are a part of the values. The topic needs no keys. A tombstone fails, unless that part is its source's key column. */
    public <K, V> KTable<K, V> table(String topic, Class<V> valueClass, Function<? super V, ? extends K> key) {
        return table(topic, valueClass, key, Consumed.with(null, null), Materialized.with(null, null));
    }

    public <K, V> KTable<K, V> table(
            String topic,
            Class<V> valueClass,
            Function<? super V, ? extends K> key,
            Consumed<K, V> consumed,
            Materialized<K, V> materialized) {
        return TypedSources.table(graph, topic, valueClass, key, consumed, materialized);
    }

    /** Reads a topic as a table, with the application's default serdes. */
    public <K, V> KTable<K, V> table(String topic) {
        return table(topic, Consumed.with(null, null));
    }

    /** Reads a topic as a table: each record replaces the row of its key, and a null value deletes it. */
    public <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed) {
        return table(topic, consumed, Materialized.with(null, null));
    }

    public <K, V> KTable<K, V> table(String topic, Materialized<K, V> materialized) {
        return table(topic, Consumed.with(null, null), materialized);
    }

    public <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed, Materialized<K, V> materialized) {
        return graph.table(topic, consumed, materialized);
    }

    /** Reads a topic as a global table of classes. */
    public <K, V> GlobalKTable<K, V> globalTable(String topic, Class<K> keyClass, Class<V> valueClass) {
        return globalTable(topic, keyClass, valueClass, Materialized.with(null, null));
    }

    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Class<K> keyClass, Class<V> valueClass, Materialized<K, V> materialized) {
        return TypedSources.globalTable(graph, topic, keyClass, valueClass, materialized);
    }

    /** Reads a topic as a global table whose keys are a part of the values. */
    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Class<V> valueClass, Function<? super V, ? extends K> key) {
        return globalTable(topic, valueClass, key, Materialized.with(null, null));
    }

    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Class<V> valueClass, Function<? super V, ? extends K> key, Materialized<K, V> materialized) {
        return TypedSources.globalTable(graph, topic, valueClass, key, materialized);
    }

    /** Reads a topic as a global table, with the application's default serdes. */
    public <K, V> GlobalKTable<K, V> globalTable(String topic) {
        return globalTable(topic, Consumed.with(null, null));
    }

    /** Reads all partitions of a topic on each instance, to their ends before any other record is processed. */
    public <K, V> GlobalKTable<K, V> globalTable(String topic, Consumed<K, V> consumed) {
        return globalTable(topic, consumed, Materialized.with(null, null));
    }

    public <K, V> GlobalKTable<K, V> globalTable(String topic, Materialized<K, V> materialized) {
        return globalTable(topic, Consumed.with(null, null), materialized);
    }

    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed, Materialized<K, V> materialized) {
        return graph.globalTable(topic, consumed, materialized);
    }

    /**
     * Lets the wall clock close windows while the input is idle. Without this, only a later record closes a window. A task's input is idle
     * when it has had no record for the timeout and none is on its way. Windows whose grace period has not passed stay open.
     */
    public StreamsBuilder closeWindowsWhenIdle(Duration timeout) {
        time = new TimePolicy(positiveMs(timeout, "closeWindowsWhenIdle"), time.jumpMsMax());
        return this;
    }

    /**
     * Limits how far one record may move event time, so that a wrong timestamp in the future does not close all windows. After a real gap
     * in the input, the second record moves the time all the way. A result whose timestamp is over an hour ahead of the wall clock, which
     * brokers refuse by default, is written with the current time.
     */
    public StreamsBuilder limitClockJump(Duration max) {
        time = new TimePolicy(time.idleMs(), positiveMs(max, "limitClockJump"));
        return this;
    }

    /**
     * Returns the topology written so far.
     *
     * @throws dev.millrace.streams.errors.TopologyException if the topology can't run, whatever its input
     */
    public Topology build() {
        return new Topology(graph.plan(time));
    }

    /**
     * Returns the same as {@link #build()}. Settings don't change the topology; the method exists for programs written for
     * Kafka Streams.
     */
    public Topology build(@Nullable Properties config) {
        return build();
    }

    private static long positiveMs(Duration duration, String method) {
        if (duration.toMillis() <= 0) {
            throw new IllegalArgumentException(
                    "The duration of " + method + " is " + duration + ": set it to 1 ms or more.");
        }
        return duration.toMillis();
    }
}
