package dev.millrace.server.http;

import dev.millrace.server.UserError;
import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.HttpListener;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import io.undertow.server.HttpHandler;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.xnio.Options;

/** Serves routes on one listener, within the limits for clients. Thread-safe. */
public final class HttpServer implements AutoCloseable {

    private static final int IO_THREADS = 1;

    private static final int IDLE_THREADS = 2;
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
     * Serves the routes.
     *
     * @param routes a request goes to the first that takes it; the last one takes all
     * @throws UserError when the address is in use
     */
    public static HttpServer bind(HttpListener listener, AllowedHosts allowedHosts, List<Route> routes) {
        return bind(listener, allowedHosts, routes, HttpLimits.DEFAULT);
    }

    static HttpServer bind(HttpListener listener, AllowedHosts allowedHosts, List<Route> routes, HttpLimits limits) {
        HttpHandler router = exchange -> routes.stream()
                .filter(route -> route.takes(exchange))
                .findFirst()
                .orElseThrow()
                .handler()
                .handleRequest(exchange);
        Undertow undertow = Undertow.builder()
                .addHttpListener(listener.port(), listener.host())
                .setIoThreads(IO_THREADS)
                .setWorkerThreads(
                        IDLE_THREADS + routes.stream().mapToInt(Route::threads).sum())
                .setWorkerOption(Options.WORKER_TASK_CORE_THREADS, IDLE_THREADS)
                .setBufferSize(BUFFER_BYTES)
                .setServerOption(UndertowOptions.MAX_ENTITY_SIZE, DISCARDED_BYTES_MAX)
                .setServerOption(UndertowOptions.REQUEST_PARSE_TIMEOUT, limits.silenceMs())
                .setSocketOption(Options.READ_TIMEOUT, limits.silenceMs())
                .setSocketOption(Options.WRITE_TIMEOUT, limits.silenceMs())
                .setHandler(new HostCheck(
                        allowedHosts, new WholeRequest(limits.bodyBytesMax(), BUFFER_BYTES, new LoginPrompt(router))))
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

    /** Returns whether clients can connect through the loopback interface. */
    public boolean servesLoopback() {
        InetAddress bound = bound().getAddress();
        return bound.isAnyLocalAddress() || bound.isLoopbackAddress();
    }

    private InetSocketAddress bound() {
        return (InetSocketAddress) undertow.getListenerInfo().get(0).getAddress();
    }

    @Override
    public void close() {
        undertow.stop();
    }
}
