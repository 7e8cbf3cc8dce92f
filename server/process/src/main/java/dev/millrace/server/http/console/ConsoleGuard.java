package dev.millrace.server.http.console;

import dev.millrace.server.config.ConsoleAccess;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.http.HostCheck;
import dev.millrace.server.http.Refusal;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.StatusCodes;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Refuses requests to the console from other machines and from other sites' pages, and limits what its answers may do. */
final class ConsoleGuard implements HttpHandler {

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'";

    private static final List<String> PROXY_HEADERS =
            List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP", "Via");

    private static final Pattern LOOPBACK_HOST =
            Pattern.compile("(?i)((.+\\.)?localhost\\.?|127(\\.\\d+){3}|0\\.0\\.0\\.0|\\[(::1?|(0:){7}1)])(:\\d*)?");

    private final ConsoleAccess access;
    private final HttpHandler next;

    ConsoleGuard(ConsoleAccess access, HttpHandler next) {
        this.access = access;
        this.next = next;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        exchange.getResponseHeaders()
                .put(Headers.CONTENT_SECURITY_POLICY, POLICY)
                .put(Headers.X_CONTENT_TYPE_OPTIONS, "nosniff")
                .put(Headers.REFERRER_POLICY, "same-origin")
                .put(Headers.CACHE_CONTROL, "no-store")
                .put(new HttpString("Cross-Origin-Resource-Policy"), "same-origin");
        boolean api = ConsoleRoutes.isApi(exchange.getRequestPath());
        if (access == ConsoleAccess.OFF) {
            Refusal.send(
                    exchange,
                    StatusCodes.NOT_FOUND,
                    "The console is switched off: set " + ServerConfig.CONSOLE_ACCESS + " to loopback or open");
        } else if (access == ConsoleAccess.LOOPBACK && !isLocal(exchange)) {
            Refusal.send(
                    exchange,
                    StatusCodes.FORBIDDEN,
                    "The console answers only on localhost: use an SSH tunnel, or set " + ServerConfig.CONSOLE_ACCESS
                            + " to open");
        } else if (api && isForeign(exchange.getRequestHeaders())) {
            Refusal.send(
                    exchange,
                    StatusCodes.FORBIDDEN,
                    "Only the console's own page may call this route: open " + ConsoleRoutes.PATH);
        } else if (api && !isEmptyOrJson(exchange)) {
            Refusal.send(
                    exchange,
                    StatusCodes.UNSUPPORTED_MEDIA_TYPE,
                    "The body is not declared as JSON: send Content-Type: application/json");
        } else {
            next.handleRequest(exchange);
        }
    }

    /** A reverse proxy on this machine connects from loopback too. Its headers, or the public name in Host, reveal it. */
    private static boolean isLocal(HttpServerExchange exchange) {
        HeaderMap headers = exchange.getRequestHeaders();
        String host = headers.getFirst(Headers.HOST);
        return exchange.getSourceAddress().getAddress().isLoopbackAddress()
                && PROXY_HEADERS.stream().noneMatch(headers::contains)
                && (host == null || LOOPBACK_HOST.matcher(host).matches());
    }

    /**
     * Browsers send Sec-Fetch-Site only to localhost and over TLS. Elsewhere a browser has to name the console's page as
     * its referrer: another page can leave that header out, but can't forge it or the user agent.
     */
    private static boolean isForeign(HeaderMap headers) {
        String site = headers.getFirst(HostCheck.FETCH_SITE);
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        String referrer = headers.getFirst(Headers.REFERER);
        if (referrer == null) {
            return String.valueOf(headers.getFirst(Headers.USER_AGENT)).startsWith("Mozilla/");
        }
        String own = "://" + headers.getFirst(Headers.HOST) + "/";
        return !referrer.startsWith("http" + own) && !referrer.startsWith("https" + own);
    }

    /** A form can't send JSON, and a script of another site can't without asking first. */
    private static boolean isEmptyOrJson(HttpServerExchange exchange) {
        HeaderMap headers = exchange.getRequestHeaders();
        String type = headers.getFirst(Headers.CONTENT_TYPE);
        return type == null
                ? exchange.getRequestContentLength() <= 0 && !headers.contains(Headers.TRANSFER_ENCODING)
                : type.toLowerCase(Locale.ROOT).split(";", -1)[0].strip().equals("application/json");
    }
}
