package dev.millrace.server.http.guard;

import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.Cookie;
import io.undertow.util.Headers;
import java.util.Optional;

/** Reads and writes the cookie with the id of a console's session. */
final class SessionCookie {

    private SessionCookie() {}

    /**
     * Returns whether the console's page has sent the request. No other site's page can set this header: a browser would first
     * ask the server, which allows no such thing.
     */
    static boolean isFromConsole(HttpServerExchange exchange) {
        return "millrace-console".equals(exchange.getRequestHeaders().getFirst("X-Requested-With"));
    }

    /** Ignores the cookie on other requests. SameSite alone would trust pages on other ports and subdomains. */
    static Optional<String> read(HttpServerExchange exchange) {
        return isFromConsole(exchange)
                ? Optional.ofNullable(exchange.getRequestCookie(name(exchange))).map(Cookie::getValue)
                : Optional.empty();
    }

    static void write(HttpServerExchange exchange, String sessionId) {
        set(exchange, sessionId, "");
    }

    static void remove(HttpServerExchange exchange) {
        set(exchange, "", "; Max-Age=0");
    }

    /** Behind a proxy that ends TLS, only the page's origin tells that the browser uses it. */
    private static void set(HttpServerExchange exchange, String value, String lifetime) {
        String origin = String.valueOf(exchange.getRequestHeaders().getFirst(Headers.ORIGIN));
        String secure = isHttps(exchange) || origin.startsWith("https://") ? "; Secure" : "";
        exchange.getResponseHeaders()
                .add(
                        Headers.SET_COOKIE,
                        name(exchange) + "=" + value + "; Path=/; HttpOnly; SameSite=Strict" + secure + lifetime);
    }

    /** Nodes on one host share a browser's cookies, so the name has the port. The prefix keeps other hosts from setting it. */
    private static String name(HttpServerExchange exchange) {
        return (isHttps(exchange) ? "__Host-" : "") + "millrace-"
                + exchange.getDestinationAddress().getPort();
    }

    private static boolean isHttps(HttpServerExchange exchange) {
        return exchange.getConnection().getSslSession() != null;
    }
}
