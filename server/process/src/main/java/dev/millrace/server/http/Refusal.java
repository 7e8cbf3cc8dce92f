package dev.millrace.server.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.millrace.connect.rest.ErrorMapper;
import dev.millrace.rows.contract.problem.Code;
import io.undertow.io.IoCallback;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HttpString;

/** Answers requests that don't reach the JAX-RS resources, with the same form of body as the resources' errors. */
public final class Refusal {

    static final int MISDIRECTED_REQUEST = 421;

    static final String STOPPING = "This server is stopping: try again later";

    private Refusal() {}

    static HttpHandler always(int status, String message) {
        return exchange -> send(exchange, status, message);
    }

    public static void send(HttpServerExchange exchange, int status, String message) throws JsonProcessingException {
        send(exchange, status, message, IoCallback.END_EXCHANGE);
    }

    static void send(HttpServerExchange exchange, int status, String message, IoCallback sent)
            throws JsonProcessingException {
        exchange.getResponseHeaders().put(new HttpString(ErrorMapper.PROBLEM), Code.OTHER.name());
        JsonAnswer.send(exchange.setStatusCode(status), new ErrorMapper.Body(status, message), sent);
    }
}
