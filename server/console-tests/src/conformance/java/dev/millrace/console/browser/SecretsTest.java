package dev.millrace.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Puts a password in each place that takes one, makes its users fail, and looks for it. The passwords differ in their ends,
 * since a worker hides the text of a known secret wherever it appears.
 */
class SecretsTest extends BrowserCase {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String FAILED = "secrets-failed";
    private static final String STOPPED = "secrets-stopped";
    private static final String PIPELINE = "secrets";
    private static final List<String> NAMES = List.of(FAILED, STOPPED, PIPELINE, "secrets-report");

    @BeforeAll
    static void deploy() throws Exception {
        server.send("secrets-input", "{}");
        create(FAILED, "RUNNING", config(FAILED));
        create(STOPPED, "STOPPED", config(STOPPED));
        Map<String, String> changed = config(STOPPED);
        changed.replaceAll((setting, value) -> value.replace(Server.SECRET, Server.SECRET + "-new"));
        assertThat(send("POST", "/deploy/connectors/" + STOPPED + "/edit", Map.of("config", changed))
                        .statusCode())
                .isEqualTo(200);
        server.apply(Map.of("rows.csv", "id\n1\n", "pipeline.yaml", """
                name: secrets
                sources:
                  rows: {topic: secrets-rows, path: rows.csv}
                sinks:
                  report: {url: "jdbc:h2:mem:secrets;USER=sa;PASSWORD=%1$s-sink"}
                show:
                  - {query: SELECT nothing, connection.url: "jdbc:h2:mem:secrets;USER=sa;PASSWORD=%1$s-wrong"}
                  - {query: SELECT 1, connection.url: "jdbc:nothing://ada:%1$s-login@db/shop?password=%1$s-query"}
                  - {query: SELECT 1, connection.url: "jdbc:h2:mem:secrets", connection.user: ada, connection.password: %1$s-view}
                """.formatted(Server.SECRET)));
        browser.until(
                () -> assertThat(server.get("/connectors/" + FAILED + "/status").body())
                        .contains("FAILED", "[hidden]"));
    }

    /** Returns a sink whose error quotes its URL. */
    private static Map<String, String> config(String name) throws Exception {
        String secret = Server.SECRET + "-" + name;
        String file = server.write(Map.of("login", "key=" + secret + "-provided"))
                .resolve("login")
                .toString();
        return new HashMap<>(Map.of(
                "name", name,
                "connector.class", "dev.millrace.connector.jdbc.JdbcSinkConnector",
                "topics", "secrets-input",
                "auto.restart.max.attempts", "0",
                "connection.url", "jdbc:h2:mem:x;PASSWORD=" + secret + "-url;MODE=${file:" + file + ":key}",
                "connection.password", secret + "-password",
                "key.converter.schema.registry.url", "http://ada:" + secret + "-registry@registry.example",
                "value.converter.basic.auth.user.info", "ada:" + secret + "-converter",
                "consumer.override.sasl.jaas.config", "Login required password=\"" + secret + "-jaas\";",
                "consumer.override.ssl.key.password", secret + "-key"));
    }

    private static void create(String name, String state, Map<String, String> config) throws Exception {
        HttpResponse<String> answer =
                send("POST", "/connectors", Map.of("name", name, "initial_state", state, "config", config));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    }

    @AfterAll
    static void delete() {
        server.millrace("delete", FAILED, STOPPED, PIPELINE, "--url", server.url());
    }

    @Test
    void no_route_that_reads_answers_with_a_secret() throws Exception {
        List<String> masking = new ArrayList<>();
        for (Route route : Route.ALL) {
            for (String name : route.method().equals("GET") ? NAMES : List.<String>of()) {
                String query = "?name=%1$s&connector=%1$s&id=1&expand=info&expand=status".formatted(name);
                if (get(route.pathFor(name) + query).contains("[hidden]")) {
                    masking.add(route.path());
                }
            }
        }
        get("/metrics");

        assertThat(masking)
                .as("routes that had a secret to hide")
                .contains(
                        "/console/api/connectors/details",
                        "/console/api/nodes/settings",
                        "/connectors/{connector}/status",
                        "/deploy/connectors/{connector}/history",
                        "/deploy/deployments/{deployment}/history");
    }

