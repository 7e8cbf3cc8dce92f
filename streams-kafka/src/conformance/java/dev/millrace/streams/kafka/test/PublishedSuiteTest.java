package dev.millrace.streams.kafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.apache.kafka.streams.KeyValueTimestamp;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs the driver tests of Kafka Streams' published test jar on {@link MillraceTestDriver}.
 *
 * <p>{@code -Dpublished=all} runs all classes, {@code -Dpublished=REGEX} those whose simple name matches.
 * {@code -Dpublished.onKafka=true} leaves Kafka's driver in place, for comparison.
 */
@ExtendWith(QuietKafkaLog.class)
@Tag("long")
class PublishedSuiteTest {

    private static final String QUICK =
            "(ProcessorTopology|ProcessorNode|GlobalKTableJoins|KTableFilter|KTableAggregate|KStreamRepartition|KStreamSplit)Test";
    private static final boolean ON_KAFKA = Boolean.getBoolean("published.onKafka");

    /** The tests that fail on our driver, with the reason. */
    private static final Map<String, String> DIFFERENCES = Map.of();

    private static final URL JAR =
            KeyValueTimestamp.class.getProtectionDomain().getCodeSource().getLocation();
    private static final DriverSubstitution SUBSTITUTION = new DriverSubstitution(JAR, ON_KAFKA);

    private static long found;
    private static long passed;

    @BeforeAll
    static void substitute() {
        ByteBuddyAgent.install().addTransformer(SUBSTITUTION);
    }

    @AfterAll
    static void report() {
        ByteBuddyAgent.getInstrumentation().removeTransformer(SUBSTITUTION);
        System.out.printf("Published tests: %d of %d pass%n", passed, found);
    }

    static List<String> classes() throws IOException, URISyntaxException {
        String wanted = System.getProperty("published", QUICK);
        Pattern file = Pattern.compile(".*/(" + (wanted.equals("all") ? "\\w+" : wanted) + ")(?<=Test)\\.class");
        var names = new ArrayList<String>();
        try (var jar = new JarFile(new File(JAR.toURI()))) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (file.matcher(entry.getName()).matches()
                        && new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1)
                                .contains(DriverSubstitution.KAFKA_DRIVER)) {
                    names.add(entry.getName().replace(".class", "").replace('/', '.'));
                }
            }
        }
        return names;
    }

    @ParameterizedTest
    @MethodSource("classes")
    void passes_but_for_the_listed_differences(String className) {
        String name = className.substring(className.lastIndexOf('.') + 1);
        TestExecutionSummary summary = run(className);
        found += summary.getTestsFoundCount();
        passed += summary.getTestsSucceededCount();
        System.out.printf(
                "%s: %d of %d pass, %d ms%n",
                name,
                summary.getTestsSucceededCount(),
                summary.getTestsFoundCount(),
                summary.getTimeFinished() - summary.getTimeStarted());

        var failed = new TreeSet<String>();
        for (TestExecutionSummary.Failure failure : summary.getFailures()) {
            String test = name + "."
                    + failure.getTestIdentifier().getLegacyReportingName().replaceFirst("\\(.*", "");
            System.out.println("  fails: " + test + ": " + DIFFERENCES.getOrDefault(test, "not expected"));
            if (failed.add(test) && !DIFFERENCES.containsKey(test)) {
                failure.getException().printStackTrace(System.out);
            }
        }
        assertThat(summary.getTestsStartedCount()).isPositive();
        assertThat(failed)
                .containsExactlyInAnyOrderElementsOf(DIFFERENCES.keySet().stream()
                        .filter(test -> !ON_KAFKA && test.startsWith(name + "."))
                        .toList());
    }

    private static TestExecutionSummary run(String className) {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(className))
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .build();
        LauncherFactory.create().execute(request, listener);
        return listener.getSummary();
    }
}
