package dev.millrace.streams.kafka.differential;

import dev.millrace.streams.kafka.test.MillraceTestDriver;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.serialization.BytesDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.test.TestRecord;

/** Runs a scenario on either driver and returns the comparable part of each topic. */
final class Runs {

    private static final Serializer<String> TEXT = new StringSerializer();
    private static final Deserializer<Bytes> BYTES = new BytesDeserializer();
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private Runs() {}

    static Map<String, List<String>> onKafka(Scenario scenario) {
        var plan = new RandomTopology(scenario);
        try (var driver = new TopologyTestDriver(plan.topology, scenario.config, Instant.EPOCH)) {
            for (Scenario.Input input : scenario.input(plan.inputTopics())) {
                driver.createInputTopic(input.topic(), TEXT, TEXT).pipeInput(input.record());
                if (plan.operators.contains(Operator.PROCESS)) {
                    driver.advanceWallClockTime(PAUSE);
                }
            }
            return comparable(
                    plan,
                    driver.producedTopicNames(),
                    topic -> driver.createOutputTopic(topic, BYTES, BYTES).readRecordsToList());
        }
    }

    static Map<String, List<String>> onMillrace(Scenario scenario) {
        var plan = new RandomTopology(scenario);
        SplittableRandom random = scenario.random("crashes");
        try (var driver = plan.anyOrder()
                ? MillraceTestDriver.partitioned(plan.topology, scenario.config, random.nextInt(1, 4))
                : new MillraceTestDriver(plan.topology, scenario.config, Instant.EPOCH)) {
            driver.setAutoCommit(!plan.anyOrder());
            for (Scenario.Input input : scenario.input(plan.inputTopics())) {
                driver.createInputTopic(input.topic(), TEXT, TEXT).pipeInput(input.record());
                if (plan.operators.contains(Operator.PROCESS)) {
                    driver.advanceWallClockTime(PAUSE);
                }
                if (scenario.schedule != Schedule.STEADY) {
                    switch (random.nextInt(60)) {
                        case 0, 1 -> driver.crash();
                        case 2 -> driver.rebalance();
                        case 3, 4, 5, 6, 7 -> driver.commit();
                        default -> {}
                    }
                }
            }
            if (plan.anyOrder()) {
                driver.commit();
            }
            return comparable(
                    plan,
                    driver.producedTopicNames(),
                    topic -> driver.createOutputTopic(topic, BYTES, BYTES).readRecordsToList());
        }
    }

    /** Runs on our driver with one task, whose caches combine the updates of some twenty records. */
    static Map<String, List<String>> withRareCommits(Scenario scenario) {
        var plan = new RandomTopology(scenario);
        SplittableRandom random = scenario.random("commits");
        try (var driver = new MillraceTestDriver(plan.topology, scenario.config, Instant.EPOCH)) {
            driver.setAutoCommit(false);
            for (Scenario.Input input : scenario.input(plan.inputTopics())) {
                driver.createInputTopic(input.topic(), TEXT, TEXT).pipeInput(input.record());
                if (random.nextInt(20) == 0) {
                    driver.commit();
                }
            }
            driver.commit();
            return comparable(
                    plan,
                    driver.producedTopicNames(),
                    topic -> driver.createOutputTopic(topic, BYTES, BYTES).readRecordsToList());
        }
    }

    private static Map<String, List<String>> comparable(
            RandomTopology plan, Set<String> topics, Function<String, List<TestRecord<Bytes, Bytes>>> reader) {
        var result = new TreeMap<String, List<String>>();
        for (String topic : topics) {
            List<TestRecord<Bytes, Bytes>> records = reader.apply(topic);
            if (topic.endsWith("-changelog")) {
                // The keys of join stores hold a counter that starts again with the task.
                result.put(topic, plan.schedule == Schedule.STEADY ? compacted(records) : List.of());
            } else if (!plan.anyOrder()) {
                result.put(
                        topic,
                        records.stream()
                                .map(record -> line(record) + " "
                                        + Arrays.toString(record.headers().toArray()))
                                .toList());
            } else if (topic.startsWith("out-table")) {
                result.put(topic, compacted(records));
            } else if (topic.startsWith("out-")) {
                result.put(topic, records.stream().map(Runs::line).sorted().toList());
            }
        }
        result.values().removeIf(List::isEmpty);
        return result;
    }

    private static String line(TestRecord<Bytes, Bytes> record) {
        return record.key() + "=" + record.value() + " at " + record.timestamp();
    }

    private static List<String> compacted(List<TestRecord<Bytes, Bytes>> records) {
        var table = new TreeMap<Bytes, Bytes>();
        records.forEach(record -> table.compute(record.key(), (key, before) -> record.value()));
        return table.entrySet().stream().map(Object::toString).toList();
    }
}
