package dev.millrace.connector.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.testing.Patience;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.http.entity.ContentType;
import org.apache.http.nio.entity.NStringEntity;
import org.elasticsearch.client.Request;
import org.elasticsearch.client.RestClient;

/** An index of a real node, with a name that no other test has. */
public final class TestIndex implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    public final String name;
    private final RestClient client;

    /** Names an index that the test creates in another way. */
    TestIndex(String name) {
        this.name = name;
        this.client = new ElasticsearchSinkConfig(Map.of(
                        "connection.url", RealElasticsearch.url(),
                        "connection.timeout.ms", String.valueOf(Patience.LIMIT_MS),
                        "read.timeout.ms", String.valueOf(Patience.LIMIT_MS)))
                .connection()
                .restClient();
    }

    /** Creates the index. The mapping is the JSON of its properties. */
    public TestIndex(String name, int shards, String properties) throws IOException {
        this(name);
        send(
                "PUT",
                "",
                "{\"settings\":{\"number_of_shards\":" + shards
                        + ",\"number_of_replicas\":0,\"refresh_interval\":\"100ms\"},"
                        + "\"mappings\":{\"properties\":{" + properties + "}}}");
    }

    public static String newName(String prefix) {
        return prefix + "-" + Long.toString(System.nanoTime(), 36);
    }

    /** Sends a request for this index; the path follows its name. */
    public JsonNode send(String method, String path, String body) throws IOException {
        return sendTo(method, "/" + name + path, body);
    }

    JsonNode sendTo(String method, String path, String body) throws IOException {
        Request request = new Request(method, path);
        if (!body.isEmpty()) {
            request.setEntity(new NStringEntity(body, ContentType.APPLICATION_JSON));
        }
        return JSON.readTree(client.performRequest(request).getEntity().getContent());
    }

    /** Adds documents, or replaces them, and makes them searchable. */
    public void put(Map<String, String> documents) throws IOException {
        StringBuilder bulk = new StringBuilder();
        documents.forEach((id, json) -> bulk.append("{\"index\":{\"_id\":\"")
                .append(id)
                .append("\"}}\n")
                .append(json)
                .append('\n'));
        JsonNode response = send("POST", "/_bulk?refresh=true", bulk.toString());
        if (response.path("errors").asBoolean()) {
            throw new AssertionError(response.toString());
        }
    }

    /** Returns the number in each document, by id. */
    Map<String, Long> numbers() throws IOException {
        send("POST", "/_refresh", "");
        Map<String, Long> numbers = new HashMap<>();
        String after = "";
        while (true) {
            JsonNode hits = send("POST", "/_search", "{\"size\":10000,\"sort\":[{\"n\":\"asc\"}]" + after + "}")
                    .path("hits")
                    .path("hits");
            for (JsonNode hit : hits) {
                numbers.put(
                        hit.path("_id").asText(), hit.path("_source").path("n").asLong());
            }
            if (hits.isEmpty()) {
                return numbers;
            }
            after = ",\"search_after\":" + hits.get(hits.size() - 1).path("sort");
        }
    }

    @Override
    public void close() throws IOException {
        send("DELETE", "?ignore_unavailable=true", "");
        client.close();
    }
}
