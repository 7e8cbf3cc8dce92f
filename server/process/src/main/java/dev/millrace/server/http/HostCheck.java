package dev.millrace.server.http;

import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.ServerConfig;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;

/** Refuses requests that a foreign web page makes a browser send. */
final class HostCheck implements HttpHandler {

    private final AllowedHosts allowed;
    private final HttpHandler next;

    HostCheck(AllowedHosts allowed, HttpHandler next) {
        this.allowed = allowed;
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        String host = exchange.getRequestHeaders().getFirst(Headers.HOST);
        String origin = exchange.getRequestHeaders().getFirst(Headers.ORIGIN);
        if (host != null && !allowed.allowsHost(host)) { // Browsers always send one; some health checks don't.
            Refusal.send(
                    exchange,
                    Refusal.MISDIRECTED_REQUEST,
                    "This server is not known as " + host + ": if that is one of its names, add it to "
                            + ServerConfig.HTTP_ALLOWED_HOSTS);
        } else if (origin != null && !allowed.allowsOrigin(origin, host == null ? "" : host)) {
            Refusal.send(
                    exchange,
                    StatusCodes.FORBIDDEN,
                    "Web pages of " + origin + " may not call this server: to allow it, add the host name to "
                            + ServerConfig.HTTP_ALLOWED_HOSTS);
        } else {
            next.handleRequest(exchange);
        }
    }
}
