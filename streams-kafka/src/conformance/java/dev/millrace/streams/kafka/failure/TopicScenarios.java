package dev.millrace.streams.kafka.failure;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;

/** Input topics that grow, vanish, come late or match two patterns. */
final class TopicScenarios {

    private static final List<String> MISSING = List.of("MissingSourceTopicException");

    private TopicScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.onBoth("a count whose input grows ends and names its changelog", List.of(true), trial -> {
                    trial.fill(trial.in, "a=");
                    KafkaStreams streams = trial.start(trial::count);
                    trial.output(1);
                    grow(trial);
                    trial.error(streams);
                    return List.of(trial.failures.get(0).getMessage().contains(trial.id + "-counts-changelog"));
                }),
                Scenario.onBoth("a copy whose input grows reads the new partition", List.of("a=1", "b=2"), trial -> {
                    trial.fill(trial.in, "a=1");
                    trial.start(trial::copy);
                    trial.output(1);
                    grow(trial);
                    trial.cluster
                            .producer
                            .send(new ProducerRecord<>(trial.in, 1, "b", "2"))
                            .get();
                    return trial.output(2);
                }),
                Scenario.onBoth("a deleted input ends the instance", MISSING, trial -> deleteInput(trial, true)),
                Scenario.onBoth("a deleted input ends the instance with exactly-once", MISSING, trial -> {
                    trial.config.put("processing.guarantee", "exactly_once_v2");
                    return deleteInput(trial, true);
                }),
                Scenario.onMillrace("no commit waits for a deleted input", MISSING, trial -> {
                    trial.config.putAll(
                            Map.of("commit.interval.ms", 600_000, "consumer.default.api.timeout.ms", 600_000));
                    return deleteInput(trial, false);
                }),
                Scenario.onBoth(
                        "an input that is missing at the start ends the instance",
                        MISSING,
                        trial -> trial.error(trial.start(trial::count))),
                Scenario.onBoth("a handler that replaces threads waits for a missing input", List.of("a=1"), trial -> {
                    trial.config.put("consumer.session.timeout.ms", 6000); // Kafka's failed thread stays in the group.
                    trial.response = StreamThreadExceptionResponse.REPLACE_THREAD;
                    trial.start(trial::count);
                    Trial.until(() -> !trial.failures.isEmpty());
                    trial.fill(trial.in, "a=");
                    return trial.output(1);
                }),
                Scenario.onBoth("a count waits for the first topic of its pattern", List.of("a=1", "a=2"), trial -> {
                    Trial.awaitRunning(
                            trial.start(builder -> trial.count(matching(trial, builder), Materialized.as("counts"))));
                    trial.fill(trial.in + "1", "a=", "a=");
                    return trial.output(2);
                }),
                Scenario.onMillrace(
                        "a repartition waits for the first topic of its pattern", List.of("x=1", "x=2"), trial -> {
                            Trial.awaitRunning(trial.start(builder -> trial.count(
                                    matching(trial, builder).selectKey((key, word) -> word),
                                    Materialized.as("counts"))));
                            trial.fill(trial.in + "1", "a=x", "b=x");
                            return trial.output(2);
                        }),
                Scenario.onMillrace("a pattern outlives one of its topics", List.of("a=1", "b=2"), trial -> {
                    trial.fill(trial.in + "1", "a=1");
                    trial.fill(trial.in + "2");
                    KafkaStreams streams =
                            trial.start(builder -> matching(trial, builder).to(trial.out));
                    trial.awaitCommit(trial.in + "1", 1);
                    trial.deleteTopic(trial.in + "1");
                    Trial.until(() -> streams.metadataForLocalThreads().stream()
                            .flatMap(thread -> thread.activeTasks().stream())
                            .anyMatch(task -> task.topicPartitions().size() == 1));
                    trial.cluster.send(trial.in + "2", "b=2");
                    return trial.output(2);
                }),
                Scenario.onBoth(
                        "a topic that matches two patterns ends the instance", List.of("TopologyException"), trial -> {
                            trial.fill(trial.in + "12", "a=");
                            return trial.error(trial.start(builder -> twoPatterns(trial, builder)));
                        }),
                Scenario.onBoth(
                        "a later topic that matches two patterns ends the instance",
                        List.of("TopologyException"),
                        trial -> {
                            trial.fill(trial.in + "1", "a=");
                            KafkaStreams streams = trial.start(builder -> twoPatterns(trial, builder));
                            trial.output(1);
                            trial.fill(trial.in + "12");
                            return trial.error(streams);
                        }));
    }

    private static void grow(Trial trial) throws Exception {
        trial.cluster
                .admin
                .createPartitions(Map.of(trial.in, NewPartitions.increaseTo(2)))
                .all()
                .get();
    }

    private static List<String> deleteInput(Trial trial, boolean afterCommit) throws Exception {
        trial.fill(trial.in, "a=");
        KafkaStreams streams = trial.start(trial::copy);
        trial.output(1);
        if (afterCommit) {
            trial.awaitCommit(trial.in, 1);
        }
        trial.deleteTopic(trial.in);
        return trial.error(streams);
    }

    private static KStream<String, String> matching(Trial trial, StreamsBuilder builder) {
        return builder.stream(Pattern.compile(trial.in + ".*"));
    }

    private static void twoPatterns(Trial trial, StreamsBuilder builder) {
        builder.stream(Pattern.compile(trial.in + "1.*")).to(trial.out);
        builder.stream(Pattern.compile(trial.in + ".*2")).to(trial.out);
    }
}
