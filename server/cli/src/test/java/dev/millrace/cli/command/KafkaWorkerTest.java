package dev.millrace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.millrace.cli.main.Millrace;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands against a stand-in for Kafka Connect, which shows passwords and lacks Millrace's routes. */
class KafkaWorkerTest {
    private static final Map<String, String> ANSWERS = Map.of(
            "/connectors",
            "['a']",
            "/connectors/a/config",
            "{'name': 'a', 'connector.class': 'C', 'door': 'sesame'}",
            "/connectors/a/status",
            "{'name': 'a', 'type': 'sink', 'tasks': [], 'connector': {'state': 'FAILED', 'worker_id': 'w', 'trace': 'not sesame'}}",
            "/connector-plugins/C/config",
            "[{'name': 'door', 'type': 'PASSWORD'}]");

    private final StringWriter out = new StringWriter();
    private HttpServer worker;

    @BeforeEach
    void start() throws IOException {
        worker = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        worker.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(ANSWERS.containsKey(path) ? 200 : 404, 0);
                exchange.getResponseBody()
                        .write(ANSWERS.getOrDefault(path, "{}")
                                .replace('\'', '"')
                                .getBytes(StandardCharsets.UTF_8));
            }
        });
        worker.start();
    }

    @AfterEach
    void stop() {
        worker.stop(0);
    }

    private int run(String command) {
        return new Millrace(new PrintWriter(out), new PrintWriter(out))
                .execute((command + " --url me:sesame@127.0.0.1:"
                                + worker.getAddress().getPort())
                        .split(" "));
    }

    @Test
    void a_pipeline_gets_a_note_about_its_jobs(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("pipeline.yaml"), "jobs: {count: {class: C}}");

        assertThat(run("apply " + folder)).isZero();
        assertThat(out.toString()).contains("not deployed", "--only count");
    }

    @ParameterizedTest
    @ValueSource(strings = {"describe a", "describe a --output json", "export a"})
    void passwords_are_hidden_by_the_client(String command) {
        assertThat(run(command)).isZero();
        assertThat(out.toString()).contains("[hidden]").doesNotContain("sesame");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rollback a",
                "history a",
                "offsets undo a",
                "offsets set a --to latest",
                "apply ../../config/connectors --prune"
            })
    void a_missing_feature_is_one_line(String command) {
        assertThat(run(command)).isOne();
        assertThat(out.toString())
                .hasLineCount(1)
                .contains("needs a Millrace worker")
                .doesNotContain("sesame");
    }
}
