package dev.millrace.broker.reference;

import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLUSTER;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.EXPIRE_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.PUSH_TELEMETRY;
import static org.apache.kafka.common.protocol.ApiKeys.RENEW_DELEGATION_TOKEN;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_AUTHENTICATE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_HANDSHAKE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends every request as users with different rights, and compares the responses with those of Apache Kafka: the
 * recorded ones, or with {@code -Dkafka.libs=FOLDER} those of a Kafka that the test starts from these jars.
 * {@code -Dmillrace.record} records the responses of that Kafka.
 */
@Tag("long")
class AuthorizationComparisonTest {

    private static final Script SCRIPT = AuthorizationScript.SCRIPT;

    /** The requests that need no right. Their responses hold nothing of other users. */
    private static final Set<ApiKeys> OPEN = EnumSet.of(
            API_VERSIONS,
            SASL_HANDSHAKE,
            SASL_AUTHENTICATE,
            DESCRIBE_CLUSTER,
            GET_TELEMETRY_SUBSCRIPTIONS,
            PUSH_TELEMETRY,
            RENEW_DELEGATION_TOKEN,
            EXPIRE_DELEGATION_TOKEN,
            DESCRIBE_DELEGATION_TOKEN);

    /** The requests that answer a user without rights with an empty list. */
    private static final Map<ApiKeys, String> LISTINGS =
            Map.of(LIST_GROUPS, "groups", LIST_TRANSACTIONS, "transactionStates");

    private static List<Exchange> expected = List.of();

    @BeforeAll
    static void askKafka(@TempDir Path directory) throws Exception {
        String libraries = System.getProperty("kafka.libs");
        if (libraries == null) {
            expected = RecordedResponses.read(SCRIPT);
            return;
        }
        try (SecuredNode kafka = SecuredNode.kafka(directory, Path.of(libraries))) {
            expected = RecordedResponses.canonical(play(kafka));
        }
        if (System.getProperty("millrace.record") != null) {
            RecordedResponses.write(SCRIPT, expected);
        }
    }

    @ParameterizedTest(name = "in a cluster: {0}")
    @ValueSource(booleans = {false, true})
    void millrace_allows_and_refuses_as_Kafka_does(boolean inCluster, @TempDir Path directory) throws Exception {
        List<Exchange> actual;
        List<ApiKeys> advertised;
        try (SecuredNode millrace = SecuredNode.millrace(directory, inCluster)) {
            advertised = advertisedBy(millrace);
            actual = play(millrace);
        }

        List<Comparison.Finding> findings = new Comparison(SCRIPT, expected, actual).findings();
        List<KnownDifference> known = KnownDifferences.OF_AUTHORIZATION;
        List<Comparison.Finding> unexplained = findings.stream()
                .filter(finding -> known.stream().noneMatch(difference -> difference.explains(SCRIPT, finding)))
                .toList();
        Path report = Files.createDirectories(Path.of("target/compatibility"))
                .resolve(inCluster ? "authorization in a cluster.txt" : "authorization.txt");
        Files.write(report, unexplained.stream().map(Object::toString).toList());
        assertThat(unexplained)
                .as("%s unknown differences, listed in %s", unexplained.size(), report)
                .isEmpty();
        assertThat(known)
                .as("known differences, which must occur")
                .allMatch(difference -> findings.stream().anyMatch(finding -> difference.explains(SCRIPT, finding)));
        advertised.forEach(key -> assertRefusesWithoutRights(key, actual));
    }

    /** Fails for a new API key until the script sends it, and for a handler that lets a user without rights through. */
    private static void assertRefusesWithoutRights(ApiKeys key, List<Exchange> exchanges) {
        List<Exchange> sent = exchanges.stream()
                .filter(exchange ->
                        exchange.key() == key && exchange.step().startsWith(AuthorizationScript.title(User.NOBODY, "")))
                .toList();
        assertThat(sent).as("the requests for %s in AuthorizationRequests", key).isNotEmpty();
        if (LISTINGS.containsKey(key)) {
            assertThat(sent)
                    .allSatisfy(exchange ->
                            assertThat(exchange.answer().get(LISTINGS.get(key))).isEmpty());
        } else if (!OPEN.contains(key)) {
            assertThat(sent).as("refusals of %s", key).anyMatch(AuthorizationComparisonTest::isRefused);
        }
    }

    private static boolean isRefused(Exchange exchange) {
        return exchange.answer().findValues("errorCode").stream()
                .anyMatch(code -> Errors.forCode(code.shortValue()).exception() instanceof AuthorizationException);
    }

    private static List<ApiKeys> advertisedBy(SecuredNode node) throws IOException {
        try (ScriptClient client = new ScriptClient(node.address())) {
            ApiVersionsResponseData versions =
                    client.sendUnrecorded(API_VERSIONS, "{clientSoftwareName:'a',clientSoftwareVersion:'1'}");
            assertThat(versions.apiKeys()).isNotEmpty();
            return versions.apiKeys().stream()
                    .map(range -> ApiKeys.forId(range.apiKey()))
                    .toList();
        }
    }

    private static List<Exchange> play(SecuredNode node) throws Exception {
        try (ScriptClient client = new ScriptClient(node.address())) {
            SCRIPT.play().with(client);
            return client.exchanges();
        }
    }
}
