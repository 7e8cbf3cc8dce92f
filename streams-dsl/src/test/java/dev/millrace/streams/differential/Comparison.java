package dev.millrace.streams.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.testing.TopologyDriver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.TopologyTestDriver;

/** Runs a random topology over random input in Kafka Streams' test driver and in this library's, there also with crashes and rebalances. */
final class Comparison {

    /** Most timestamps are multiples of it, so that they tie and hit the bounds of windows. */
    static final long TIME_STEP_MS = 10;

    private static final int RECORDS = 60;
    private static final List<String> KEYS = List.of("a", "b", "c", "ab");
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Integer> NUMBER = Serdes.Integer();
    private static final Map<String, Object> SETTINGS = Map.of(
            "application.id",
            "test",
            "bootstrap.servers",
            "none:0",
            "default.key.serde",
            Serdes.StringSerde.class,
            "default.value.serde",
            Serdes.IntegerSerde.class);

    record Item(String topic, String key, Integer value, long timestampMs) {

        @Override
        public String toString() {
            return topic + ":" + key + "=" + value + "@" + timestampMs;
        }
    }

    private Comparison() {}

    /** Asserts equal output, and returns the number of its records. */
    static int run(Operation root, int depth, Mode mode, long seed) {
        return run(
                root,
                depth,
                mode,
                seed,
                (ours, theirs, run) -> assertThat(ours.toString()).as(run).isEqualTo(theirs.toString()));
    }

    /** Compares the output of one run with that of Kafka Streams. */
    @FunctionalInterface
    interface Check {
        void verify(List<Item> ours, List<Item> theirs, String run);
    }

    static int run(Operation root, int depth, Mode mode, long seed, Check check) {
        var settings = new HashMap<>(SETTINGS);
        if (!mode.cached()) {
            settings.put("statestore.cache.max.bytes", 0);
        }
        var ours = new StreamsBuilder();
        var theirs = new org.apache.kafka.streams.StreamsBuilder();
        var topology = new RandomTopology(Sources.of(ours), root, depth, mode, seed);
        var twin = new RandomTopology(Sources.of(theirs), root, depth, mode, seed);
        List<Item> input = input(twin.topics, twin.random);
        List<Item> expected;
        try (var stores = new RocksDbInMemory()) {
            var theirSettings = new HashMap<>(settings);
            theirSettings.putAll(stores.settings());
            expected = runKafka(theirs.build(), theirSettings, input, twin.outputs);
        }
        for (boolean crashes : List.of(false, true)) {
            check.verify(
                    runOurs(ours.build(), settings, mode, input, crashes, topology),
                    expected,
                    "seed %d, depth %d, %s, crashes %s: %s over %s"
                            .formatted(seed, depth, mode, crashes, topology, input));
        }
        return expected.size();
    }

    /** Returns records with few keys, some nulls, and times that mostly rise. */
    private static List<Item> input(List<String> topics, Random random) {
        var items = new ArrayList<Item>();
        long nowMs = TIME_STEP_MS * random.nextInt(20);
        for (int count = 0; count < RECORDS; count++) {
            nowMs += TIME_STEP_MS * random.nextInt(random.nextInt(12) == 0 ? 15 : 2);
            long delayMs = random.nextInt(3) == 0 ? TIME_STEP_MS * random.nextInt(12) : 0;
            long timestampMs = Math.max(0, nowMs - delayMs + (random.nextInt(4) == 0 ? random.nextInt(-1, 2) : 0));
            items.add(new Item(
                    topics.get(random.nextInt(topics.size())),
                    random.nextInt(12) == 0 ? null : KEYS.get(random.nextInt(KEYS.size())),
                    random.nextInt(7) == 0 ? null : random.nextInt(20),
                    timestampMs));
        }
        return items;
    }

    private static List<Item> runOurs(
            Topology topology,
            Map<String, Object> settings,
            Mode mode,
            List<Item> input,
            boolean crashes,
            RandomTopology built) {
        Random random = built.random;
        try (var driver = new TopologyDriver(topology, settings, 1)) {
            if (!mode.autoCommit()) {
                driver.commitWhenTold();
            }
            for (Item item : input) {
                driver.createInputTopic(item.topic(), TEXT.serializer(), NUMBER.serializer())
                        .pipeInput(item.key(), item.value(), item.timestampMs());
                if (crashes && random.nextInt(5) == 0) {
                    driver.crash();
                }
                driver.commit();
                if (crashes && random.nextInt(10) == 0) {
                    driver.rebalance();
                }
            }
            return built.outputs.stream()
                    .flatMap(
                            topic -> driver
                                    .createOutputTopic(topic, TEXT.deserializer(), NUMBER.deserializer())
                                    .readRecordsToList()
                                    .stream()
                                    .map(record -> new Item(topic, record.key(), record.value(), record.timestampMs())))
                    .toList();
        }
    }

    private static List<Item> runKafka(
            org.apache.kafka.streams.Topology topology,
            Map<String, Object> common,
            List<Item> input,
            List<String> outputs) {
        var settings = new Properties();
        settings.putAll(common);
        settings.put("metric.reporters", "");
        // By default, Kafka Streams looks for closed windows only once per second of the wall clock.
        settings.put("__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
        settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
        try (var driver = new TopologyTestDriver(topology, settings, Instant.EPOCH)) {
            for (Item item : input) {
                driver.createInputTopic(item.topic(), TEXT.serializer(), NUMBER.serializer())
                        .pipeInput(item.key(), item.value(), item.timestampMs());
            }
            return outputs.stream()
                    .flatMap(
                            topic -> driver
                                    .createOutputTopic(topic, TEXT.deserializer(), NUMBER.deserializer())
                                    .readRecordsToList()
                                    .stream()
                                    .map(record -> new Item(topic, record.key(), record.value(), record.timestamp())))
                    .toList();
        }
    }
}