    @Test
    void no_failed_query_names_its_password() throws Exception {
        for (int index = 0; index < 3; index++) {
            String route = "/console/api/pipelines/view?name=secrets&index=" + index;
            browser.until(() -> assertThat(get(route)).contains("FAILED"));
        }
    }

    @Test
    void no_validation_preview_or_difference_has_a_stored_or_a_typed_secret() throws Exception {
        Map<?, ?> stored = JSON.readValue(get("/connectors/" + STOPPED + "/config"), Map.class);
        Map<String, String> typed = config("secrets-typed");
        typed.put("name", STOPPED);

        for (Map<?, ?> config : List.of(stored, typed)) {
            assertThat(send("PUT", "/connector-plugins/JdbcSinkConnector/config/validate", config)
                            .body())
                    .contains("[hidden]");
            send("POST", "/console/api/connectors/preview", config);
            send("POST", "/deploy/connectors/" + STOPPED + "/edit", Map.of("config", config, "dryRun", true));
        }
        assertThat(send("POST", "/deploy/connectors/" + STOPPED + "/rollback", Map.of("revision", 1, "dryRun", true))
                        .body())
                .contains("connection.password");
    }

    @Test
    void no_record_of_an_internal_topic_shows_a_secret() throws Exception {
        List<String> topics = get("/console/api/names/topics")
                .lines()
                .filter(topic -> topic.matches("(_|connect-|secrets).*"))
                .toList();
        assertThat(topics).contains("connect-configs", "connect-status");

        for (String topic : topics) {
            String route = "/console/api/records/search?topic=" + topic;
            int status =
                    send("POST", route, Map.of("lines", true, "limit", 10_000)).statusCode();
            assertThat(status).as(topic).isEqualTo(topic.matches("connect-configs(-history)?") ? 403 : 200);
        }
        assertThat(send("POST", "/console/api/records/search?topic=__cluster_metadata", Map.of())
                        .statusCode())
                .as("the log with the brokers' changed settings")
                .isBetween(400, 404);
    }

    @Test
    void a_preview_reads_no_topic_with_secrets() throws Exception {
        for (List<String> choice :
                List.of(List.of("topics", "connect-configs"), List.of("topics.regex", "connect-.*-history"))) {
            HttpResponse<String> answer = send(
                    "POST",
                    "/console/api/connectors/preview",
                    Map.of(
                            "name",
                            "secrets-reader",
                            "connector.class",
                            "dev.millrace.connector.csv.CsvSinkConnector",
                            "output.path",
                            server.write(Map.of()).toString(),
                            "key.converter",
                            "org.apache.kafka.connect.converters.ByteArrayConverter",
                            "value.converter",
                            "org.apache.kafka.connect.converters.ByteArrayConverter",
                            choice.get(0),
                            choice.get(1)));

            assertThat(answer.body()).contains("holds secrets");
        }
    }

    private static String get(String path) throws Exception {
        List<HttpResponse<String>> answers = new ArrayList<>();
        browser.until(() -> {
            answers.add(0, server.get(path));
            assertThat(answers.get(0).statusCode())
                    .as("the status of %s, once it has content", path)
                    .isNotEqualTo(204);
        });
        return withoutSecret(answers.get(0)).body();
    }

    private static HttpResponse<String> send(String method, String path, Object body) throws Exception {
        return withoutSecret(server.call(method, path, JSON.writeValueAsString(body)));
    }

    private static HttpResponse<String> withoutSecret(HttpResponse<String> answer) {
        assertThat(answer.body()).as("the answer to %s", answer.request()).doesNotContainIgnoringCase(Server.SECRET);
        return answer;
    }
}
