package dev.millrace.server.http;

import io.undertow.server.HttpHandler;
import io.undertow.util.StatusCodes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Owns JAX-RS resources. Requests wait until {@link #serve} adds them, and the first one deploys them. Thread-safe. */
public final class RestRoutes implements AutoCloseable {

    /** Reserved for {@code /health}, which matters most while other requests hang. */
    private static final int HEALTH_THREADS = 2;

    private final CompletableFuture<Supplier<Set<Object>>> resources = new CompletableFuture<>();
    private final DeployOnFirstRequest deployment;
    private volatile HttpHandler current;

    /** Creates the routes of Connect's REST API. */
    public RestRoutes() {
        this("millrace");
    }

    RestRoutes(String name) {
        deployment = new DeployOnFirstRequest(
                () -> Resteasy.deploy(name, resources.join().get()));
        current = deployment;
    }

    /** Deploys the resources ahead of the first request, and waits for it. */
    void deploy() {
        deployment.deploy();
    }

    /**
     * Starts to answer requests.
     *
     * @param served returns instances of JAX-RS resource and provider classes; called by the first request
     */
    public void serve(Supplier<Set<Object>> served) {
        resources.complete(served);
    }

    /** Returns the routes, the last of which takes every request. */
    public List<Route> routes() {
        return routes(HttpLimits.DEFAULT);
    }

    List<Route> routes(HttpLimits limits) {
        return List.of(
                new Route(Route.path("/health"::equals), HEALTH_THREADS, handler()),
                Route.limited(path -> true, limits.runningMax(), limits.waitingMax(), handler()));
    }

    HttpHandler handler() {
        return exchange -> current.handleRequest(exchange);
    }

    /** Refuses further requests. */
    @Override
    public void close() {
        current = Refusal.always(StatusCodes.SERVICE_UNAVAILABLE, Refusal.STOPPING);
        resources.cancel(false); // Releases waiting requests.
    }
}
