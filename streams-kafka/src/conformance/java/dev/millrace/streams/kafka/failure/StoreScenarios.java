package dev.millrace.streams.kafka.failure;

import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.state.KeyValueStore;

/** Stores without a changelog, global stores, restoration and the state directory. */
final class StoreScenarios {

    private StoreScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.onBoth(
                        "a store without a changelog survives a restart",
                        List.of("a=1", "a=2"),
                        StoreScenarios::countTwice),
                Scenario.onBoth(
                        "a store without a changelog survives a restart with exactly-once",
                        List.of("a=1", "a=2"),
                        trial -> {
                            trial.config.put("processing.guarantee", "exactly_once_v2");
                            return countTwice(trial);
                        }),
                Scenario.onBoth("the start throws if a global store can't be loaded", List.of(true), trial -> {
                    KafkaStreams streams = trial.create(builder -> builder.globalTable(trial.in));
                    return List.of(catchThrowable(streams::start) instanceof StreamsException);
                }),
                Scenario.onBoth(
                        "the restore listener hears of a global store",
                        List.of("start names 0 2", "end names 2"),
                        trial -> {
                            trial.fill(trial.in, "a=1", "b=2");
                            KafkaStreams streams =
                                    trial.create(builder -> builder.globalTable(trial.in, Materialized.as("names")));
                            List<String> heard = listen(streams, () -> "");
                            streams.start();
                            return heard;
                        }),
                Scenario.onBoth(
                        "the lag is known at the end of a restoration",
                        List.of("start counts 0 2", "end counts 2, lag 0"),
                        trial -> restore(
                                trial,
                                streams -> ", lag "
                                        + streams.allLocalStorePartitionLags()
                                                .get("counts")
                                                .get(0)
                                                .offsetLag())),
                Scenario.onMillrace(
                        "a restoring task is listed",
                        List.of("start counts 0 2", "end counts 2, task 0_0"),
                        trial -> restore(
                                trial,
                                streams -> ", task "
                                        + LifecycleScenarios.tasks(streams)
                                                .get(0)
                                                .taskId())),
                Scenario.onBoth("a job without stores needs no state directory", List.of("a=1"), trial -> {
                    Files.createFile(trial.stateDir);
                    trial.fill(trial.in, "a=1");
                    trial.start(trial::copy);
                    return trial.output(1);
                }),
                Scenario.onBoth(
                        "a job with stores refuses to start without its state directory", List.of(true), trial -> {
                            Files.createFile(trial.stateDir);
                            return List.of(catchThrowable(() -> trial.start(trial::count)) instanceof StreamsException);
                        }));
    }

    private static List<String> countTwice(Trial trial) throws Exception {
        trial.fill(trial.in);
        for (int round = 1; round <= 2; round++) {
            trial.cluster.send(trial.in, "a=");
            KafkaStreams streams = trial.start(builder -> trial.count(
                    builder.stream(trial.in),
                    Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("counts")
                            .withLoggingDisabled()));
            trial.output(round);
            Trial.stop(streams);
        }
        return trial.output(2);
    }

    /** Restores a count of two records, and returns the calls of the listener. */
    private static List<String> restore(Trial trial, Function<KafkaStreams, String> atEnd) throws Exception {
        trial.fill(trial.in, "a=", "b=");
        KafkaStreams first = trial.start(trial::count);
        trial.awaitCommit(trial.in, 2);
        Trial.stop(first);
        trial.config.put("state.dir", trial.stateDir + "-second");
        KafkaStreams second = trial.create(trial::count);
        List<String> heard = listen(second, () -> atEnd.apply(second));
        second.start();
        Trial.until(() -> heard.size() == 2 || !trial.failures.isEmpty());
        return heard;
    }

    private static List<String> listen(KafkaStreams streams, Supplier<String> atEnd) {
        var heard = new CopyOnWriteArrayList<String>();
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long startOffset, long endOffset) {
                heard.add("start " + store + " " + startOffset + " " + endOffset);
            }

            @Override
            public void onBatchRestored(TopicPartition changelog, String store, long lastOffset, long count) {}

            @Override
            public void onRestoreEnd(TopicPartition changelog, String store, long total) {
                heard.add("end " + store + " " + total + atEnd.get());
            }
        });
        return heard;
    }
}
