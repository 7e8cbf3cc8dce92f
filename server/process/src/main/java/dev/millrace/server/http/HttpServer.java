package dev.millrace.server.http;

import dev.millrace.server.UserError;
import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.HttpListener;
import dev.millrace.server.config.ServerConfig;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import io.undertow.server.HttpHandler;
import io.undertow.server.handlers.RequestLimit;
import io.undertow.server.handlers.RequestLimitingHandler;
import io.undertow.util.StatusCodes;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.xnio.Options;

/** Serves routes on one listener, within the limits for clients. Thread-safe. */
public final class HttpServer implements AutoCloseable {

    private static final int IO_THREADS = 1;

    /** Reserved for {@value #HEALTH}, which matters most while other requests hang. */
    private static final int HEALTH_THREADS = 2;

    /** Reserved for the registry, which the worker calls while it handles a REST request. */
    private static final int REGISTRY_THREADS = 16;

    /** All tasks of a cluster may ask for their schemas at once. */
    private static final int REGISTRY_WAITING_MAX = 1024;

    private static final String HEALTH = "/health";
    private static final int BUFFER_BYTES = 16 << 10;

    /** Undertow hangs up beyond this size, by default 2 MiB. {@link WholeRequest} refuses a body long before. */
    private static final long DISCARDED_BYTES_MAX = 1L << 30;

    private final Undertow undertow;
    private final String host;

    private HttpServer(Undertow undertow, String host) {
        this.undertow = undertow;
        this.host = host;
    }

    /**
     * Serves the REST API and the registry.
     *
     * @throws UserError when the address is in use
     */
    public static HttpServer bind(
            HttpListener listener, AllowedHosts allowedHosts, RestRoutes rest, RegistryRoutes registry) {
        return bind(listener, allowedHosts, rest, registry, HttpLimits.DEFAULT);
    }

    static HttpServer bind(
            HttpListener listener,
            AllowedHosts allowedHosts,
            RestRoutes rest,
            RegistryRoutes registry,
            HttpLimits limits) {
        HttpHandler health = rest.handler();
        HttpHandler schemas = limited(REGISTRY_THREADS, REGISTRY_WAITING_MAX, registry.handler());
        HttpHandler others = limited(limits.runningMax(), limits.waitingMax(), rest.handler());
        return start(listener, allowedHosts, limits, exchange -> {
            String path = exchange.getRequestPath();
            HttpHandler route = RegistryRoutes.includes(path) ? schemas : others;
            (path.equals(HEALTH) ? health : route).handleRequest(exchange);
        });
    }

    /**
     * Serves the registry alone.
     *
     * @throws UserError when the address is in use
     */
    public static HttpServer bind(HttpListener listener, AllowedHosts allowedHosts, RegistryRoutes registry) {
        HttpHandler schemas = limited(REGISTRY_THREADS, REGISTRY_WAITING_MAX, registry.handler());
        HttpHandler others = Refusal.always(
                StatusCodes.NOT_FOUND,
                "This address has only the schema registry, such as /subjects: for connectors, add connect to "
                        + ServerConfig.PROCESS_ROLES + " and call " + ServerConfig.HTTP_LISTENERS);
        return start(listener, allowedHosts, HttpLimits.DEFAULT, exchange -> {
            String path = exchange.getRequestPath();
            (path.equals("/") || RegistryRoutes.includes(path) ? schemas : others).handleRequest(exchange);
        });
    }

    private static HttpServer start(
            HttpListener listener, AllowedHosts allowedHosts, HttpLimits limits, HttpHandler routes) {
        Undertow undertow = Undertow.builder()
                .addHttpListener(listener.port(), listener.host())
                .setIoThreads(IO_THREADS)
                .setWorkerThreads(limits.runningMax() + REGISTRY_THREADS + HEALTH_THREADS)
                .setWorkerOption(Options.WORKER_TASK_CORE_THREADS, HEALTH_THREADS)
                .setBufferSize(BUFFER_BYTES)
                .setServerOption(UndertowOptions.MAX_ENTITY_SIZE, DISCARDED_BYTES_MAX)
                .setServerOption(UndertowOptions.REQUEST_PARSE_TIMEOUT, limits.silenceMs())
                .setSocketOption(Options.READ_TIMEOUT, limits.silenceMs())
                .setSocketOption(Options.WRITE_TIMEOUT, limits.silenceMs())
                .setHandler(new HostCheck(allowedHosts, new WholeRequest(limits.bodyBytesMax(), BUFFER_BYTES, routes)))
                .build();
        try {
            undertow.start();
        } catch (RuntimeException e) {
            if (e.getCause() instanceof BindException) {
                throw new UserError(
                        listener.host() + ":" + listener.port() + " is in use: stop what listens there, or set "
                                + listener.setting() + " to another address",
                        e);
            }
            throw e;
        }
        return new HttpServer(undertow, listener.host());
    }

    private static HttpHandler limited(int runningMax, int waitingMax, HttpHandler next) {
        var limit = new RequestLimit(runningMax, waitingMax);
        limit.setFailureHandler(Refusal.always(
                StatusCodes.SERVICE_UNAVAILABLE,
                runningMax + " requests are being processed and " + waitingMax + " more wait: try again later"));
        return new RequestLimitingHandler(limit, next);
    }

    /** Returns {@code http://host:port} with the actual port. */
    public String address() {
        return "http://" + host + ":" + bound().getPort();
    }

    /** Returns a URL by which this process can call the listener. It has an IP address, which the host check accepts. */
    public String localUrl() {
        InetAddress bound = bound().getAddress();
        InetAddress callable = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
        String literal = callable.getHostAddress();
        return "http://" + (callable instanceof Inet6Address ? "[" + literal + "]" : literal) + ":" + bound().getPort();
    }

    private InetSocketAddress bound() {
        return (InetSocketAddress) undertow.getListenerInfo().get(0).getAddress();
    }

    @Override
    public void close() {
        undertow.stop();
    }
}
