package dev.millrace.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.RegistrySettings;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Patience;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpServerTest {

    private static final HttpLimits LIMITS = HttpLimits.DEFAULT;

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch finish = new CountDownLatch(1);
    private final List<Socket> clients = new ArrayList<>();
    private HttpServer server = start(LIMITS);

    @Path("/")
    public static final class Resource {

        private final CountDownLatch begun;
        private final CountDownLatch finish;

        Resource(CountDownLatch begun, CountDownLatch finish) {
            this.begun = begun;
            this.finish = finish;
        }

        @GET
        @Path("health")
        public String health() {
            return "well";
        }

        @POST
        @Path("length")
        public String length(byte[] body) {
            return "length " + body.length;
        }

        @GET
        @Path("long")
        public String takesLong() throws InterruptedException {
            begun.countDown();
            finish.await();
            return "done";
        }
    }

    private HttpServer start(HttpLimits limits) {
        var listener = new HttpListener("127.0.0.1", 0);
        var rest = new RestRoutes();
        rest.serve(() -> Set.of(new Resource(begun, finish)));
        var registry =
                new RegistryRoutes(new RegistrySettings("http://ada:secret@theirs:8081", "_schemas", null), Map::of);
        List<Route> routes = new ArrayList<>(List.of(registry.route()));
        routes.addAll(rest.routes(limits));
        return HttpServer.bind(
                listener,
                AllowedHosts.of(ServerConfig.of(Map.of(), Map.of()), listener),
                routes,
                Protection.NONE,
                limits);
    }

    private void restart(HttpLimits limits) {
        server.close();
        server = start(limits);
    }

    @AfterEach
    void stop() throws IOException {
        finish.countDown();
        for (Socket client : clients) {
            client.close();
        }
        server.close();
    }

    private Socket send(String request) throws IOException {
        URI address = URI.create(server.address());
        var client = new Socket(address.getHost(), address.getPort());
        clients.add(client);
        client.setSoTimeout(Patience.LIMIT_MS);
        OutputStream out = client.getOutputStream();
        out.write(request.getBytes(StandardCharsets.US_ASCII));
        out.flush();
        return client;
    }

    private static String answer(Socket client) throws IOException {
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String ask(String methodAndPath, String... headers) throws IOException {
        return answer(
                send(methodAndPath + " HTTP/1.1\r\nConnection: close\r\n" + String.join("\r\n", headers) + "\r\n\r\n"));
    }

    private HttpServer bindLazily(int port, Runnable beforeRoutes) {
        var listener = new HttpListener("127.0.0.1", port);
        return HttpServer.bindLazily(
                listener,
                AllowedHosts.of(ServerConfig.of(Map.of(), Map.of()), listener),
                () -> {
                    beforeRoutes.run();
                    return List.of(Route.withoutRegistry());
                },
                Protection.NONE);
    }

    @Test
    void a_lazy_server_answers_all_clients_that_connect_before_it_has_loaded() throws IOException {
        var allConnected = new CompletableFuture<Void>();
        server.close();
        server = bindLazily(0, allConnected::join);

        for (int i = 0; i < 3; i++) {
            send("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
        }
        allConnected.complete(null);

        for (Socket client : clients) {
            assertThat(answer(client)).startsWith("HTTP/1.1 404 ").contains("call /metrics");
        }
    }

    @Test
    void a_lazy_server_without_clients_loads_nothing_and_holds_its_port_until_it_is_closed() {
        int port = FreePorts.next();
        var loads = new AtomicInteger();
        HttpServer idle = bindLazily(port, loads::incrementAndGet);

        assertThatThrownBy(() -> bindLazily(port, loads::incrementAndGet)).hasMessageContaining("is in use");
        idle.close();
        bindLazily(port, loads::incrementAndGet).close();

        assertThat(loads).hasValue(0);
    }

    @Test
    void refuses_a_host_name_that_is_not_its_own() throws IOException {
        assertThat(ask("GET /health", "Host: evil.example:8083"))
                .startsWith("HTTP/1.1 421 ")
                .contains("Content-Type: application/json")
                .endsWith(
                        "{\"error_code\":421,\"message\":\"This server is not known as evil.example:8083: if that is one"
                                + " of its names, add it to http.allowed.hosts\"}");
    }

    @Test
    void refuses_requests_of_foreign_web_pages_with_and_without_a_body() throws IOException {
        for (String method : List.of("GET", "HEAD", "POST", "PUT", "DELETE")) {
            assertThat(ask(method + " /length", "Host: localhost", "Origin: http://evil.example", "Content-Length: 0"))
                    .startsWith("HTTP/1.1 403 ");
        }
        assertThat(ask("POST /length", "Host: localhost", "Origin: null", "Content-Length: 0"))
                .contains("Web pages of null may not call this server", "http.allowed.hosts");
    }

    @Test
    void answers_its_own_pages_and_clients_that_name_no_host() throws IOException {
        assertThat(ask("GET /health", "Host: localhost:1", "Origin: http://localhost:1"))
                .endsWith("well");
        assertThat(answer(send("GET /health HTTP/1.0\r\n\r\n"))).endsWith("well");
    }

    @Test
    void serves_others_while_clients_do_not_finish_their_requests() throws IOException {
        for (int i = 0; i < 3 * LIMITS.runningMax(); i++) {
            send("POST /length HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n"
                    + (i % 2 == 0 ? "" : "Expect: 100-continue\r\n") + "\r\nx");
        }
        assertThat(ask("GET /health", "Host: localhost")).endsWith("well");
        assertThat(answer(send("POST /length HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: 3\r\n"
                        + "\r\nabc")))
                .endsWith("length 3");
    }

    @Test
    void hangs_up_on_a_client_that_has_fallen_silent_but_not_on_one_that_waits_for_its_answer() throws IOException {
        restart(new HttpLimits(200, 1_000, 8, 8));
        Socket waiting = beginLongRequest();
        assertThat(answer(send("POST /length HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\nx")))
                .isEmpty();
        assertThat(answer(send("GET /heal"))).isEmpty();
        finish.countDown();
        assertThat(answer(waiting)).endsWith("done");
    }

    @Test
    void serves_a_connection_over_the_limit_once_another_has_closed() throws IOException {
        server.limitConnections(1);
        Socket first = beginLongRequest();
        Socket second = send("GET /health HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
        await().during(Duration.ofMillis(300))
                .until(() -> second.getInputStream().available() == 0);

        finish.countDown();
        assertThat(answer(first)).endsWith("done");
        first.close();
        assertThat(answer(second)).endsWith("well");
    }

    /** Tries again if the server has hung up in the pause between the connection and the request. */
    private Socket beginLongRequest() throws IOException {
        while (true) {
            Socket client = send("GET /long HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            await().until(() -> begun.getCount() == 0 || isClosed(client));
            if (begun.getCount() == 0) {
                return client;
            }
        }
    }

    private static boolean isClosed(Socket client) throws IOException {
        client.setSoTimeout(1);
        try {
            return client.getInputStream().read() < 0;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (SocketException reset) {
            return true;
        } finally {
            client.setSoTimeout(Patience.LIMIT_MS);
        }
    }

    @Test
    void takes_bodies_up_to_a_size_and_refuses_larger_ones() throws IOException {
        restart(new HttpLimits(30_000, 40_000, 8, 8));
        String head = "POST /length HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";
        assertThat(answer(send(head + "Content-Length: 40000\r\n\r\n" + "x".repeat(40_000))))
                .endsWith("length 40000");
        assertThat(answer(send(head + "Content-Length: 40001\r\n\r\n")))
                .startsWith("HTTP/1.1 413 ")
                .endsWith(
                        "{\"error_code\":413,\"message\":\"The body has more than 40000 bytes: send a smaller one\"}");
        String chunked = head + "Transfer-Encoding: chunked\r\n\r\n";
        assertThat(answer(send(chunked + "9c40\r\n" + "x".repeat(40_000) + "\r\n0\r\n\r\n")))
                .endsWith("length 40000");
        assertThat(answer(send(chunked + "9c41\r\n" + "x".repeat(40_001) + "\r\n0\r\n\r\n")))
                .startsWith("HTTP/1.1 413 ");
    }

    @Test
    void refuses_a_json_object_with_more_than_ten_thousand_members() throws IOException {
        String head =
                "POST /length HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: application/json\r\n";
        String most = IntStream.range(0, 10_000)
                .mapToObj(i -> "\"n" + i + "\":1")
                .collect(Collectors.joining(",", "[{", "}]"));
        String more = most.replace("}", ",\"last\":1}");

        assertThat(answer(send(head + "Content-Length: " + most.length() + "\r\n\r\n" + most)))
                .endsWith("length " + most.length());
        assertThat(answer(send(head + "Content-Length: " + more.length() + "\r\n\r\n" + more)))
                .startsWith("HTTP/1.1 413 ")
                .contains("more than 10000 members");
    }

    @Test
    void closes_the_oldest_connection_when_unfinished_bodies_fill_their_memory() throws IOException {
        restart(new HttpLimits(Patience.LIMIT_MS * 2, 40_000, 8, 8));
        String head = "POST /length HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: 40000\r\n";
        Socket oldest = send(head + "Expect: 100-continue\r\n\r\n");
        oldest.getInputStream().readNBytes("HTTP/1.1 100 Continue\r\n\r\n".length());
        for (int i = 0; i < 9; i++) {
            send(head + "\r\n" + "x".repeat(39_999));
        }

        assertThat(answer(oldest)).doesNotContain("length");
        assertThat(answer(send(head + "\r\n" + "x".repeat(40_000)))).endsWith("length 40000");
    }

    @Test
    void takes_the_largest_body_of_its_default_limit() throws IOException {
        String head =
                "POST /length HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: 4194304\r\n\r\n";

        assertThat(answer(send(head + "x".repeat(4 << 20)))).endsWith("length 4194304");
    }

    @Test
    void a_client_that_sends_all_of_a_large_body_before_it_reads_gets_the_refusal() throws IOException {
        String head = "POST /subjects/a/versions HTTP/1.1\r\nHost: localhost\r\n";
        String body = "x".repeat(0x2000000);

        assertThat(answer(send(head + "Content-Length: " + body.length() + "\r\n\r\n" + body)))
                .startsWith("HTTP/1.1 413 ");
        assertThat(answer(send(head + "Transfer-Encoding: chunked\r\n\r\n2000000\r\n" + body + "\r\n0\r\n\r\n")))
                .startsWith("HTTP/1.1 413 ");
    }

    @Test
    void lets_a_client_ask_before_it_sends_a_body() throws IOException {
        Socket client = send("POST /length HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: 3\r\n"
                + "Expect: 100-continue\r\n\r\n");
        byte[] proceed = client.getInputStream().readNBytes("HTTP/1.1 100 Continue\r\n\r\n".length());
        assertThat(new String(proceed, StandardCharsets.US_ASCII)).startsWith("HTTP/1.1 100 ");
        client.getOutputStream().write("abc".getBytes(StandardCharsets.US_ASCII));
        assertThat(answer(client)).endsWith("length 3");
    }

    @Test
    void refuses_requests_beyond_its_limits_and_still_answers_health_checks() throws IOException {
        restart(new HttpLimits(30_000, 1_000, 2, 1));
        List<Socket> waiting = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            waiting.add(send("GET /long HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"));
        }
        await("a refusal").until(() -> hasAnswer(waiting));

        assertThat(ask("GET /health", "Host: localhost")).endsWith("well");
        finish.countDown();
        List<String> answers = new ArrayList<>();
        for (Socket client : waiting) {
            answers.add(answer(client));
        }
        assertThat(answers).filteredOn(answer -> answer.endsWith("done")).hasSize(3);
        assertThat(answers)
                .filteredOn(answer -> answer.startsWith("HTTP/1.1 503 "))
                .singleElement()
                .asString()
                .contains("2 requests are being processed and 1 more wait: try again later");
    }

    @Test
    void the_registry_s_routes_answer_while_other_requests_take_all_threads() throws Exception {
        restart(new HttpLimits(30_000, 1_000, 1, 1));
        send("GET /long HTTP/1.1\r\nHost: localhost\r\n\r\n");
        begun.await();

        assertThat(ask("GET /subjects", "Host: localhost")).contains("schema registry");
    }

    @Test
    void the_registry_s_routes_name_the_registry_that_takes_their_place() throws IOException {
        assertThat(ask("GET /schemas/ids/1", "Host: localhost"))
                .startsWith("HTTP/1.1 421 ")
                .contains("http://theirs:8081", "schema.registry.url")
                .doesNotContain("secret");
    }

    private static boolean hasAnswer(List<Socket> clients) throws IOException {
        for (Socket client : clients) {
            if (client.getInputStream().available() > 0) {
                return true;
            }
        }
        return false;
    }
}
