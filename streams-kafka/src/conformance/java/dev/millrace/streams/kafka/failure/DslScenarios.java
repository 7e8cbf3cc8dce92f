package dev.millrace.streams.kafka.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.ApplicationState;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.Materialized;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The same faults in jobs of the engine's own DSL. */
final class DslScenarios {

    private DslScenarios() {}

    static List<Scenario> all() {
        return List.of(
                Scenario.onMillrace(
                        "the DSL waits for an input that comes late or is created again",
                        List.of("a=1", "a=2"),
                        trial -> {
                            try (StreamsApplication application =
                                    start(trial, builder -> count(trial, builder, Materialized.as("counts")))) {
                                Trial.until(() -> application.state() == ApplicationState.REBALANCING);
                                trial.fill(trial.in, "a=");
                                trial.awaitCommit(trial.in, 1);
                                trial.deleteTopic(trial.in);
                                Trial.until(() -> application.metrics().tasksAssigned() == 0
                                        && application.state() == ApplicationState.REBALANCING);
                                trial.fill(trial.in, "a=");
                                return trial.output(2);
                            }
                        }),
                Scenario.onMillrace("the DSL gives up on a missing input", List.of("MissingTopicException"), trial -> {
                    trial.config.put("task.timeout.ms", 0);
                    return failure(
                            start(trial, builder -> builder.stream(trial.in).to(trial.out)));
                }),
                Scenario.onMillrace("the DSL keeps a store without a changelog", List.of("a=1", "a=2"), trial -> {
                    trial.fill(trial.in);
                    for (int round = 1; round <= 2; round++) {
                        trial.cluster.send(trial.in, "a=");
                        try (StreamsApplication application = start(
                                trial,
                                builder -> count(
                                        trial,
                                        builder,
                                        Materialized.<String, Long>as("counts").withLoggingDisabled()))) {
                            Trial.until(application::drained);
                        }
                    }
                    return trial.output(2);
                }),
                Scenario.onMillrace("the DSL sets the input of a refused record aside", List.of("bad=2"), trial -> {
                    trial.config.putAll(Map.of(
                            "production.exception.handler",
                            "log-and-continue",
                            "errors.dead.letter.queue.topic.name",
                            trial.out));
                    try (StreamsApplication application = dropKeyOfBad(trial)) {
                        trial.sendOneByOne("a=1", "bad=2", "b=3");
                        assertThat(application.metrics().failed()).isEqualTo(1);
                    }
                    assertThat(trial.cluster.read(trial.id + "-compacted", 2)).containsExactly("a=1", "b=3");
                    return trial.output(1);
                }),
                Scenario.onMillrace(
                        "the DSL ends at a refused record",
                        List.of("RecordFailedException"),
                        trial -> failure(dropKeyOfBad(trial, "a=1", "bad=2", "b=3"))));
    }

    private static StreamsApplication start(Trial trial, Consumer<StreamsBuilder> operators) {
        var builder = new StreamsBuilder();
        operators.accept(builder);
        var application = new StreamsApplication(builder.build(), trial.config);
        application.start();
        return application;
    }

    private static void count(Trial trial, StreamsBuilder builder, Materialized<String, Long> store) {
        builder.<String, String>stream(trial.in)
                .groupByKey()
                .count(store)
                .toStream()
                .mapValues(count -> count.toString())
                .to(trial.out);
    }

    private static StreamsApplication dropKeyOfBad(Trial trial, String... input) throws Exception {
        trial.createTopic(trial.id + "-compacted", 1, Map.of("cleanup.policy", "compact"));
        trial.fill(trial.in, input);
        return start(
                trial,
                builder -> builder.<String, String>stream(trial.in)
                        .selectKey((key, value) -> key.equals("bad") ? null : key)
                        .to(trial.id + "-compacted"));
    }

    private static List<String> failure(StreamsApplication started) {
        try (started) {
            Trial.until(() -> started.state() == ApplicationState.ERROR);
            return List.of(started.failure().getClass().getSimpleName());
        }
    }
}
