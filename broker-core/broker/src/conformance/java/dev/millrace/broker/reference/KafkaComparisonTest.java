package dev.millrace.broker.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.testing.GeneratedPage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every script against Millrace and compares the responses with those of Apache Kafka: the recorded ones, or those
 * of a running Kafka with {@code -Dmillrace.reference=HOST:PORT}. {@code -Dmillrace.record} records the responses of
 * that Kafka. {@code -Dmillrace.scripts=REGEX} selects scripts.
 */
@Tag("long")
class KafkaComparisonTest {

    private static final String KAFKA_VERSION = "4.3.1";
    private static final Path PAGE = Path.of("../../docs/compatibility.md");
    private static final Path REPORTS = Path.of("target/compatibility");
    private static final @Nullable String REFERENCE = System.getProperty("millrace.reference");
    private static final String WANTED = System.getProperty("millrace.scripts", ".*");
    private static final boolean RECORD = System.getProperty("millrace.record") != null;

    @TempDir
    Path directory;

    private final CompatibilityPage page = new CompatibilityPage();
    private final List<Script> done = new ArrayList<>();
    private final Map<Script, Exception> aborted = new HashMap<>();
    private @Nullable JsonNode kafkaVersions;
    private @Nullable JsonNode millraceVersions;

    @TestFactory
    List<DynamicTest> millrace_answers_as_Kafka_does() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Script script : Scripts.ALL) {
            if (script.title().matches(WANTED)) {
                tests.add(dynamicTest(script.title(), () -> compare(script)));
            }
        }
        if (tests.size() == Scripts.ALL.size()) {
            tests.add(dynamicTest("the compatibility page is up to date", this::comparePage));
        }
        return tests;
    }

    private void compare(Script script) throws Exception {
        List<Exchange> expected = expected(script);
        List<Exchange> actual = answersOfMillrace(script);
        Comparison comparison = new Comparison(script, expected, actual);
        remember(comparison, actual);
        report(comparison);
        List<Comparison.Finding> unexplained = comparison.findings().stream()
                .filter(finding -> KnownDifferences.ALL.stream().noneMatch(known -> known.explains(script, finding)))
                .toList();
        assertThat(unexplained).as("%s unknown differences", unexplained.size()).isEmpty();
        List<KnownDifference> stale = KnownDifferences.ALL.stream()
                .filter(known -> known.isAbout(script))
                .filter(known -> comparison.findings().stream().noneMatch(finding -> known.explains(script, finding)))
                .toList();
        assertThat(stale).as("known differences that did not occur").isEmpty();
    }

    private static List<Exchange> expected(Script script) throws Exception {
        if (REFERENCE == null) {
            return RecordedResponses.read(script);
        }
        List<Exchange> asked = play(script, MillraceBroker.addressOf(REFERENCE));
        if (RECORD) {
            RecordedResponses.write(script, asked);
            return RecordedResponses.read(script);
        }
        return RecordedResponses.canonical(asked);
    }

    /** The responses missing from an aborted script are reported as differences. */
    private List<Exchange> answersOfMillrace(Script script) throws Exception {
        try (MillraceBroker millrace =
                        new MillraceBroker(directory.resolve(script.title().replace(' ', '-')));
                ScriptClient client = new ScriptClient(millrace.address())) {
            try {
                script.play().with(client);
            } catch (IOException | ConditionTimeoutException e) {
                aborted.put(script, e);
            }
            return client.exchanges();
        }
    }

    private void report(Comparison comparison) throws IOException {
        StringBuilder report = new StringBuilder();
        comparison.findings().forEach(finding -> report.append(finding).append('\n'));
        if (aborted.containsKey(comparison.script())) {
            report.append("aborted: ").append(aborted.get(comparison.script())).append('\n');
        }
        Files.createDirectories(REPORTS);
        Files.writeString(REPORTS.resolve(comparison.script().title() + ".txt"), report);
    }

    private static List<Exchange> play(Script script, InetSocketAddress broker) throws Exception {
        try (ScriptClient client = new ScriptClient(broker)) {
            script.play().with(client);
            return client.exchanges();
        }
    }

    private void remember(Comparison comparison, List<Exchange> actual) {
        done.add(comparison.script());
        page.add(comparison, KnownDifferences.ALL);
        if (kafkaVersions == null) {
            kafkaVersions = lastVersions(comparison.expected());
            millraceVersions = lastVersions(actual);
        }
    }

    private static @Nullable JsonNode lastVersions(List<Exchange> exchanges) {
        JsonNode versions = null;
        for (Exchange exchange : exchanges) {
            if (exchange.key() == ApiKeys.API_VERSIONS
                    && exchange.answer().path("errorCode").asInt(-1) == 0) {
                versions = exchange.answer();
            }
        }
        return versions;
    }

    private void comparePage() throws Exception {
        assertThat(done).as("executed scripts").isEqualTo(Scripts.ALL);
        assertThat(kafkaVersions).isNotNull();
        assertThat(millraceVersions).isNotNull();
        String rendered = page.render(KAFKA_VERSION, kafkaVersions, millraceVersions, KnownDifferences.UNSERVED);
        if (RECORD) {
            Files.writeString(PAGE, rendered);
        }
        GeneratedPage.assertUpToDate(PAGE, rendered);
    }
}
