package dev.millrace.connector.social;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.millrace.connector.social.source.feed.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts that Mastodon and X share: a bearer token, endless responses, and scripted errors. */
abstract class LocalHttpNetwork implements LocalNetwork {

    static {
        // Otherwise each response waits 40 ms for a delayed ACK.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private record Refusal(int status, Map<String, String> headers) {}

    private final HttpServer server;
    private final List<HttpExchange> streams = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();

    LocalHttpNetwork() {
        try {
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.start();
    }

    abstract void answer(HttpExchange exchange, Map<String, String> query) throws IOException;

    /** Answers one more request with this error. */
    void refuse(int status, Map<String, String> headers) {
        refusals.add(new Refusal(status, headers));
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        Refusal refusal = refusals.poll();
        if (refusal != null) {
            refusal.headers().forEach(exchange.getResponseHeaders()::add);
            respond(exchange, refusal.status(), "<html>Sorry</html>");
        } else if (!("Bearer " + TOKEN).equals(authorization)) {
            // Worse than the real servers: it repeats the token, in a second line.
            respond(exchange, 401, Json.write(Map.of("error", "Invalid:\n" + authorization)));
        } else {
            String query = exchange.getRequestURI().getQuery();
            answer(
                    exchange,
                    Stream.ofNullable(query)
                            .flatMap(all -> Stream.of(all.split("&")))
                            .map(pair -> pair.split("="))
                            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        }
    }

    static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    void openStream(HttpExchange exchange, String start) throws IOException {
        requests.add(exchange.getRequestURI().toString());
        exchange.sendResponseHeaders(200, 0);
        streams.add(exchange);
        write(exchange, start);
    }

    synchronized void write(String text) {
        streams.forEach(stream -> write(stream, text));
    }

    private void write(HttpExchange stream, String text) {
        try {
            stream.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
            stream.getResponseBody().flush();
        } catch (IOException clientHasLeft) {
            streams.remove(stream);
        }
    }

    synchronized void endStreams() {
        streams.forEach(HttpExchange::close);
        streams.clear();
    }

    @Override
    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public int openStreams() {
        return streams.size();
    }

    @Override
    public List<String> streamRequests() {
        return requests;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
