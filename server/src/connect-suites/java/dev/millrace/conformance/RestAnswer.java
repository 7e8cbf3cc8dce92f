package dev.millrace.conformance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Flattens a response into facts that two workers can have in common. */
final class RestAnswer {

    /** Fields whose values belong to one process or one author. Only their presence counts. */
    private static final Set<String> OWN =
            Set.of("kafka_cluster_id", "worker_id", "last_modified", "trace", "documentation");

    /** Arrays that Kafka fills from hash tables or in the order of its class path. */
    private static final Pattern UNORDERED = Pattern.compile("body|.*/(recommended_values|topics|groups)");

    private final SortedMap<String, String> facts = new TreeMap<>();

    private RestAnswer() {}

    /** Returns the status, the headers that clients use, and each value of the body, by path. */
    static SortedMap<String, String> facts(Rest worker, HttpResponse<String> response) {
        var answer = new RestAnswer();
        answer.facts.put("status", String.valueOf(response.statusCode()));
        response.headers()
                .firstValue("Location")
                .ifPresent(url -> answer.facts.put("location", url.replace(worker.url(), "WORKER")));
        if (!response.body().isEmpty()) {
            answer.facts.put(
                    "type", response.headers().firstValue("Content-Type").orElse(""));
            try {
                answer.add("body", Rest.JSON.readTree(response.body()));
            } catch (JsonProcessingException e) {
                answer.facts.put("body", response.body());
            }
        }
        return answer.facts;
    }

    private void add(String path, JsonNode node) {
        if (node.isValueNode() || node.isEmpty()) {
            facts.put(path, node.toString());
        } else if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                if (OWN.contains(field.getKey())) {
                    facts.put(
                            path + "/" + field.getKey(),
                            field.getValue().getNodeType().name());
                } else if (!(field.getKey().equals("order") && node.has("order_in_group"))) {
                    add(path + "/" + field.getKey(), field.getValue());
                }
            }
        } else {
            for (int i = 0; i < node.size(); i++) {
                add(path + "/" + key(path, node.get(i), i), node.get(i));
            }
        }
    }

    private static String key(String path, JsonNode element, int index) {
        if (element.isTextual() && UNORDERED.matcher(path).matches()) {
            return element.asText();
        }
        if (element.has("class")) {
            return element.get("type").asText() + ":" + element.get("class").asText();
        }
        JsonNode name = element.findValue("name");
        return name == null || element.has("id") ? String.valueOf(index) : name.asText();
    }
}
