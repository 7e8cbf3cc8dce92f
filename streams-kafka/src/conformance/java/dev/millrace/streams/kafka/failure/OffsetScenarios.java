package dev.millrace.streams.kafka.failure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Repartitioned;

/** Reset policies, for offsets that are missing or whose records are deleted. */
final class OffsetScenarios {

    private static final List<String> REST = List.of("5=", "6=", "7=", "8=", "9=");
    private static final List<String> OUT_OF_RANGE = List.of("StreamsException", "OffsetOutOfRangeException");

    private OffsetScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.onBoth("a source's earliest beats the general latest for a deleted offset", REST, trial -> {
                    expire(trial, trial.in);
                    start(trial, "latest", AutoOffsetReset.earliest());
                    return trial.output(5);
                }),
                Scenario.onBoth("a pattern's earliest beats the general none for a deleted offset", REST, trial -> {
                    expire(trial, trial.in);
                    trial.config.put("auto.offset.reset", "none");
                    trial.start(builder -> builder.stream(
                                    Pattern.compile(trial.in + ".*"), Consumed.with(AutoOffsetReset.earliest()))
                            .to(trial.out));
                    return trial.output(5);
                }),
                Scenario.onBoth(
                        "a source's latest beats the general earliest for a deleted offset", List.of("new="), trial -> {
                            expire(trial, trial.in);
                            start(trial, "earliest", AutoOffsetReset.latest());
                            Trial.until(() -> {
                                trial.cluster.send(trial.in, "new=");
                                return !trial.output(0).isEmpty();
                            });
                            return trial.output(1).subList(0, 1);
                        }),
                Scenario.onBoth("a source's none ends the instance at a deleted offset", OUT_OF_RANGE, trial -> {
                    expire(trial, trial.in);
                    return trial.error(start(trial, "earliest", AutoOffsetReset.none()));
                }),
                Scenario.onBoth("the general none ends the instance at a deleted offset", OUT_OF_RANGE, trial -> {
                    expire(trial, trial.in);
                    trial.config.put("auto.offset.reset", "none");
                    return trial.error(trial.start(trial::copy));
                }),
                Scenario.onBoth(
                        "none ends the instance without an offset",
                        List.of("StreamsException", "NoOffsetForPartitionException"),
                        trial -> {
                            trial.fill(trial.in, "a=");
                            return trial.error(start(trial, "earliest", AutoOffsetReset.none()));
                        }),
                Scenario.onMillrace(
                        "a repartition topic is read from its start despite the general latest", REST, trial -> {
                            trial.fill(trial.in);
                            expire(trial, trial.id + "-words-repartition");
                            trial.config.put("auto.offset.reset", "latest");
                            trial.start(builder -> builder.stream(trial.in)
                                    .repartition(Repartitioned.as("words"))
                                    .to(trial.out));
                            return trial.output(5);
                        }),
                Scenario.onBoth("by_duration counts back from the given clock", List.of("90=", "0="), trial -> {
                    trial.fill(trial.in);
                    for (int minutesAgo : List.of(180, 90, 0)) {
                        long timestampMs = System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(minutesAgo);
                        trial.cluster
                                .producer
                                .send(new ProducerRecord<>(trial.in, 0, timestampMs, "" + minutesAgo, ""))
                                .get();
                    }
                    trial.time = new AnHourAgo();
                    start(trial, "earliest", AutoOffsetReset.byDuration(Duration.ofHours(1)));
                    return trial.output(2);
                }));
    }

    /** Writes the offsets 0 to 9, commits 2, and deletes the records before 5. */
    private static void expire(Trial trial, String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        trial.fill(
                topic, IntStream.range(0, 10).mapToObj(offset -> offset + "=").toArray(String[]::new));
        trial.cluster
                .admin
                .alterConsumerGroupOffsets(trial.id, Map.of(partition, new OffsetAndMetadata(2)))
                .all()
                .get();
        trial.cluster
                .admin
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(5)))
                .all()
                .get();
    }

    private static KafkaStreams start(Trial trial, String general, AutoOffsetReset own) {
        trial.config.put("auto.offset.reset", general);
        return trial.start(
                builder -> builder.stream(trial.in, Consumed.with(own)).to(trial.out));
    }

    private static final class AnHourAgo implements Time {
        private static final long HOUR_MS = 3_600_000;

        @Override
        public long milliseconds() {
            return SYSTEM.milliseconds() - HOUR_MS;
        }

        @Override
        public long nanoseconds() {
            return SYSTEM.nanoseconds();
        }

        @Override
        public void sleep(long ms) {
            SYSTEM.sleep(ms);
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs)
                throws InterruptedException {
            SYSTEM.waitObject(monitor, condition, deadlineMs + HOUR_MS);
        }
    }
}
