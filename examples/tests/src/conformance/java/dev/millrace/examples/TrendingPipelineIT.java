package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.cli.run.PipelineRun;
import dev.millrace.cli.run.RunOptions;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.examples.trending.StraightComputation;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.server.UserError;
import dev.millrace.testing.Sample;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the unchanged pipeline file over whole files, and compares the result with the direct computation. */
@ExtendWith(Installation.class)
class TrendingPipelineIT {

    private static final Path EXAMPLE = Checkout.ROOT.resolve("examples/twitter-trending");
    private static final Path SHARED_DATA = EXAMPLE.resolve(System.getProperty("tweets", "../../../shared/data"))
            .normalize();

    @TempDir
    Path folder;

    private Broker broker;

    @BeforeEach
    void start() {
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "log.dirs",
                folder.resolve("log").toString(),
                "group.initial.rebalance.delay.ms",
                "0",
                "offsets.topic.num.partitions",
                "3",
                "transaction.state.log.num.partitions",
                "3")));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private RunReport run(Map<String, String> settings) throws InterruptedException {
        return new PipelineRun(
                        new RunOptions(
                                EXAMPLE,
                                settings,
                                BrokerAccess.of(broker.bootstrapServers()),
                                true,
                                folder.resolve("data"),
                                false,
                                List.of(),
                                Set.of()),
                        new PrintWriter(Writer.nullWriter()),
                        false)
                .run();
    }

    @Test
    void counts_the_sample_exactly_and_sets_aside_what_is_malformed_once() throws Exception {
        RunReport report = run(Map.of());

        var expected = StraightComputation.of(EXAMPLE.resolve("sample/tweets.csv"), "sample");
        PipelineOutcome.assertEquals(expected, broker.bootstrapServers(), folder.resolve("data"));
        assertThat(report.through()).isTrue();
        assertThat(report.failed()).isFalse();
        assertThat(report.setAside()).containsEntry("tweets-malformed", (long) expected.malformed());
        assertThat(report.reasons()).isNotEmpty();

        RunReport again = run(Map.of());

        assertThat(again.sources()).containsEntry("tweets", 0L);
        PipelineOutcome.assertEquals(expected, broker.bootstrapServers(), folder.resolve("data"));
    }

    @Test
    void keeps_the_names_that_offsets_belong_to_and_sets_bad_tweets_aside() {
        var reader = new DeclarationReader(
                List.of(Checkout.ROOT.resolve("config/layouts")),
                Map.of("elasticsearch", "http://127.0.0.1:1"),
                Map.of("data.dir", folder.toString()));

        Plan plan = Planner.plan(reader.read(EXAMPLE.resolve("pipeline.yaml")), LocalPlugins.ends(List.of()));

        assertThat(plan.configs())
                .containsOnlyKeys(
                        "tweets", "trending-table", "trending-index", "tweets-index", "twitter-trending-trending");
        assertThat(plan.jobs().get("trending").config().config())
                .containsEntry(
                        "deserialization.exception.handler",
                        "org.apache.kafka.streams.errors.LogAndContinueExceptionHandler")
                .containsEntry("errors.dead.letter.queue.topic.name", "tweets-malformed");
    }

    @ParameterizedTest
    @CsvSource({
        "crisislex/2013_Boston_Bombings-ontopic_offtopic.csv, crisislex",
        "crisislex/2013_Oklahoma_Tornado-ontopic_offtopic.csv, crisislex",
        "fivethirtyeight/mayweather-mcgregor-tweets.csv, mayweather",
        "fivethirtyeight/twitter-ratio-BarackObama.csv, twitter-ratio",
        "fivethirtyeight/twitter-ratio-realDonaldTrump.csv, twitter-ratio"
    })
    @Tag("long")
    void counts_real_tweets_exactly(String file, String layout) throws Exception {
        assumeTrue(layout.equals("mayweather") || Sample.isWhole(), "runs in the profile all");
        Path input = SHARED_DATA.resolve(file);
        assumeTrue(Files.exists(input), () -> "not here: " + input);

        run(Map.of("input", input.toString(), "layout", layout));

        PipelineOutcome.assertEquals(
                StraightComputation.of(input, layout), broker.bootstrapServers(), folder.resolve("data"));
    }

    @Test
    @Tag("long")
    void stops_at_the_first_malformed_row_when_told_to() {
        assertThatThrownBy(() -> run(Map.of("malformed", "fail")))
                .isInstanceOf(PipelineException.class)
                .hasMessageContaining("tweets.csv");
    }

    @Test
    @Tag("long")
    void names_what_is_wrong_before_it_creates_anything() {
        Map<Map<String, String>, String> mistakes =
                new TreeMap<>((a, b) -> a.toString().compareTo(b.toString()));
        mistakes.put(Map.of("input", "nowhere.csv"), "nowhere.csv");
        mistakes.put(Map.of("layout", "crisislx"), "crisislex");
        mistakes.put(Map.of("guarantee", "at_most_once"), "at_most_once");
        mistakes.put(Map.of("inputt", "x"), "inputt");
        mistakes.forEach((settings, named) -> assertThatThrownBy(() -> run(settings))
                .isInstanceOfAny(UserError.class, PipelineException.class, RequestRefusedException.class)
                .hasMessageContaining(named));
        assertThat(folder.resolve("data")).doesNotExist();
    }
}
