package dev.millrace.server.http;

import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.ServerConfig;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.StatusCodes;

/** Refuses requests that a foreign web page makes a browser send. */
public final class HostCheck implements HttpHandler {

    public static final String FETCH_SITE = "Sec-Fetch-Site";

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
        } else if (origin == null && isEmbeddedElsewhere(exchange.getRequestHeaders()) && !allowed.allowsAnyOrigin()) {
            Refusal.send(
                    exchange,
                    StatusCodes.FORBIDDEN,
                    "Web pages of other sites may not embed this server's answers: open the address in a tab");
        } else {
            next.handleRequest(exchange);
        }
    }

    /** A request for an image, a script or a frame has no Origin. A link that the user follows stays allowed. */
    private static boolean isEmbeddedElsewhere(HeaderMap headers) {
        String site = headers.getFirst(FETCH_SITE);
        return ("cross-site".equals(site) || "same-site".equals(site))
                && !"document".equals(headers.getFirst("Sec-Fetch-Dest"));
    }
}
