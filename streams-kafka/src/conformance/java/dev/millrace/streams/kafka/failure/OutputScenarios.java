package dev.millrace.streams.kafka.failure;

import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;

/** Refused records, the output of a failing thread, and the producer's settings. */
final class OutputScenarios {

    private OutputScenarios() {}

    /** Notes each refusal in the list of its setting {@code refusals}, and resumes unless the record's value is "fail". */
    public static final class NotingHandler implements ProductionExceptionHandler {
        private List<String> refusals;

        @Override
        public ProductionExceptionHandler.Response handleError(
                ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception failure) {
            refusals.add(failure.getClass().getSimpleName());
            return new String(record.value(), StandardCharsets.UTF_8).equals("fail")
                    ? ProductionExceptionHandler.Response.fail()
                    : ProductionExceptionHandler.Response.resume();
        }

        @Override
        @SuppressWarnings("unchecked")
        public void configure(Map<String, ?> settings) {
            refusals = (List<String>) settings.get("refusals");
        }
    }

    static List<Scenario> all() {
        return List.of(
                Scenario.onBoth(
                        "a handler leaves out a record for a missing topic",
                        List.of(List.of("a=", "b="), List.of("TimeoutException")),
                        trial -> {
                            List<String> refusals = noteRefusals(trial);
                            trial.fill(trial.in, "a=", "bad=", "b=");
                            routeBadToMissingTopic(trial);
                            trial.awaitCommit(trial.in, 3);
                            return List.of(trial.output(2), refusals);
                        }),
                Scenario.onBoth(
                        "a handler ends the instance for a missing topic",
                        List.of("StreamsException", "TimeoutException"),
                        trial -> {
                            noteRefusals(trial);
                            trial.fill(trial.in, "bad=fail");
                            return trial.error(routeBadToMissingTopic(trial)).subList(0, 2);
                        }),
                Scenario.onBoth(
                        "a handler leaves out a record without a key for a compacted topic",
                        List.of(List.of("a=", "b="), List.of("InvalidRecordException")),
                        trial -> {
                            List<String> refusals = noteRefusals(trial);
                            dropKeyOfBad(trial);
                            trial.sendOneByOne("a=", "bad=", "b=");
                            return List.of(trial.cluster.read(trial.id + "-compacted", 2), refusals);
                        }),
                Scenario.onBoth(
                        "a refused record amid its batch ends the instance",
                        List.of("StreamsException"),
                        trial -> trial.error(dropKeyOfBad(trial, "a=", "bad=", "b="))
                                .subList(0, 1)),
                Scenario.onBoth(
                        "a refused record amid its batch ends the instance with exactly-once",
                        List.of("StreamsException"),
                        trial -> {
                            trial.config.put("processing.guarantee", "exactly_once_v2");
                            return trial.error(dropKeyOfBad(trial, "a=", "bad=", "b="))
                                    .subList(0, 1);
                        }),
                Scenario.onBoth("a failing thread delivers its dead letter", List.of("bad=1"), trial -> {
                    trial.config.put("errors.dead.letter.queue.topic.name", trial.out);
                    trial.config.putAll(Map.of("producer.linger.ms", 600_000, "producer.delivery.timeout.ms", 900_000));
                    trial.fill(trial.in, "bad=1");
                    trial.error(failAtBad(trial));
                    return trial.output(1);
                }),
                Scenario.onBoth("a failing thread aborts its transaction", List.of("other="), trial -> {
                    trial.config.putAll(Map.of(
                            "processing.guarantee", "exactly_once_v2",
                            "commit.interval.ms", 600_000,
                            "producer.transaction.timeout.ms", 700_000));
                    trial.fill(trial.in);
                    KafkaStreams streams = failAtBad(trial);
                    // Kafka Streams commits once in its first round.
                    Trial.awaitRunning(streams);
                    trial.cluster.send(trial.in, "a=");
                    var output = new TopicPartition(trial.out, 0);
                    Trial.until(() -> trial.cluster
                                    .admin
                                    .listOffsets(Map.of(output, OffsetSpec.latest()))
                                    .partitionResult(output)
                                    .get()
                                    .offset()
                            > 0);
                    trial.cluster.send(trial.in, "bad=");
                    trial.error(streams);
                    trial.cluster.send(trial.out, "other=");
                    return trial.output(1);
                }),
                Scenario.onBoth(
                        "the constructor refuses a wrong setting of a client",
                        List.of(true, true),
                        trial -> List.of(
                                isRefused(trial, "producer.", "compression.type"),
                                isRefused(trial, "consumer.", "auto.offset.reset"))),
                Scenario.onMillrace(
                        "settings of the producer that contradict each other end the instance",
                        List.of(true),
                        trial -> {
                            trial.config.putAll(Map.of("enable.idempotence", true, "retries", 0));
                            trial.fill(trial.in);
                            trial.error(trial.start(trial::copy));
                            return List.of(trial.failures.get(0).getMessage().contains("retries"));
                        }),
                Scenario.onBoth("a producer runs without idempotence and retries", List.of("a=1"), trial -> {
                    trial.config.putAll(Map.of("enable.idempotence", false, "retries", 0));
                    trial.fill(trial.in, "a=");
                    trial.start(trial::count);
                    return trial.output(1);
                }));
    }

    private static List<String> noteRefusals(Trial trial) {
        var refusals = new CopyOnWriteArrayList<String>();
        trial.config.putAll(Map.of("production.exception.handler", NotingHandler.class, "refusals", refusals));
        return refusals;
    }

    private static KafkaStreams routeBadToMissingTopic(Trial trial) {
        // The lookup of the existing topic has this limit too.
        trial.config.put("producer.max.block.ms", 10_000);
        return trial.start(builder -> builder.stream(trial.in)
                .to((key, value, context) -> key.equals("bad") ? trial.id + "-missing" : trial.out));
    }

    private static KafkaStreams dropKeyOfBad(Trial trial, String... input) throws Exception {
        trial.createTopic(trial.id + "-compacted", 1, Map.of("cleanup.policy", "compact"));
        trial.fill(trial.in, input);
        return trial.start(builder -> builder.stream(trial.in)
                .selectKey((key, value) -> key.equals("bad") ? null : key)
                .to(trial.id + "-compacted"));
    }

    private static KafkaStreams failAtBad(Trial trial) {
        return trial.start(builder -> builder.stream(trial.in)
                .peek((key, value) -> {
                    if (key.equals("bad")) {
                        throw new ArithmeticException();
                    }
                })
                .to(trial.out));
    }

    private static boolean isRefused(Trial trial, String prefix, String setting) {
        trial.config.put(prefix + setting, "gzipp");
        Throwable thrown = catchThrowable(() -> trial.create(trial::copy));
        trial.config.remove(prefix + setting);
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause ->
                        cause instanceof ConfigException && cause.getMessage().contains(setting));
    }
}
