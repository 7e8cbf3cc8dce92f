package dev.millrace.streams.kafka.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.kafka.EmbeddedCluster;
import dev.millrace.streams.kafka.test.QuietKafkaLog;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs each scenario on Kafka Streams and on the engine, against one broker. The scenarios mostly wait, so several run at once. */
@Tag("long")
@ExtendWith(QuietKafkaLog.class)
class FailureScenariosTest {

    private static final int TRIALS_AT_ONCE = 6;

    private static EmbeddedCluster cluster;
    private static ExecutorService pool;

    @TempDir
    static Path folder;

    @BeforeAll
    static void startBroker() {
        cluster = new EmbeddedCluster(folder.resolve("broker"), false);
        pool = Executors.newFixedThreadPool(TRIALS_AT_ONCE);
    }

    @AfterAll
    static void stopBroker() {
        pool.shutdownNow();
        cluster.close();
    }

    @TestFactory
    List<DynamicTest> have_the_expected_outcome_on_each_runtime() {
        String only = System.getProperty("scenarios", "");
        return Stream.of(
                        TopicScenarios.all(),
                        OffsetScenarios.all(),
                        OutputScenarios.all(),
                        LifecycleScenarios.all(),
                        StoreScenarios.all(),
                        DslScenarios.all())
                .flatMap(List::stream)
                .filter(scenario ->
                        Pattern.compile(only).matcher(scenario.name()).find())
                .flatMap(scenario -> scenario.runtimes().stream().map(runtime -> begin(scenario, runtime)))
                .toList();
    }

    private static DynamicTest begin(Scenario scenario, Trial.Runtime runtime) {
        String name = scenario.name() + ", on " + runtime;
        Future<List<?>> outcome = pool.submit(() -> {
            try (var trial = new Trial(runtime, cluster, folder)) {
                return scenario.course().run(trial);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(name, e);
            }
        });
        return DynamicTest.dynamicTest(
                name, () -> assertThat((Object) outcome.get()).as(name).isEqualTo(scenario.expected()));
    }
}
