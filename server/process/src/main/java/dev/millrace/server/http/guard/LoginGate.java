package dev.millrace.server.http.guard;

import dev.millrace.connect.access.Caller;
import dev.millrace.server.http.Audit;
import dev.millrace.server.http.CallerFilter;
import dev.millrace.server.http.Gate;
import dev.millrace.server.http.HostCheck;
import dev.millrace.server.http.Https;
import dev.millrace.server.http.Later;
import dev.millrace.server.http.Refusal;
import dev.millrace.server.http.Route;
import dev.millrace.server.http.Rules;
import dev.millrace.server.login.Login;
import dev.millrace.server.login.Logins;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import io.undertow.util.StatusCodes;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Admits a request if its client has logged in and has the role for it, or if its route is open. Thread-safe. */
public final class LoginGate implements Gate {

    /** Enough for the console's login. */
    private static final int OPEN_BODY_BYTES_MAX = 16 << 10;

    private final Logins logins;
    private final Authentication authentication;
    private final Map<Route, CompletableFuture<Rules>> rules = new ConcurrentHashMap<>();

    /** @param https null when no listener has TLS */
    public LoginGate(Logins logins, @Nullable Https https) {
        this.logins = logins;
        this.authentication = new Authentication(logins, https);
    }

    public HttpHandler sessionHandler() {
        return new SessionHandler(logins, authentication);
    }

    @Override
    public void admit(HttpServerExchange exchange, Route route, HttpHandler next) throws Exception {
        if (route.isOpen()) {
            admitAnonymous(exchange, next);
        } else if (isFromAnotherSite(exchange) && !Authentication.hasToken(exchange)) {
            forbid(exchange, null, "A page of another site may not use the browser's login: send a bearer token");
        } else if (!authentication.identify(exchange, login -> authorize(exchange, login, route, next))) {
            Audit.route(exchange, null, "no login");
            Authentication.challenge(
                    exchange,
                    SessionCookie.isFromConsole(exchange)
                            ? SessionHandler.LOG_IN
                            : "This server needs a login: send a password, a bearer token or a client certificate");
        }
    }

    private static void admitAnonymous(HttpServerExchange exchange, HttpHandler next) throws Exception {
        if (exchange.getRequestContentLength() > OPEN_BODY_BYTES_MAX
                || exchange.getRequestHeaders().contains(Headers.TRANSFER_ENCODING)) {
            exchange.setPersistent(false);
            Refusal.send(
                    exchange,
                    StatusCodes.REQUEST_ENTITY_TOO_LARGE,
                    "This route takes a Content-Length of at most " + OPEN_BODY_BYTES_MAX + ": send a smaller body");
        } else {
            CallerFilter.attach(exchange, Optional.empty());
            next.handleRequest(exchange);
        }
    }

    /**
     * A browser adds its certificate or its remembered password to any page's request. {@link HostCheck} lets the pages of
     * allowed hosts through. A link that the user follows stays allowed.
     */
    private static boolean isFromAnotherSite(HttpServerExchange exchange) {
        HeaderMap headers = exchange.getRequestHeaders();
        String site = headers.getFirst(HostCheck.FETCH_SITE);
        if (site != null) {
            boolean isLink = exchange.getRequestMethod().equals(Methods.GET)
                    && "document".equals(headers.getFirst("Sec-Fetch-Dest"));
            return !site.equals("same-origin") && !site.equals("none") && !isLink;
        }
        String origin = headers.getFirst(Headers.ORIGIN);
        return origin != null
                && !origin.endsWith("://" + headers.getFirst(Headers.HOST))
                && !SessionCookie.isFromConsole(exchange);
    }

    private void authorize(HttpServerExchange exchange, Login login, Route route, HttpHandler next) throws Exception {
        Caller caller = login.caller(exchange.getSourceAddress().getAddress().getHostAddress())
                .orElse(null);
        if (caller == null) {
            String user = login.principal().getName();
            forbid(
                    exchange,
                    login.principal(),
                    user + " has no role: an administrator can run millrace users role " + user + " look");
            return;
        }
        CompletableFuture<Rules> ofRoute = rulesOf(route, exchange);
        Later.when(ofRoute, exchange, same -> {
            HttpString method = exchange.getRequestMethod();
            Optional<String> lacking = ofRoute.join().lacks(caller, method.toString(), sentPath(exchange));
            if (lacking.isPresent()) {
                forbid(
                        exchange,
                        caller.principal(),
                        caller.principal().getName() + " has the role " + caller.role() + ", and " + method + " "
                                + exchange.getRequestPath() + " needs " + lacking.get());
            } else {
                CallerFilter.attach(exchange, Optional.of(caller));
                next.handleRequest(exchange);
            }
        });
    }

    /** Reading the rules loads classes, and may wait for the server's start. After a failure the next request tries again. */
    private CompletableFuture<Rules> rulesOf(Route route, HttpServerExchange exchange) {
        return rules.compute(
                route,
                (same, before) -> before != null && !before.isCompletedExceptionally()
                        ? before
                        : CompletableFuture.supplyAsync(
                                () -> new Rules(route.rules()),
                                exchange.getConnection().getWorker()));
    }

    /** A proxy's request begins with {@code http://host/}. */
    private static String sentPath(HttpServerExchange exchange) {
        String uri = exchange.getRequestURI();
        return exchange.isHostIncludedInRequestURI() ? uri.replaceFirst("^[^/]*//[^/]*", "") : uri;
    }

    private static void forbid(HttpServerExchange exchange, @Nullable KafkaPrincipal user, String message)
            throws IOException {
        Audit.route(exchange, user, message);
        Refusal.send(exchange, StatusCodes.FORBIDDEN, message);
    }
}
