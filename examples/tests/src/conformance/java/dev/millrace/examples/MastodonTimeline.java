package dev.millrace.examples;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.utils.Utils;

/** Mastodon's public timeline on the loopback address, as a stream and in pages. */
final class MastodonTimeline implements AutoCloseable {

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final TreeMap<Long, String> statuses = new TreeMap<>();
    private final List<HttpExchange> streams = new ArrayList<>();
    private final Instant start = Instant.now();

    MastodonTimeline() throws IOException {
        server.createContext("/api/v2/instance", exchange -> respond(exchange, "{}"));
        server.createContext("/api/v1/timelines/public", this::sendPage);
        server.createContext("/api/v1/streaming/public", this::openStream);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    synchronized void publish(String text) {
        Instant time = start.plusMillis(statuses.size());
        long id = time.toEpochMilli() << 16;
        String status = """
                {"id":"%d","created_at":"%s","account":{"acct":"ada"},"content":"%s"}""".formatted(id, time, text);
        statuses.put(id, status);
        for (HttpExchange stream : List.copyOf(streams)) {
            try {
                write(stream, "event: update\ndata: " + status + "\n\n");
            } catch (IOException clientHasLeft) {
                streams.remove(stream);
            }
        }
    }

    private synchronized void openStream(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        write(exchange, ":)\n");
        streams.add(exchange);
    }

    private synchronized void sendPage(HttpExchange exchange) throws IOException {
        Map<String, String> query = Utils.parseMap(exchange.getRequestURI().getQuery(), "=", "&");
        var later = statuses.tailMap(Long.parseLong(query.getOrDefault("min_id", "0")), false);
        respond(exchange, "[" + String.join(",", later.descendingMap().values()) + "]");
    }

    private static void respond(HttpExchange exchange, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            write(exchange, body);
        }
    }

    private static void write(HttpExchange exchange, String text) throws IOException {
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
