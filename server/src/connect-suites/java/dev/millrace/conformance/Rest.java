package dev.millrace.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

/** Calls a worker's REST API. */
record Rest(String url) {

    static final ObjectMapper JSON = new ObjectMapper();

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /**
     * Sends a request.
     *
     * @param headers each as {@code Name: value}
     */
    CompletableFuture<HttpResponse<String>> send(String method, String path, String body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Duration.ofMinutes(2))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        for (String header : headers) {
            String[] parts = header.split(": ", 2);
            request.setHeader(parts[0], parts[1]);
        }
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the body of a request that must succeed. */
    JsonNode call(String method, String path, String body) throws IOException {
        HttpResponse<String> response = send(method, path, body).join();
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isBetween(200, 299);
        return JSON.readTree(response.body());
    }

    JsonNode get(String path) throws IOException {
        return call("GET", path, "");
    }

    /** Converts settings from the format of a properties file. */
    static String json(String settings) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(settings));
        return JSON.writeValueAsString(properties);
    }

    JsonNode put(String connector, String settings) throws IOException {
        return call("PUT", "/connectors/" + connector + "/config", json(settings));
    }

    /** Waits for the states of a connector and its tasks. */
    void awaitStates(String connector, String... states) {
        Wait.until(() -> {
            JsonNode status = get("/connectors/" + connector + "/status");
            assertThat(status.findValuesAsText("state")).as("%s", status).containsExactly(states);
        });
    }
}
