package dev.millrace.server.http;

import static java.util.Objects.requireNonNull;

import dev.millrace.server.UserError;
import dev.millrace.server.config.AllowedHosts;
import dev.millrace.server.config.HttpListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the socket of one listener, and serves routes on it. Thread-safe. */
public final class HttpServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    private static final int BACKLOG = 1_000;

    private final ServerSocketChannel socket;
    private final InetSocketAddress bound;
    private final HttpListener listener;
    private final Protection protection;
    private @Nullable Selector firstConnection;
    private @Nullable UndertowServer undertow;
    private int connectionsMax = Integer.MAX_VALUE;

    private HttpServer(HttpListener listener, Protection protection) throws IOException {
        this.listener = listener;
        this.protection =
                new Protection(listener.https() ? requireNonNull(protection.https()) : null, protection.gate());
        String host = listener.host();
        var wanted = new InetSocketAddress(InetAddress.getByName(host), listener.port());
        socket = ServerSocketChannel.open();
        try {
            bound = (InetSocketAddress) socket.bind(wanted, BACKLOG).getLocalAddress();
            socket.configureBlocking(false);
        } catch (BindException e) {
            socket.close();
            throw new UserError(
                    host + ":" + listener.port() + " is in use: stop what listens there, or set " + listener.setting()
                            + " to another address",
                    e);
        }
    }

    /**
     * Serves the routes.
     *
     * @param routes a request goes to the first that takes it; the last one takes all
     * @throws UserError when the address is in use
     */
    public static HttpServer bind(
            HttpListener listener, AllowedHosts allowedHosts, List<Route> routes, Protection protection) {
        return bind(listener, allowedHosts, routes, protection, HttpLimits.DEFAULT);
    }

    static HttpServer bind(
            HttpListener listener,
            AllowedHosts allowedHosts,
            List<Route> routes,
            Protection protection,
            HttpLimits limits) {
        try {
            var server = new HttpServer(listener, protection);
            server.serve(allowedHosts, routes, limits);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Binds the address like {@link #bind}, but loads the routes and Undertow when the first client connects. They would add
     * a twentieth to the memory of a broker that has no such client.
     */
    public static HttpServer bindLazily(
            HttpListener listener, AllowedHosts allowedHosts, Supplier<List<Route>> routes, Protection protection) {
        try {
            var server = new HttpServer(listener, protection);
            server.onFirstConnection(allowedHosts, routes);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void onFirstConnection(AllowedHosts allowedHosts, Supplier<List<Route>> routes)
            throws IOException {
        Selector selector = Selector.open();
        firstConnection = selector;
        socket.register(selector, SelectionKey.OP_ACCEPT);
        Thread.ofPlatform()
                .name("millrace-http-start")
                .daemon()
                .start(() -> awaitConnection(selector, allowedHosts, routes));
    }

    /** The connection stays in the socket's backlog until Undertow accepts it. */
    private void awaitConnection(Selector selector, AllowedHosts allowedHosts, Supplier<List<Route>> routes) {
        try (selector) {
            selector.select();
            if (selector.isOpen()) {
                serve(allowedHosts, routes.get(), HttpLimits.DEFAULT);
            }
        } catch (ClosedSelectorException e) {
            LOG.debug("A listener was closed without a client: address={}", address());
        } catch (IOException | RuntimeException | Error e) {
            LOG.error("This node serves no HTTP: address={}", address(), e);
            close();
        }
    }

    private synchronized void serve(AllowedHosts allowedHosts, List<Route> routes, HttpLimits limits)
            throws IOException {
        if (socket.isOpen()) {
            undertow = new UndertowServer(socket, allowedHosts, routes, limits, protection);
            undertow.limitConnections(connectionsMax);
        }
    }

    /** Leaves further connections in the kernel's backlog until others close. */
    public synchronized void limitConnections(int max) {
        connectionsMax = max;
        if (undertow != null) {
            undertow.limitConnections(max);
        }
    }

    /** Returns {@code http://host:port} or {@code https://host:port}, with the actual port. */
    public String address() {
        return listener.scheme() + "://" + listener.host() + ":" + bound.getPort();
    }

    /** Returns a URL for clients on this machine. Without TLS it has an IP address, which the host check accepts. */
    public String localUrl() {
        InetAddress address = bound.getAddress();
        if (listener.https()) {
            return address.isAnyLocalAddress() ? "https://localhost:" + bound.getPort() : address();
        }
        InetAddress callable = address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address;
        String literal = callable.getHostAddress();
        return "http://" + (callable instanceof Inet6Address ? "[" + literal + "]" : literal) + ":" + bound.getPort();
    }

    /** Returns whether clients can connect through the loopback interface. */
    public boolean servesLoopback() {
        return bound.getAddress().isAnyLocalAddress() || bound.getAddress().isLoopbackAddress();
    }

    @Override
    public synchronized void close() {
        // A socket keeps its port while a selector has it.
        Utils.closeQuietly(firstConnection, "selector of " + address());
        Utils.closeQuietly(undertow, "HTTP server of " + address());
        Utils.closeQuietly(socket, "socket of " + address());
    }
}
