package dev.millrace.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.millrace.cli.access.LoginFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs against a server that answers with the status in the path. */
class RestClientTest {

    private final List<String> logins = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String address;
    private LoginFile login;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        address = "127.0.0.1:" + server.getAddress().getPort();
        login = LoginFile.read(Files.writeString(folder.resolve("ann.properties"), """
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=any.Module required username="ann" password="p@ss+";
                """));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            logins.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.getResponseHeaders().add("Location", "/200");
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"test\"");
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), 0);
            exchange.getResponseBody().write("{\"message\":\"ann lacks the role\"}".getBytes(UTF_8));
        }
    }

    @Test
    void follows_no_redirect_with_the_login() {
        assertThatThrownBy(() -> new RestClient(address, login).get("/307")).hasMessageContaining("redirects");

        assertThat(logins).containsExactly("Basic YW5uOnBAc3Mr");
    }

    @Test
    void names_the_remedy_for_each_refusal() {
        assertThatThrownBy(() -> new RestClient(address, LoginFile.NONE).get("/401"))
                .hasMessageContaining("--command-config");
        assertThatThrownBy(() -> new RestClient(address, login).get("/401"))
                .hasMessageContainingAll("refuses the login", "ann.properties");
        assertThatThrownBy(() -> new RestClient(address, login).get("/403")).hasMessage("ann lacks the role");
    }

    @Test
    void a_login_in_the_url_has_precedence() {
        new RestClient("http://a:b@" + address, login).get("/200");

        assertThat(logins).containsExactly("Basic YTpi");
    }

    @Test
    void a_worker_without_operations_is_named_as_kafka_connect_or_as_an_older_release() {
        for (String answer : List.of("{}", "{\"version\": 1}")) {
            var context = server.createContext("/deploy", exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(
                            exchange.getRequestURI().getPath().equals("/deploy") ? 200 : 404, 0);
                    exchange.getResponseBody().write(answer.getBytes(UTF_8));
                }
            });
            var operations = new OperationClient(new RestClient(address, LoginFile.NONE));

            assertThatThrownBy(() -> operations.running("shop"))
                    .hasMessageContaining(
                            answer.contains("version") ? "an older Millrace" : "only Kafka Connect's API");
            assertThat(operations.lastVerification("shop")).isEmpty();
            server.removeContext(context);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BUSY, any words, 2",
        ", its tasks haven't stopped completely yet, 2",
        "OTHER, stopped completely, 1",
        "OF_A_LATER_RELEASE, any words, 1"
    })
    void repeats_a_request_by_the_code_and_by_the_words_only_without_one(String code, String message, int requests) {
        var seen = new AtomicInteger();
        server.createContext("/offsets", exchange -> {
            try (exchange) {
                boolean isFirst = seen.incrementAndGet() == 1;
                if (isFirst && code != null) {
                    exchange.getResponseHeaders().add("Millrace-Problem", code);
                }
                exchange.sendResponseHeaders(isFirst ? 500 : 404, 0);
                exchange.getResponseBody().write(("{\"message\":\"" + message + "\"}").getBytes(UTF_8));
            }
        });

        assertThatThrownBy(() -> new RestClient(address, login).get("/offsets")).hasMessage(message);
        assertThat(seen).hasValue(requests);
    }
}
