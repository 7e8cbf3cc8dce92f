package dev.millrace.connector.social;

import com.sun.net.httpserver.HttpExchange;
import dev.millrace.connector.social.source.feed.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Mastodon's public timeline and the list 7, as a stream and in pages. */
final class LocalMastodon extends LocalHttpNetwork {

    volatile String streamingUrl = "";
    volatile String liveFeeds = "public";
    volatile boolean mayReadLists = true;
    volatile Runnable beforeStream = () -> {};
    volatile Runnable afterStream = () -> {};
    final Queue<Supplier<Map<String, String>>> pageHeaders = new ConcurrentLinkedQueue<>();

    private final TreeMap<Long, String> statuses = new TreeMap<>();

    @Override
    public Map<String, String> settings(int port) {
        return Map.of(
                "network", "mastodon", "topic", "posts", "url", "http://127.0.0.1:" + port, "access.token", TOKEN);
    }

    @Override
    public synchronized void publish(int number) {
        Instant time = START.plusMillis(number);
        long id = time.toEpochMilli() << 16;
        statuses.put(id, """
                {"id":"%d","created_at":"%s","account":{"acct":"ada"},"reblog":null,"tags":[{"name":"java"}],\
                "content":"<p>%d <a class='hashtag'>#<span>Java</span></a></p>"}""".formatted(id, time, number));
        send(statuses.get(id));
    }

    @Override
    public void send(String message) {
        write(":thump\nevent: delete\ndata: 1\n\nevent: update\ndata: " + message + "\n\n");
    }

    @Override
    void answer(HttpExchange exchange, Map<String, String> query) throws IOException {
        switch (exchange.getRequestURI().getPath()) {
            case "/api/v2/instance" ->
                respond(
                        exchange,
                        200,
                        Json.write(Map.of(
                                "configuration",
                                Map.of(
                                        "urls",
                                        Map.of("streaming", streamingUrl),
                                        "timelines_access",
                                        Map.of("live_feeds", Map.of("local", liveFeeds, "remote", liveFeeds))))));
            case "/api/v1/instance" ->
                respond(exchange, 200, Json.write(Map.of("urls", Map.of("streaming_api", streamingUrl))));
            case "/api/v1/timelines/public" -> page(exchange, query);
            case "/api/v1/timelines/list/7" -> {
                if (mayReadLists) {
                    page(exchange, query);
                } else {
                    respond(exchange, 403, "{\"error\":\"This action is outside the authorized scopes\"}");
                }
            }
            case "/api/v1/streaming/public", "/api/v1/streaming/list" -> {
                beforeStream.run();
                openStream(exchange, ":)\n");
                afterStream.run();
            }
            default -> respond(exchange, 404, "{\"error\":\"Not found\"}");
        }
    }

    private void page(HttpExchange exchange, Map<String, String> query) throws IOException {
        if (!pageHeaders.isEmpty()) {
            pageHeaders.remove().get().forEach(exchange.getResponseHeaders()::add);
        }
        Set<Long> ids = query.containsKey("min_id")
                ? statuses.tailMap(Long.parseLong(query.get("min_id")), false).keySet()
                : statuses.descendingKeySet();
        respond(
                exchange,
                200,
                ids.stream()
                        .limit(Math.min(40, Integer.parseInt(query.get("limit"))))
                        .sorted(Comparator.reverseOrder())
                        .map(statuses::get)
                        .collect(Collectors.joining(",", "[", "]")));
    }
}
