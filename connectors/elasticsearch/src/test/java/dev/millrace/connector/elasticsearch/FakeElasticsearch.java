package dev.millrace.connector.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;

/**
 * Answers bulk requests from memory, with the statuses and versions of Elasticsearch, and with faults that a test scripts.
 * Thread-safe.
 */
final class FakeElasticsearch implements AutoCloseable {

    /** What happens to a request. */
    enum Fault {
        NONE,
        /** Refused before anything is written, with the status of {@link #status}. */
        REFUSED,
        /** Everything is written, and the connection ends without a response. */
        LOST_RESPONSE,
        /** The connection ends before anything is written. */
        LOST_REQUEST,
        /** Each second change is refused with status 429. */
        TOO_BUSY
    }

    private record Stored(long version, JsonNode source) {}

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Map<String, Stored>> indexes = new HashMap<>();
    private final Map<String, Long> deleted = new HashMap<>();
    private final Queue<Fault> faults = new ArrayDeque<>();
    private IntFunction<Fault> faultOfRequest = number -> Fault.NONE;
    private int requests;
    private int generatedIds;
    private int status = 503;
    private volatile boolean hidesMappings;

    FakeElasticsearch() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.setExecutor(threads);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    synchronized FakeElasticsearch with(Fault... next) {
        faults.addAll(java.util.List.of(next));
        return this;
    }

    synchronized FakeElasticsearch refusingWith(int refusal) {
        status = refusal;
        return with(Fault.REFUSED);
    }

    /** Answers as to a user who may only write. */
    void hideMappings() {
        hidesMappings = true;
    }

    /** Sets the faults by the number of the request. */
    synchronized void faults(IntFunction<Fault> faultOf) {
        faultOfRequest = faultOf;
    }

    synchronized int requests() {
        return requests;
    }

    /** Returns the documents of an index as JSON, by id. */
    synchronized Map<String, String> documents(String index) {
        Map<String, String> documents = new TreeMap<>();
        indexes.getOrDefault(index, Map.of())
                .forEach((id, stored) -> documents.put(id, stored.source().toString()));
        return documents;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("X-Elastic-Product", "Elasticsearch");
            exchange.getResponseHeaders().add("Content-Type", "application/vnd.elasticsearch+json;compatible-with=8");
            if (!exchange.getRequestURI().getPath().endsWith("/_bulk")) {
                describe(exchange);
                return;
            }
            Fault fault = nextFault();
            if (fault == Fault.LOST_REQUEST) {
                return;
            }
            if (fault == Fault.REFUSED) {
                respond(
                        exchange,
                        status,
                        "{\"error\":{\"type\":\"fault\",\"reason\":\"scripted\"},\"status\":" + status + "}");
                return;
            }
            String response = bulk(new String(body, StandardCharsets.UTF_8), fault == Fault.TOO_BUSY);
            if (fault != Fault.LOST_RESPONSE) {
                respond(exchange, 200, response);
            }
        }
    }

    /** Answers that each index exists, and maps no new fields. */
    private void describe(HttpExchange exchange) throws IOException {
        if (hidesMappings) {
            respond(exchange, 403, "{\"error\":{\"type\":\"security_exception\"}}");
            return;
        }
        ObjectNode index = JSON.createObjectNode();
        index.putObject(exchange.getRequestURI().getPath().split("/")[1])
                .putObject("mappings")
                .put("dynamic", "false");
        respond(exchange, 200, index.toString());
    }

    private synchronized Fault nextFault() {
        requests++;
        Fault scripted = faults.poll();
        return scripted == null ? faultOfRequest.apply(requests) : scripted;
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    private synchronized String bulk(String body, boolean isBusy) throws IOException {
        ObjectNode response = JSON.createObjectNode().put("took", 1).put("errors", false);
        ArrayNode items = response.putArray("items");
        String[] lines = body.split("\n");
        for (int i = 0; i < lines.length; i++) {
            Map.Entry<String, JsonNode> action =
                    JSON.readTree(lines[i]).properties().iterator().next();
            JsonNode source = action.getKey().equals("delete") ? null : JSON.readTree(lines[++i]);
            boolean isRefused = isBusy && items.size() % 2 == 1;
            int itemStatus = isRefused ? 429 : apply(action.getKey(), action.getValue(), source);
            ObjectNode item = items.addObject().putObject(action.getKey());
            item.put("_index", action.getValue().path("_index").asText())
                    .put("_id", "x")
                    .put("status", itemStatus);
            if (itemStatus >= 300) {
                item.putObject("error")
                        .put("type", itemStatus == 400 ? "document_parsing_exception" : "fault")
                        .put(
                                "reason",
                                itemStatus == 409
                                        ? "current version [" + version(action.getValue())
                                                + "] is higher than the one provided"
                                        : "status " + itemStatus)
                        .putObject("caused_by")
                        .put("type", "cause")
                        .put("reason", "the cause");
            }
        }
        return response.toString();
    }

    private long version(JsonNode target) {
        String index = target.path("_index").asText();
        String id = target.path("_id").asText();
        Stored present = indexes.getOrDefault(index, Map.of()).get(id);
        return Math.max(present == null ? -1 : present.version(), deleted.getOrDefault(index + "/" + id, -1L));
    }

    private int apply(String action, JsonNode target, JsonNode source) {
        Map<String, Stored> index =
                indexes.computeIfAbsent(target.path("_index").asText(), name -> new HashMap<>());
        String id = target.has("_id") ? target.get("_id").asText() : "generated-" + generatedIds++;
        Stored present = index.get(id);
        long version = target.path("version").asLong(-1);
        long newest = version(target);
        if (source != null && source.path("bad").asBoolean()) {
            return 400;
        }
        switch (action) {
            case "create" -> {
                if (present != null) {
                    return 409;
                }
                index.put(id, new Stored(1, source));
            }
            case "index" -> {
                if (version >= 0 && version < newest) {
                    return 409;
                }
                index.put(id, new Stored(version, source));
            }
            case "update" -> {
                ObjectNode merged = present == null
                        ? JSON.createObjectNode()
                        : present.source().deepCopy();
                merged.setAll((ObjectNode) source.get("doc"));
                index.put(id, new Stored(1, merged));
            }
            default -> {
                if (version < newest) {
                    return 409;
                }
                deleted.put(target.path("_index").asText() + "/" + id, version);
                return index.remove(id) == null ? 404 : 200;
            }
        }
        return present == null ? 201 : 200;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
