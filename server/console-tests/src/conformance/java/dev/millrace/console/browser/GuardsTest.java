package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.millrace.testing.Patience;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tries each route from the pages of other sites, and from another address. */
class GuardsTest extends BrowserCase {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Sends one request of each kind to {@code target + KIND}. */
    private static final String REQUESTS = """
            const [target] = arguments;
            const add = (tag, properties) => document.body.appendChild(Object.assign(document.createElement(tag), properties));
            add('img', { src: target + 'image', referrerPolicy: 'no-referrer' });
            add('script', { src: target + 'script' });
            add('iframe', { src: target + 'frame' });
            add('iframe', { name: 'answer' });
            add('form', { action: target + 'form', method: 'POST', enctype: 'text/plain', target: 'answer' }).submit();
            navigator.sendBeacon(target + 'beacon');
            return Promise.allSettled([
              fetch(target + 'read'),
              fetch(target + 'text', { method: 'POST', mode: 'no-cors', body: '{}', referrerPolicy: 'no-referrer' }),
              fetch(target + 'preflight', { method: 'DELETE', headers: { 'Content-Type': 'application/json' } }),
            ]).then(() => null);
            """;

    private static final List<String> KINDS =
            List.of("image", "script", "frame", "form", "beacon", "read", "text", "preflight");

    @Test
    void knows_the_routes_of_the_console_and_of_the_rest_api() {
        assertThat(Route.ALL)
                .contains(
                        new Route("POST", "/console/api/topics/empty"),
                        new Route("GET", "/console/api/history"),
                        new Route("PUT", "/connectors/{connector}/stop"));
    }

    /** A page can't see the status of such a request. So a stand-in records Chromium's headers, and the test repeats them. */
    @Test
    void each_route_refuses_each_kind_of_request_of_another_site() throws Exception {
        Map<String, List<String>> headersByKind = new ConcurrentHashMap<>();
        try (var site = new Site(exchange -> {});
                var standIn = new Site(exchange -> headersByKind.put(
                        exchange.getRequestURI().getPath().substring(1),
                        exchange.getRequestHeaders().entrySet().stream()
                                .filter(header -> !header.getKey().equalsIgnoreCase("Content-Length"))
                                .map(header -> header.getKey() + ": "
                                        + header.getValue().get(0))
                                .toList()))) {
            browser.expectError(standIn.url());
            // The first differs from the stand-in by its port alone.
            for (String page : List.of(site.url(), site.url().replace("127.0.0.1", "localhost"))) {
                headersByKind.clear();
                browser.driver().get(page);
                browser.script(REQUESTS, standIn.url());
                browser.until(() -> assertThat(headersByKind.keySet()).containsAll(KINDS));
                for (String kind : KINDS) {
                    requireStatus(403, Route.ALL.stream(), LOOPBACK, headersByKind.get(kind));
                }

                browser.script("location.href = arguments[0]", standIn.url() + "link");
                browser.until(() -> assertThat(headersByKind).containsKey("link"));
                requireStatus(403, Route.ALL.stream().filter(Route::isOfConsole), LOOPBACK, headersByKind.get("link"));
            }
        }
    }

    @Test
    void another_site_can_neither_call_nor_frame_the_console() throws Exception {
        server.createTopic("guards-foreign", 1);
        server.send("guards-foreign", "stays");
        browser.expectError(server.url());
        try (var site = new Site(exchange -> {})) {
            browser.driver().get(site.url());
            browser.script("""
                    const [page] = arguments;
                    const frame = document.body.appendChild(Object.assign(document.createElement('iframe'), { src: page }));
                    return Promise.allSettled([
                      new Promise(loaded => frame.onload = loaded),
                      fetch(page + 'api/topics/empty?name=guards-foreign', { method: 'POST', mode: 'no-cors' }),
                    ]).then(() => null);
                    """, server.url() + "/console/");

            browser.driver().switchTo().frame(0);
            assertThat(browser.driver().getPageSource()).doesNotContain("main.js");
        } finally {
            browser.driver().switchTo().defaultContent();
        }
        var partition = new TopicPartition("guards-foreign", 0);
        assertThat(server.admin()
                        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                        .partitionResult(partition)
                        .get()
                        .offset())
                .isZero();
    }

    /** After DNS rebinding, the browser takes the server for the page's own site. */
    @Test
    void each_route_refuses_a_foreign_host_name() throws Exception {
        requireStatus(
                421, Route.ALL.stream(), LOOPBACK, List.of("Host: rebound.example", "Sec-Fetch-Site: same-origin"));
    }

    @Test
    void the_console_refuses_a_client_with_another_address() throws Exception {
        Optional<InetAddress> own = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst();
        assumeThat(own).as("an address of this machine besides loopback").isPresent();
        List<String> headers = List.of("Host: localhost");

        requireStatus(200, Stream.of(new Route("GET", "/")), own.orElseThrow(), headers);
        requireStatus(
                403,
                Stream.concat(
                        Stream.of(new Route("GET", "/console/")),
                        Route.ALL.stream().filter(Route::isOfConsole)),
                own.orElseThrow(),
                headers);
    }

    @Test
    void the_page_runs_no_inline_script_and_makes_no_element_of_text() {
        browser.open("#/nothing");
        browser.expectError("Trusted");

        assertThat(browser.script("""
                        const button = document.createElement('button');
                        const attempts = [() => button.innerHTML = arguments[0], () => button.setAttribute('onclick', '1'),
                          () => document.createElement('script').text = '1'];
                        return attempts.map(attempt => { try { attempt(); } catch (refusal) { return refusal.name; } }).join();
                        """, HOSTILE)).isEqualTo("TypeError,TypeError,TypeError");
    }

    /** Uses a socket, since Java's HTTP client chooses both the client's address and the header Host. */
    private static void requireStatus(int status, Stream<Route> routes, InetAddress from, List<String> headers)
            throws IOException {
        for (Route route : routes.toList()) {
            String request = route.method() + " " + route.pathFor("guards-none") + " HTTP/1.1\r\n"
                    + String.join("\r\n", headers) + "\r\n\r\n";
            try (var client = new Socket(LOOPBACK, URI.create(server.url()).getPort(), from, 0)) {
                client.setSoTimeout(Patience.LIMIT_MS);
                client.getOutputStream().write(request.getBytes(US_ASCII));
                assertThat(new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII)).readLine())
                        .as("the answer to %s", request)
                        .startsWith("HTTP/1.1 " + status);
            }
        }
    }

    /** Serves an empty page on another port. */
    private static final class Site implements AutoCloseable {

        private final HttpServer http = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);

        Site(HttpHandler observer) throws IOException {
            http.createContext("/", exchange -> {
                observer.handle(exchange);
                exchange.getResponseHeaders().add("Content-Type", "text/html");
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            http.start();
        }

        String url() {
            return "http://127.0.0.1:" + http.getAddress().getPort() + "/";
        }

        @Override
        public void close() {
            http.stop(0);
        }
    }
}
