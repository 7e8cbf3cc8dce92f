package dev.millrace.connector.social;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import dev.millrace.connector.social.source.feed.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** X's filtered stream. Every post matches, a backfill repeats all posts, and rules are listed one per page. */
final class LocalX extends LocalHttpNetwork {

    record Rule(String id, String value, String tag) {}

    final List<Rule> rules = new CopyOnWriteArrayList<>();

    private final StringBuilder backfill = new StringBuilder();

    @Override
    public Map<String, String> settings(int port) {
        return Map.of(
                "network",
                "x",
                "topic",
                "posts",
                "url",
                "http://127.0.0.1:" + port,
                "access.token",
                TOKEN,
                "x.rules",
                "#java",
                "x.backfill.minutes",
                "5");
    }

    @Override
    public synchronized void publish(int number) {
        Instant time = START.plusMillis(number);
        String message = """
                {"data":{"id":"%d","created_at":"%s","author_id":"7","text":"%d #Java",\
                "entities":{"hashtags":[{"tag":"Java"}]}},"includes":{"users":[{"id":"7","username":"ada"}]}}""".formatted((time.toEpochMilli() - 1288834974657L) << 22, time, number);
        backfill.append(message).append("\r\n");
        send(message);
    }

    @Override
    public void send(String message) {
        write("\r\n" + message + "\r\n");
    }

    @Override
    void answer(HttpExchange exchange, Map<String, String> query) throws IOException {
        switch (exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath()) {
            case "GET /2/tweets/search/stream" ->
                openStream(exchange, "\r\n" + (query.containsKey("backfill_minutes") ? backfill : ""));
            case "GET /2/tweets/search/stream/rules" ->
                respond(exchange, 200, Json.write(page(Integer.parseInt(query.getOrDefault("pagination_token", "0")))));
            case "POST /2/tweets/search/stream/rules" ->
                respond(exchange, 200, Json.write(change(new ObjectMapper().readTree(exchange.getRequestBody()))));
            default -> respond(exchange, 404, "");
        }
    }

    private Map<String, ?> page(int index) {
        return index == rules.size()
                ? Map.of("meta", Map.of("result_count", 0))
                : Map.of("data", List.of(rules.get(index)), "meta", Map.of("next_token", "" + (index + 1)));
    }

    private Map<String, ?> change(JsonNode change) {
        change.at("/delete/ids").forEach(id -> rules.removeIf(rule -> rule.id().equals(id.asText())));
        for (JsonNode rule : change.path("add")) {
            String value = rule.path("value").asText();
            if (value.contains(" AND ")) {
                return Map.of(
                        "errors",
                        List.of(Map.of(
                                "value", value, "title", "UnprocessableEntity", "details", List.of("Ambiguous AND"))));
            }
            rules.add(new Rule("new", value, rule.path("tag").asText()));
        }
        return Map.of("meta", Map.of());
    }
}
