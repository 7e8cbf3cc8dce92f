package dev.millrace.server.http.console;

import dev.millrace.server.config.ConsoleAccess;
import dev.millrace.server.http.DeployOnFirstRequest;
import dev.millrace.server.http.JsonAnswer;
import dev.millrace.server.http.RestRoutes;
import dev.millrace.server.http.Route;
import dev.millrace.server.http.guard.LoginGate;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.Methods;
import io.undertow.util.StatusCodes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.KafkaThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the routes of the console. No class of it is loaded before its first request. Thread-safe. */
public final class ConsoleRoutes implements AutoCloseable {

    /** The path of the page. */
    public static final String PATH = "/console/";

    private static final Logger LOG = LoggerFactory.getLogger(ConsoleRoutes.class);

    private static final String API = PATH + "api/";
    private static final String SESSION = API + "session";
    private static final int API_THREADS = 8;
    private static final int PAGE_THREADS = 2;

    /** A browser sends at most six requests at a time. */
    private static final int WAITING_MAX = 512;

    private final ConsoleAccess access;
    private final RestRoutes api = new RestRoutes("console");
    private volatile List<Runnable> preloads = List.of();

    public ConsoleRoutes(ConsoleAccess access) {
        this.access = access;
    }

    /**
     * Starts to answer the page's requests.
     *
     * @param resources returns instances of JAX-RS resource and provider classes; called by the first request
     * @param preload loads further classes that the first page needs
     */
    public void serve(Supplier<Set<Object>> resources, Runnable preload) {
        api.serve(resources);
        preloads = List.of(api::deploy, preload);
    }

    /** The server loads its classes while the first browser loads its scripts. */
    private HttpHandler page() {
        preloads.forEach(task ->
                KafkaThread.daemon("console-preload", () -> preload(task)).start());
        return new ConsolePage();
    }

    private static void preload(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.debug("Preloading failed: the first request will try again, and report it", e);
        }
    }

    /** @param logins null on a server without them */
    public List<Route> routes(@Nullable LoginGate logins) {
        HttpHandler session = logins == null
                ? exchange -> JsonAnswer.send(exchange, Map.of("logins", false))
                : logins.sessionHandler();
        return List.of(
                new Route(
                                exchange -> access != ConsoleAccess.OFF && isBrowserAtRoot(exchange),
                                0,
                                exchange -> redirect(exchange, "console/"))
                        .open(),
                new Route(Route.path(SESSION::equals), 1, new ConsoleGuard(access, session))
                        .open("GET " + SESSION, "POST " + SESSION, "DELETE " + SESSION),
                Route.limited(ConsoleRoutes::isApi, API_THREADS, WAITING_MAX, new ConsoleGuard(access, api.handler()))
                        .ruledBy(api::rules),
                Route.limited(
                                path -> path.startsWith(PATH) || path.equals("/console"),
                                PAGE_THREADS,
                                WAITING_MAX,
                                new ConsoleGuard(access, new DeployOnFirstRequest(this::page)))
                        .open("GET " + PATH + "{file}"));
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
    static void redirect(HttpServerExchange exchange, String location) {
        exchange.getResponseHeaders().put(Headers.LOCATION, location).put(Headers.CACHE_CONTROL, "no-store");
        exchange.setStatusCode(StatusCodes.FOUND).endExchange();
    }

    /** Refuses further requests. */
    @Override
    public void close() {
        api.close();
    }
}
