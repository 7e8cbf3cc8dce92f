package dev.millrace.server.http;

import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;

/**
 * Has the browser ask for a password when a REST extension refuses the console's page. Kafka's extension for Basic
 * authentication answers without the challenge that browsers need.
 */
final class LoginPrompt implements HttpHandler {

    private final HttpHandler next;

    LoginPrompt(HttpHandler next) {
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        if ("millrace-console".equals(exchange.getRequestHeaders().getFirst("X-Requested-With"))) {
            exchange.addResponseCommitListener(LoginPrompt::challenge);
        }
        next.handleRequest(exchange);
    }

    private static void challenge(HttpServerExchange exchange) {
        if (exchange.getStatusCode() == StatusCodes.UNAUTHORIZED
                && !exchange.getResponseHeaders().contains(Headers.WWW_AUTHENTICATE)) {
            exchange.getResponseHeaders().put(Headers.WWW_AUTHENTICATE, "Basic realm=\"Millrace\", charset=\"UTF-8\"");
        }
    }
}
