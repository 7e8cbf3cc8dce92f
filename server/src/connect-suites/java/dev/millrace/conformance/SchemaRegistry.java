package dev.millrace.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Stands in for Apicurio Registry: stores schemas and returns them by id. */
final class SchemaRegistry implements AutoCloseable {

    private final List<String> schemas = new ArrayList<>();
    private final HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", Server.nextPort()), 0);

    SchemaRegistry() throws IOException {
        http.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = answer(exchange).getBytes(UTF_8);
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        http.start();
    }

    private String answer(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("POST")) {
            JsonNode body = Rest.JSON.readTree(exchange.getRequestBody());
            schemas.add(body.has("content") ? body.get("content").asText() : body.toString());
            return Rest.JSON.writeValueAsString(
                    Map.of("id", "schema", "version", "1", "globalId", schemas.size(), "contentId", schemas.size()));
        }
        String last = Path.of(exchange.getRequestURI().getPath()).getFileName().toString();
        return last.equals("references") ? "[]" : schemas.get(Integer.parseInt(last) - 1);
    }

    String url() {
        return "http://127.0.0.1:" + http.getAddress().getPort() + "/apis/registry/v2";
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
