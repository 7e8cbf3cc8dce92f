package dev.millrace.server.http;

import dev.millrace.server.config.ConsoleAccess;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import io.undertow.util.StatusCodes;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Owns the routes of the console. No class of it is loaded before its first request. Thread-safe. */
public final class ConsoleRoutes implements AutoCloseable {

    /** The path of the page. */
    public static final String PATH = "/console/";

    private static final String API = PATH + "api/";
    private static final int API_THREADS = 8;
    private static final int PAGE_THREADS = 2;

    /** A browser sends at most six requests at a time. */
    private static final int WAITING_MAX = 512;

    private final ConsoleAccess access;
    private final RestRoutes api = new RestRoutes("console");

    public ConsoleRoutes(ConsoleAccess access) {
        this.access = access;
    }

    /**
     * Starts to answer the page's requests.
     *
     * @param resources returns instances of JAX-RS resource and provider classes; called by the first request
     */
    public void serve(Supplier<Set<Object>> resources) {
        api.serve(resources);
    }

    public List<Route> routes() {
        return List.of(
                new Route(
                        exchange -> access != ConsoleAccess.OFF && isBrowserAtRoot(exchange),
                        0,
                        ConsoleRoutes::redirect),
                Route.limited(ConsoleRoutes::isApi, API_THREADS, WAITING_MAX, new ConsoleGuard(access, api.handler())),
                Route.limited(
                        path -> path.startsWith(PATH) || path.equals("/console"),
                        PAGE_THREADS,
                        WAITING_MAX,
                        new ConsoleGuard(access, new DeployOnFirstRequest(() -> new ConsolePage()))));
    }

    static boolean isApi(String path) {
        return path.startsWith(API);
    }

    /** Java's HttpURLConnection also accepts text/html first, but only browsers name XHTML. */
    private static boolean isBrowserAtRoot(HttpServerExchange exchange) {
        if (!exchange.getRequestPath().equals("/")
                || !exchange.getRequestMethod().equals(Methods.GET)) {
            return false;
        }
        String accept = String.valueOf(exchange.getRequestHeaders().getFirst(Headers.ACCEPT));
        return accept.equals("text/html") || accept.startsWith("text/html,application/xhtml+xml");
    }

    /** The location is relative, so that it holds below the path of a reverse proxy. */
    static void redirect(HttpServerExchange exchange) {
        exchange.getResponseHeaders().put(Headers.LOCATION, "console/").put(Headers.CACHE_CONTROL, "no-store");
        exchange.setStatusCode(StatusCodes.FOUND).endExchange();
    }

    /** Refuses further requests. */
    @Override
    public void close() {
        api.close();
    }
}
