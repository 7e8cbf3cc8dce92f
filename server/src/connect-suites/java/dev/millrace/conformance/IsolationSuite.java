package dev.millrace.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that a plugin that exits or hangs harms no other. */
class IsolationSuite {

    private static final String UNRULY = "connector.class=UnrulyConnector\nerrors.tolerance=all\n";

    private static Server server;
    private static Rest rest;

    @BeforeAll
    static void start() throws Exception {
        // The time limit is longer than the HTTP server's limit on silence.
        server = Server.millrace(
                "isolation",
                "connect.plugin.call.timeout.ms=35000\nconnect.auto.restart.max.attempts=0\nconnect.plugin.path="
                        + Artifacts.unrulyPlugin() + "," + Artifacts.pluginPath(":connect-file:"));
        rest = server.rest();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void anotherConnectorMovesData(String name) throws IOException {
        Files.writeString(server.file(name), "alive\n");
        rest.put(
                name,
                "connector.class=FileStreamSource\nvalue.converter=StringConverter\nfile=%1$s\ntopic=%1$s"
                        .formatted(name));
        server.topics().await(name, List.of("alive"));
    }

    @ParameterizedTest
    @CsvSource({"exit,start", "exit,poll", "halt,poll"})
    void an_exit_fails_the_connector_only(String call, String method) throws IOException {
        rest.put(call + method, UNRULY + call + ".in=" + method);

        Wait.until(() -> assertThat(
                        rest.get("/connectors/" + call + method + "/status").toString())
                .contains("FAILED", "UnrulyConnector called " + call + "(3)"));
        anotherConnectorMovesData("after-" + call + method);
    }

    @Test
    void an_exit_in_a_validation_fails_the_request_only() throws IOException {
        HttpResponse<String> response = rest.send("PUT", "/connectors/v/config", Rest.json(UNRULY + "exit.in=validate"))
                .join();

        assertThat(response.body()).contains("500", "called exit(3)");
        anotherConnectorMovesData("after-validate");
    }

    @Test
    void hanging_calls_end_and_leave_threads_for_other_requests() throws IOException {
        rest.put("stuck", UNRULY + "hang.in=alterOffsets");
        rest.call("PUT", "/connectors/stuck/stop", "");
        rest.awaitStates("stuck", "STOPPED");
        var reset = rest.send("DELETE", "/connectors/stuck/offsets", "");
        String hanging = Rest.json(UNRULY + "hang.in=validate");
        var puts = IntStream.range(0, 60)
                .mapToObj(i -> rest.send("PUT", "/connectors/h" + i + "/config", hanging))
                .toList();
        CompletableFuture.anyOf(puts.toArray(CompletableFuture[]::new)).join();

        anotherConnectorMovesData("meanwhile");

        assertThat(reset).isNotDone();
        assertThat(reset.join().body()).contains("Request timed out", "alterOffsets()");
        assertThat(puts).extracting(put -> put.join().statusCode()).containsOnly(500, 503);
        server.crash(); // Frees the plugin's threads for the other tests.
    }
}
