package dev.millrace.server.http;

import dev.millrace.connect.access.HttpRole;
import io.undertow.server.HttpHandler;
import io.undertow.util.StatusCodes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Owns the route {@code /metrics}. Its handler and its page are created by the first scrape. Thread-safe. */
public final class MetricsRoutes implements AutoCloseable {

    /** Writes the series in Prometheus's text format. */
    public interface Page {
        void write(OutputStream out) throws IOException;
    }

    static final String PATH = "/metrics";

    /** For a pair of Prometheus servers. */
    private static final int THREADS = 2;

    private static final int WAITING_MAX = 16;

    private volatile HttpHandler current =
            Refusal.always(StatusCodes.SERVICE_UNAVAILABLE, "This server is starting: try again later");

    public Route route() {
        return Route.limited(PATH::equals, THREADS, WAITING_MAX, exchange -> current.handleRequest(exchange))
                .ruledBy(() -> List.of(Rule.of("GET", PATH, HttpRole.LOOK)));
    }

    /**
     * Starts to answer scrapes.
     *
     * @param guards JAX-RS providers that each scrape has to pass
     */
    public void serve(Supplier<Page> page, Set<Object> guards) {
        current = new DeployOnFirstRequest(() -> Scrape.handler(page.get(), guards));
    }

    /** Refuses further scrapes. */
    @Override
    public void close() {
        current = Refusal.always(StatusCodes.SERVICE_UNAVAILABLE, Refusal.STOPPING);
    }
}
