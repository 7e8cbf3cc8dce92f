package dev.millrace.broker.reference;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ApiKeys;

/** Writes docs/compatibility.md: the result of the comparison for each API. */
final class CompatibilityPage {

    private static final String HEAD = """
            # Compatibility with Apache Kafka

            Millrace answers requests as Apache Kafka %s does, apart from the [differences](#differences) below. A test sends the
            same requests to both, in every version of every API, and compares the responses field by field. It ignores random ids,
            times, ports, folders and the wording of error messages.

            | key | API | Kafka | Millrace | responses compared | result |
            |---|---|---|---|---|---|
            """;

    private static final String DIFFERENCES = """

            ## Differences

            """;

    private static final String AUTHORIZATION = """

            ## With ACLs

            A second test sends every request as a user without rights, with partial rights and with all rights, and as users with
            a single operation. A standalone node and a cluster node give Kafka's errors and filtered lists, with these differences:

            """;

    private static final String RUNNING = """

            ## Run the comparison

            The tests are in `broker-core/broker/src/conformance/java/dev/millrace/broker/reference`, and they write this page. By
            default they use Kafka's recorded responses. To compare with a real Kafka:

            ```
            mvn -pl broker-core/broker -am test -Dsurefire.failIfNoSpecifiedTests=false -Dtest=KafkaComparisonTest -Dmillrace.reference=HOST:PORT
            mvn -pl broker-core/broker -am test -Dsurefire.failIfNoSpecifiedTests=false -Dtest=AuthorizationComparisonTest -Dkafka.libs=KAFKA/libs
            ```

            The first command needs a running, empty Kafka of one node, with three `log.dirs` and the settings in `MillraceBroker.java`.
            The second starts its own Kafka from the jars. `-Dmillrace.record` replaces the recorded responses.
            """;

    private final Map<ApiKeys, Integer> compared = new TreeMap<>();
    private final Map<ApiKeys, Set<String>> reasons = new TreeMap<>();

    void add(Comparison comparison, List<KnownDifference> known) {
        for (Exchange exchange : comparison.expected()) {
            compared.merge(exchange.key(), 1, Integer::sum);
        }
        for (Comparison.Finding finding : comparison.findings()) {
            known.stream()
                    .filter(difference -> difference.explains(comparison.script(), finding))
                    .findFirst()
                    .ifPresent(difference -> reasons.computeIfAbsent(
                                    finding.exchange().key(), key -> new TreeSet<>())
                            .add(difference.reason()));
        }
    }

    /**
     * @param kafka Kafka's ApiVersions response
     * @param millrace Millrace's ApiVersions response
     */
    String render(String kafkaVersion, JsonNode kafka, JsonNode millrace, Map<ApiKeys, String> unserved) {
        Map<Integer, String> theirs = ranges(kafka);
        Map<Integer, String> ours = ranges(millrace);
        StringBuilder page = new StringBuilder(HEAD.formatted(kafkaVersion));
        Set<Integer> keys = new TreeSet<>(theirs.keySet());
        keys.addAll(ours.keySet());
        compared.keySet().forEach(key -> keys.add((int) key.id));
        for (int id : keys) {
            ApiKeys key = ApiKeys.forId(id);
            page.append("| %d | %s | %s | %s | %s | %s |\n"
                    .formatted(
                            id,
                            key.name,
                            theirs.getOrDefault(id, "not advertised"),
                            ours.getOrDefault(id, ours.containsKey(id) ? "" : "not advertised"),
                            compared.containsKey(key) ? compared.get(key).toString() : "",
                            result(key, ours.containsKey(id), unserved)));
        }
        page.append(DIFFERENCES);
        reasons.forEach((key, ofKey) -> page.append("- **%s.** %s\n".formatted(key.name, String.join(" ", ofKey))));
        page.append(AUTHORIZATION);
        KnownDifferences.OF_AUTHORIZATION.forEach(difference -> page.append("- " + difference.reason() + "\n"));
        return page.append(RUNNING).toString();
    }

    private String result(ApiKeys key, boolean served, Map<ApiKeys, String> unserved) {
        Collection<String> differing = reasons.getOrDefault(key, Set.of());
        if (!differing.isEmpty()) {
            return "[differs](#differences)";
        } else if (compared.containsKey(key)) {
            return "equal";
        }
        return served ? "not compared" : unserved.getOrDefault(key, "not supported");
    }

    private static Map<Integer, String> ranges(JsonNode apiVersions) {
        Map<Integer, String> ranges = new TreeMap<>();
        for (JsonNode range : apiVersions.get("apiKeys")) {
            int min = range.get("minVersion").asInt();
            int max = range.get("maxVersion").asInt();
            ranges.put(range.get("apiKey").asInt(), min == max ? "v" + min : "v" + min + "–" + max);
        }
        return ranges;
    }
}
