package dev.millrace.server.http.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.ConsoleAccess;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.http.HttpServer;
import dev.millrace.server.http.Protection;
import dev.millrace.server.http.RestRoutes;
import dev.millrace.server.http.Route;
import dev.millrace.testing.Patience;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ConsoleRoutesTest {

    private static final String LOCAL = "Host: localhost:8083";
    private static final String BROWSER = "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

    private final Resource resource = new Resource();
    private final CompletableFuture<Boolean> preloaded = new CompletableFuture<>();
    private HttpServer server;

    /** The address that the routes see instead of the real client's. */
    private volatile String peer = "127.0.0.1";

    @Path("/")
    public static final class Resource {

        private final CountDownLatch begun = new CountDownLatch(1);
        private final CountDownLatch finish = new CountDownLatch(1);

        @GET
        public String root() {
            return "the REST API";
        }

        @GET
        @Path("console/api/topics")
        public String read() {
            return "read";
        }

        @POST
        @Path("console/api/topics")
        public String change() {
            return "changed";
        }

        @GET
        @Path("console/api/slow")
        public String slow() throws InterruptedException {
            begun.countDown();
            finish.await();
            return "done";
        }
    }

    private void start(ConsoleAccess access) {
        var console = new ConsoleRoutes(access);
        console.serve(() -> Set.of(resource), () -> preloaded.complete(true));
        var rest = new RestRoutes();
        rest.serve(() -> Set.of(resource));
        var fromPeer = new Route(
                exchange -> {
                    exchange.setSourceAddress(new InetSocketAddress(peer, 50_000));
                    return false;
                },
                0,
                exchange -> {});
        var listener = new HttpListener("127.0.0.1", 0);
        var settings = ServerConfig.of(Map.of("http.allowed.hosts", "data.example"), Map.of());
        server = HttpServer.bind(
                listener,
                AllowedHosts.of(settings, listener),
                Stream.of(List.of(fromPeer), console.routes(null), rest.routes())
                        .flatMap(List::stream)
                        .toList(),
                Protection.NONE);
    }

    @AfterEach
    void stop() {
        resource.finish.countDown();
        server.close();
    }

    private Socket send(String methodAndPath, String body, String... headers) throws IOException {
        URI address = URI.create(server.address());
        var client = new Socket(address.getHost(), address.getPort());
        client.setSoTimeout(Patience.LIMIT_MS);
        String request = methodAndPath + " HTTP/1.1\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n"
                + String.join("\r\n", headers) + "\r\n\r\n" + body;
        client.getOutputStream().write(request.getBytes(UTF_8));
        return client;
    }

    private static String answer(Socket client) throws IOException {
        try (client) {
            return new String(client.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private String get(String path, String... headers) throws IOException {
        return answer(send("GET " + path, "", headers));
    }

    @Test
    void leads_only_browsers_from_the_root_to_the_page() throws IOException {
        start(ConsoleAccess.LOOPBACK);

        assertThat(get("/", LOCAL, BROWSER)).startsWith("HTTP/1.1 302 ").contains("Location: console/");
        assertThat(get("/console", LOCAL)).contains("Location: console/");
        for (String accept : List.of("*/*", "application/json", "text/html, image/gif, image/jpeg, */*; q=0.2")) {
            assertThat(get("/", LOCAL, "Accept: " + accept)).endsWith("the REST API");
        }
    }

    @Test
    void serves_the_page_under_its_policy_and_lets_browsers_revalidate_it() throws IOException {
        start(ConsoleAccess.LOOPBACK);

        String page = get("/console/", LOCAL);
        String tag = Pattern.compile("ETag: (\\S+)")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(page)
                .contains("script-src 'self';", "frame-ancestors 'none'", "nosniff", "no-cache", "<title>Millrace")
                .doesNotContain("unsafe-");
        assertThat(get("/console/", LOCAL, "If-None-Match: " + tag)).startsWith("HTTP/1.1 304 ");
        assertThat(get("/console/main.js", LOCAL, "If-None-Match: " + tag)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void lets_browsers_keep_the_files_of_this_build_only() throws IOException {
        start(ConsoleAccess.LOOPBACK);

        List<String> links = Pattern.compile("(?:href|src)=\"(.+?)\"")
                .matcher(get("/console/", LOCAL))
                .results()
                .map(link -> link.group(1))
                .toList();

        assertThat(links)
                .anyMatch(link -> link.endsWith("/vendor/preact.js"))
                .anyMatch(link -> link.endsWith("/ui/table.js"));
        for (String link : links) {
            assertThat(get("/console/" + link, LOCAL))
                    .as(link)
                    .startsWith("HTTP/1.1 200 ")
                    .contains("immutable");
        }
        assertThat(get("/console/main.js", LOCAL)).contains("no-cache").doesNotContain("immutable");
        assertThat(get("/console/v0/main.js", LOCAL))
                .startsWith("HTTP/1.1 404 ")
                .doesNotContain("immutable");
    }

    @Test
    void the_first_page_starts_the_preload() throws Exception {
        start(ConsoleAccess.LOOPBACK);
        assertThat(preloaded).isNotDone();

        get("/console/", LOCAL);

        assertThat(preloaded).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void serves_nothing_else_from_the_jars() throws IOException {
        start(ConsoleAccess.LOOPBACK);

        for (String path : List.of("WebFiles.class", "../web/main.js", "%2e%2e/web/main.js", "lib", "missing.js")) {
            assertThat(get("/console/" + path, LOCAL)).as(path).startsWith("HTTP/1.1 404 ");
        }
    }

    @Test
    void answers_neither_another_machine_nor_a_proxy_by_default() throws IOException {
        start(ConsoleAccess.LOOPBACK);

        for (String path : List.of("/console/", "/console/api/topics")) {
            peer = "127.0.0.1";
            assertThat(get(path, "Host: [::1]:8083")).startsWith("HTTP/1.1 200 ");
            assertThat(get(path, LOCAL, "X-Forwarded-For: 192.0.2.7")).startsWith("HTTP/1.1 403 ");
            assertThat(get(path, "Host: data.example")).startsWith("HTTP/1.1 403 ");
            peer = "192.0.2.7";
            assertThat(get(path, LOCAL)).startsWith("HTTP/1.1 403 ").contains("set console.access to open");
        }
        assertThat(get("/", LOCAL)).endsWith("the REST API");
    }

    @Test
    void answers_another_machine_when_it_is_open() throws IOException {
        start(ConsoleAccess.OPEN);
        peer = "192.0.2.7";

        assertThat(get("/console/api/topics", "Host: data.example")).endsWith("read");
    }

    @Test
    void leaves_browsers_to_the_rest_api_when_it_is_off() throws IOException {
        start(ConsoleAccess.OFF);

        assertThat(get("/", LOCAL, BROWSER)).endsWith("the REST API");
        assertThat(get("/console/", LOCAL)).startsWith("HTTP/1.1 404 ");
        assertThat(get("/console/api/topics", LOCAL)).startsWith("HTTP/1.1 404 ");
    }

    @Test
    void lets_another_site_link_to_the_page_but_not_to_its_routes() throws IOException {
        start(ConsoleAccess.LOOPBACK);

        for (String site : List.of("Sec-Fetch-Site: cross-site", "Sec-Fetch-Site: same-site")) {
            assertThat(get("/console/", LOCAL, site, "Sec-Fetch-Dest: document"))
                    .startsWith("HTTP/1.1 200 ");
            assertThat(get("/console/api/topics", LOCAL, site, "Sec-Fetch-Dest: document"))
                    .startsWith("HTTP/1.1 403 ");
            assertThat(get("/", LOCAL, site, "Sec-Fetch-Dest: image")).startsWith("HTTP/1.1 403 ");
            assertThat(get("/", LOCAL, site, "Origin: http://data.example")).endsWith("the REST API");
        }
    }

    @Test
    void asks_a_browser_without_fetch_metadata_for_its_referrer() throws IOException {
        start(ConsoleAccess.OPEN);
        String host = "Host: data.example";
        String agent = "User-Agent: Mozilla/5.0";

        assertThat(get("/console/api/topics", host, agent, "Referer: http://data.example/console/"))
                .endsWith("read");
        assertThat(get("/console/api/topics", host, agent, "Referer: http://data.example.other.example/"))
                .startsWith("HTTP/1.1 403 ");
        assertThat(get("/console/api/topics", host, agent)).startsWith("HTTP/1.1 403 ");
    }

    @Test
    void takes_only_json_bodies() throws IOException {
        start(ConsoleAccess.LOOPBACK);
        String post = "POST /console/api/topics";

        assertThat(answer(send(post, "{}", LOCAL, "Content-Type: application/json; charset=utf-8")))
                .endsWith("changed");
        assertThat(answer(send(post, "{}", LOCAL, "Content-Type: text/plain"))).startsWith("HTTP/1.1 415 ");
        assertThat(answer(send(post, "{}", LOCAL))).startsWith("HTTP/1.1 415 ");
    }

    @Test
    void fifty_tabs_with_hanging_requests_hold_up_neither_the_rest_api_nor_the_page() throws Exception {
        start(ConsoleAccess.LOOPBACK);
        List<Socket> hanging = new ArrayList<>();
        for (int request = 0; request < 50 * 3; request++) {
            hanging.add(send("GET /console/api/slow", "", LOCAL));
        }
        resource.begun.await();

        assertThat(get("/", LOCAL)).endsWith("the REST API");
        assertThat(get("/console/", LOCAL)).startsWith("HTTP/1.1 200 ");

        resource.finish.countDown();
        for (Socket tab : hanging) {
            assertThat(answer(tab)).endsWith("done");
        }
    }
}
