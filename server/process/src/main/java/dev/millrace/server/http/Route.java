package dev.millrace.server.http;

import dev.millrace.server.config.ServerConfig;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.StatusCodes;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A kind of request, with its handler and the threads that are reserved for it. No route can hold up another. */
public final class Route {

    private final Predicate<HttpServerExchange> requests;
    private final int threads;
    private final HttpHandler handler;
    private final boolean open;
    private final Supplier<List<Rule>> rules;

    /** Creates a route that only an administrator may call, where there are logins. */
    public Route(Predicate<HttpServerExchange> requests, int threads, HttpHandler handler) {
        this(requests, threads, handler, false, List::of);
    }

    private Route(
            Predicate<HttpServerExchange> requests,
            int threads,
            HttpHandler handler,
            boolean open,
            Supplier<List<Rule>> rules) {
        this.requests = requests;
        this.threads = threads;
        this.handler = handler;
        this.open = open;
        this.rules = rules;
    }

    /**
     * Returns this route with the roles of its operations.
     *
     * @param operations called after the first login; may block
     */
    public Route ruledBy(Supplier<List<Rule>> operations) {
        return new Route(requests, threads, handler, false, operations);
    }

    /**
     * Returns this route for clients without a login.
     *
     * @param operations for the list of routes, such as {@code GET /health}
     */
    public Route open(String... operations) {
        return new Route(
                requests,
                threads,
                handler,
                true,
                () -> Stream.of(operations)
                        .map(operation -> operation.split(" ", 2))
                        .map(parts -> Rule.of(parts[0], parts[1], null))
                        .toList());
    }

    /** Returns a route that processes {@code runningMax} requests at a time, and refuses those beyond its queue. */
    public static Route limited(Predicate<String> paths, int runningMax, int waitingMax, HttpHandler handler) {
        return new Route(path(paths), runningMax, new RequestQueue(runningMax, waitingMax, handler));
    }

    /** Returns the last route of a listener without the REST API. */
    public static Route withoutWorker() {
        return new Route(
                exchange -> true,
                0,
                Refusal.always(
                        StatusCodes.NOT_FOUND,
                        "This address has only the schema registry, such as /subjects: for connectors, add connect to "
                                + ServerConfig.PROCESS_ROLES + " and call " + ServerConfig.HTTP_LISTENERS));
    }

    /** Returns the last route of a node with neither the REST API nor the schema registry. */
    public static Route withoutRegistry() {
        return new Route(
                exchange -> true,
                0,
                Refusal.always(
                        StatusCodes.NOT_FOUND,
                        "This node has no worker and no schema registry: call " + MetricsRoutes.PATH
                                + ", or add connect to " + ServerConfig.PROCESS_ROLES));
    }

    public static Predicate<HttpServerExchange> path(Predicate<String> paths) {
        return exchange -> paths.test(exchange.getRequestPath());
    }

    boolean takes(HttpServerExchange exchange) {
        return requests.test(exchange);
    }

    public boolean isOpen() {
        return open;
    }

    public List<Rule> rules() {
        return rules.get();
    }

    int threads() {
        return threads;
    }

    HttpHandler handler() {
        return handler;
    }
}
