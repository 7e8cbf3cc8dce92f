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
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** Passes requests on to a node, and answers some of them with a fault. Thread-safe. */
final class FaultyProxy implements AutoCloseable {

    /** The answer to a request. */
    enum Fault {
        NONE(0),
        STATUS_400(400),
        STATUS_409(409),
        STATUS_429(429),
        STATUS_502(502),
        STATUS_503(503),
        /** The connection ends before the node has the request. */
        LOST_REQUEST(0),
        /** The node handles the request, and the connection ends without a response. */
        LOST_RESPONSE(0),
        /** The node handles the request, and the response never comes. */
        TIME_OUT(0),
        /** The node gets every second change of a bulk request; the others are refused. */
        BUSY(0),
        /** The point in time of a search ends before the search. */
        EXPIRED(0);

        private final int status;

        Fault(int status) {
            this.status = status;
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicInteger requests = new AtomicInteger();
    private final Map<String, Object> refusals = new ConcurrentHashMap<>();
    private final HttpServer server;
    private final String target;
    private final IntFunction<Fault> faults;

    /** @param faults returns the fault of a request by its number */
    FaultyProxy(String target, IntFunction<Fault> faults) throws IOException {
        this.target = target;
        this.faults = faults;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.setExecutor(threads);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Refuses each request that has a text in its body, as another version of Elasticsearch would. */
    void refuse(String text, String type, String reason) {
        refusals.put(text, Map.of("error", Map.of("type", type, "reason", reason)));
    }

    int requests() {
        return requests.get();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            for (Map.Entry<String, Object> refusal : refusals.entrySet()) {
                if (new String(body, StandardCharsets.UTF_8).contains(refusal.getKey())) {
                    respond(exchange, 400, JSON.writeValueAsBytes(refusal.getValue()));
                    return;
                }
            }
            Fault fault = faults.apply(requests.incrementAndGet());
            if (fault == Fault.LOST_REQUEST) {
                return;
            }
            if (fault.status > 0) {
                respond(exchange, fault.status, "{\"error\":\"a fault\"}".getBytes(StandardCharsets.UTF_8));
                return;
            }
            boolean isBulk = exchange.getRequestURI().getPath().endsWith("/_bulk");
            if (fault == Fault.BUSY && isBulk) {
                respond(exchange, 200, halfOf(exchange, body));
                return;
            }
            if (fault == Fault.EXPIRED && exchange.getRequestURI().getPath().equals("/_search")) {
                String pit = JSON.readTree(body).path("pit").path("id").asText();
                forward("DELETE", "/_pit", "application/json", JSON.writeValueAsBytes(Map.of("id", pit)));
            }
            HttpResponse<byte[]> response = forward(exchange, body);
            if (fault == Fault.TIME_OUT) {
                closed.await();
            }
            if (fault != Fault.LOST_RESPONSE && fault != Fault.TIME_OUT) {
                respond(exchange, response.statusCode(), response.body());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private HttpResponse<byte[]> forward(HttpExchange exchange, byte[] body) throws IOException, InterruptedException {
        return forward(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                exchange.getRequestHeaders().getFirst("Content-Type"),
                body);
    }

    private HttpResponse<byte[]> forward(String method, String path, String type, byte[] body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(target + path))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        if (type != null) {
            request.header("Content-Type", type).header("Accept", type.contains("compatible-with") ? COMPATIBLE : type);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private static final String COMPATIBLE = "application/vnd.elasticsearch+json;compatible-with=8";

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.getResponseHeaders().add("X-Elastic-Product", "Elasticsearch");
        exchange.getResponseHeaders().add("Content-Type", COMPATIBLE);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private byte[] halfOf(HttpExchange exchange, byte[] body) throws IOException, InterruptedException {
        StringBuilder kept = new StringBuilder();
        List<String> actions = new ArrayList<>();
        String[] lines = new String(body, StandardCharsets.UTF_8).split("\n");
        for (int i = 0; i < lines.length; i++) {
            String action = JSON.readTree(lines[i]).fieldNames().next();
            String change = action.equals("delete") ? lines[i] : lines[i] + "\n" + lines[++i];
            if (actions.size() % 2 == 0) {
                kept.append(change).append('\n');
            }
            actions.add(action);
        }
        JsonNode written = JSON.readTree(forward(exchange, kept.toString().getBytes(StandardCharsets.UTF_8))
                .body());
        ObjectNode response = JSON.createObjectNode().put("took", 1).put("errors", true);
        ArrayNode items = response.putArray("items");
        for (int i = 0; i < actions.size(); i++) {
            if (i % 2 == 0) {
                items.add(written.path("items").path(i / 2));
            } else {
                ObjectNode item = items.addObject().putObject(actions.get(i));
                item.put("_index", "x").put("_id", "x").put("status", 429);
                item.putObject("error")
                        .put("type", "es_rejected_execution_exception")
                        .put("reason", "a fault");
            }
        }
        return JSON.writeValueAsBytes(response);
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
