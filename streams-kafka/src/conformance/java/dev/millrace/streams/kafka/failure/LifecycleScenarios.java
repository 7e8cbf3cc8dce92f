package dev.millrace.streams.kafka.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;
import org.apache.kafka.streams.TaskMetadata;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.StateQueryRequest;

/** Listeners, threads and their descriptions. */
final class LifecycleScenarios {

    private LifecycleScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.onBoth(
                        "a listener can wait for a shutdown hook on ERROR, as System.exit does",
                        List.of(State.ERROR),
                        trial -> {
                            trial.fill(trial.in, "a=");
                            KafkaStreams streams = trial.create(
                                    builder -> builder.stream(trial.in).foreach((key, value) -> {
                                        throw new ArithmeticException();
                                    }));
                            var afterHook = new CompletableFuture<State>();
                            streams.setStateListener((next, before) -> {
                                if (next == State.ERROR) {
                                    CompletableFuture.runAsync(streams::close, hook -> new Thread(hook).start())
                                            .join();
                                    afterHook.complete(streams.state());
                                }
                            });
                            streams.start();
                            Trial.until(afterHook::isDone);
                            return List.of(afterHook.get());
                        }),
                Scenario.onBoth(
                        "an instance whose task can't start is never RUNNING",
                        List.of(State.REBALANCING, State.PENDING_ERROR, State.ERROR),
                        trial -> {
                            trial.config.remove("default.key.serde");
                            trial.fill(trial.in);
                            KafkaStreams streams = trial.create(trial::copy);
                            var states = new CopyOnWriteArrayList<State>();
                            streams.setStateListener((next, before) -> states.add(next));
                            streams.start();
                            Trial.until(() -> states.contains(State.ERROR));
                            return states;
                        }),
                Scenario.onBoth(
                        "the listener hears of a rebalance that takes a task away",
                        List.of(State.REBALANCING, State.RUNNING),
                        trial -> {
                            trial.createTopic(trial.in, 2);
                            KafkaStreams first = trial.create(trial::copy);
                            var states = new CopyOnWriteArrayList<State>();
                            first.setStateListener((next, before) -> states.add(next));
                            first.start();
                            Trial.until(() -> states.contains(State.RUNNING)
                                    && tasks(first).size() == 2);
                            int heard = states.size();
                            trial.start(trial::copy);
                            Trial.until(() -> tasks(first).size() == 1 && states.size() >= heard + 2);
                            return List.copyOf(states).subList(heard, heard + 2);
                        }),
                Scenario.onBoth("a removed static member hands its task over at once", List.of("0=", "1="), trial -> {
                    trial.config.putAll(Map.of(
                            "group.instance.id",
                            "one",
                            "num.stream.threads",
                            2,
                            "consumer.session.timeout.ms",
                            600_000));
                    trial.createTopic(trial.in, 2);
                    KafkaStreams streams = trial.start(trial::copy);
                    Trial.until(() -> streams.metadataForLocalThreads().stream()
                                    .filter(thread -> thread.activeTasks().size() == 1)
                                    .count()
                            == 2);
                    assertThat(streams.removeStreamThread()).isPresent();
                    for (int partition = 0; partition < 2; partition++) {
                        trial.cluster
                                .producer
                                .send(new ProducerRecord<>(trial.in, partition, "" + partition, ""))
                                .get();
                    }
                    return trial.output(2).stream().sorted().toList();
                }),
                Scenario.onBoth(
                        "an added thread is listed at once",
                        List.of("client-StreamThread-1", "client-StreamThread-2"),
                        trial -> {
                            trial.config.put("client.id", trial.id + "client");
                            trial.fill(trial.in);
                            KafkaStreams streams = trial.start(trial::copy);
                            Trial.awaitRunning(streams);
                            assertThat(streams.addStreamThread()).contains(trial.id + "client-StreamThread-2");
                            return streams.metadataForLocalThreads().stream()
                                    .map(thread -> thread.threadName().replace(trial.id, ""))
                                    .sorted()
                                    .toList();
                        }),
                Scenario.onBoth("a task's description follows its offsets", List.of(-1L, 2L, 3L), trial -> {
                    trial.fill(trial.in);
                    KafkaStreams streams = trial.start(trial::copy);
                    Trial.until(() ->
                            streams.state() == State.RUNNING && tasks(streams).size() == 1);
                    TaskMetadata task = tasks(streams).get(0);
                    var input = new TopicPartition(trial.in, 0);
                    long endBefore = task.endOffsets().get(input);
                    trial.cluster.send(trial.in, "a=", "b=", "c=");
                    Trial.until(() -> task.committedOffsets().get(input) >= 3);
                    return List.of(
                            endBefore,
                            task.endOffsets().get(input),
                            task.committedOffsets().get(input));
                }),
                Scenario.onBoth(
                        "a query before the start tells an unknown store from a known one",
                        List.of("UnknownStateStoreException", "StreamsNotStartedException"),
                        trial -> {
                            KafkaStreams streams = trial.create(trial::count);
                            return Stream.of("other", "counts")
                                    .map(store ->
                                            StateQueryRequest.inStore(store).withQuery(KeyQuery.withKey("a")))
                                    .map(request -> catchThrowable(() -> streams.query(request))
                                            .getClass()
                                            .getSimpleName())
                                    .toList();
                        }),
                Scenario.onBoth(
                        "a fatal error is logged with its stack",
                        List.of("ArithmeticException"),
                        LifecycleScenarios::logFailure));
    }

    static List<TaskMetadata> tasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .toList();
    }

    private static List<String> logFailure(Trial trial) throws Exception {
        var logged = new CopyOnWriteArrayList<String>();
        var handler = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord line) {
                Stream.iterate(line.getThrown(), Objects::nonNull, Throwable::getCause)
                        .filter(cause -> line.getLevel().equals(Level.SEVERE) && trial.id.equals(cause.getMessage()))
                        .forEach(cause -> logged.add(cause.getClass().getSimpleName()));
            }
        };
        Logger.getLogger("").addHandler(handler);
        try {
            trial.fill(trial.in, "a=");
            TimestampExtractor failing = (record, partitionTimeMs) -> {
                throw new ArithmeticException(trial.id);
            };
            trial.error(trial.start(
                    builder -> builder.stream(trial.in, Consumed.with(failing)).to(trial.out)));
            return logged.stream().distinct().toList();
        } finally {
            Logger.getLogger("").removeHandler(handler);
        }
    }
}
