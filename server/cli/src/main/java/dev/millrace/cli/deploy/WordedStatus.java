package dev.millrace.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.connect.task.RecordPosition;
import dev.millrace.pipeline.graph.ShortFormWords;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The status of a connector as commands show it, in the words of its pipeline file.
 *
 * @param details the answer of {@code GET /connectors/{name}/status/details}; missing on Kafka Connect
 */
public record WordedStatus(Status status, JsonNode details) {

    private static final Set<String> MESSAGES = Set.of("cause", "error", "last_error");

    public static WordedStatus of(RestClient client, Status status, ConnectorSummary summary) {
        JsonNode details = new Connectors(client).details(status.name()).orElse(MissingNode.getInstance());
        if (summary.origin() == null || problems(details).findAny().isEmpty()) {
            return new WordedStatus(status, details);
        }
        Map<String, String> rows = new HashMap<>();
        if (problems(details).flatMap(RecordPosition::in).findAny().isPresent()) {
            client.find(RestClient.path("connectors", status.name(), "status", "details", "rows"))
                    .ifPresent(names -> names.forEachEntry((position, row) -> rows.put(position, row.asText())));
        }
        UnaryOperator<String> words = new ShortFormWords(
                        status.name(), summary.origin(), LocalPlugins.ends(List.of()), rows)
                .messages(problems(details))
                .change();
        for (String field : MESSAGES) {
            for (JsonNode parent : details.findParents(field)) {
                if (parent.get(field).isTextual()) {
                    ((ObjectNode) parent)
                            .put(field, words.apply(parent.get(field).asText()));
                }
            }
        }
        for (JsonNode warnings : details.findValues("warnings")) {
            for (int i = 0; i < warnings.size(); i++) {
                ((ArrayNode) warnings).set(i, words.apply(warnings.get(i).asText()));
            }
        }
        return new WordedStatus(status.withTraces(words), details);
    }

    /** Returns the problems anywhere in the details of a status. */
    public static Stream<Problem> problems(JsonNode details) {
        return Stream.concat(
                        details.findValues("problem").stream(),
                        details.findValues("problems").stream().flatMap(JsonNode::valueStream))
                .filter(JsonNode::isObject)
                .map(problem -> RestClient.as(problem, Problem.class));
    }
}
