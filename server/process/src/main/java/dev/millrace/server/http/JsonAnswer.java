package dev.millrace.server.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.undertow.io.IoCallback;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import java.nio.ByteBuffer;

/** Sends a value as JSON, for routes without JAX-RS. Any thread. */
public final class JsonAnswer {

    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonAnswer() {}

    public static void send(HttpServerExchange exchange, Object value) throws JsonProcessingException {
        send(exchange, value, IoCallback.END_EXCHANGE);
    }

    static void send(HttpServerExchange exchange, Object value, IoCallback sent) throws JsonProcessingException {
        byte[] body = JSON.writeValueAsBytes(value);
        exchange.getResponseHeaders().put(Headers.CONTENT_TYPE, "application/json");
        exchange.setResponseContentLength(body.length);
        exchange.getResponseSender().send(ByteBuffer.wrap(body), sent);
    }
}
