package dev.millrace.broker.network;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiHandlers;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.thread.FatalErrorHandler;
import dev.millrace.broker.wire.RequestCodec;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.jspecify.annotations.Nullable;

/**
 * Owns the broker's listeners and network loops. {@link #bind} binds the ports, {@link #start} admits connections.
 *
 * <p>Uses NIO instead of epoll, because only a NIO socket channel can be the target of a file channel's sendfile.
 */
public final class NetworkServer implements AutoCloseable {

    private static final long DRAIN_MS_MAX = 3_000;

    /** Allocates direct memory in chunks of 4 MiB per thread. Netty's defaults suit machines with many cores. */
    private static final int ARENA_MAX_ORDER = 9;

    private static final int PAGE_BYTES = 8192;

    private final NetworkConfig config;
    private final TlsListeners tls;
    private final ClientQuotas quotas;
    private final FatalErrorHandler fatal;
    private final EventLoopGroup loops;
    private final PooledByteBufAllocator allocator;
    private final Connections connections;
    private final List<Channel> bound = new ArrayList<>();
    private final AtomicLong accepted = new AtomicLong();

    /** Has a thread only while large requests arrive. Needs no shutdown, and so never rejects a task. */
    private final Executor largeRequestThread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("millrace-large-requests", true));

    private volatile boolean closing;
    private volatile Supplier<ClusterImage> image = () -> ClusterImage.empty("");

    /** Null until {@link #start}. */
    private volatile @Nullable ApiHandlers table;

    public NetworkServer(NetworkConfig config, TlsListeners tls, ClientQuotas quotas, FatalErrorHandler fatal) {
        this.config = config;
        this.tls = tls;
        this.quotas = quotas;
        this.fatal = fatal;
        this.loops = new MultiThreadIoEventLoopGroup(config.threads(), new LoopThreads(), NioIoHandler.newFactory());
        this.allocator =
                new PooledByteBufAllocator(true, 0, config.threads(), PAGE_BYTES, ARENA_MAX_ORDER, 256, 64, false);
        this.connections = new Connections(
                new RequestMemory(config.queuedBytesMax()),
                new LargeRequests(RequestCodec.heapBytesMax(config.structuredBytesMax()), largeRequestThread),
                config.connections(),
                quotas,
                fatal);
    }

    /**
     * Binds the port of every listener. Clients can connect from then on, and wait until {@link #start}.
     *
     * @return the listeners with their actual ports
     * @throws ConfigException naming the address that can't be bound; no port stays bound then
     */
    public List<Endpoint> bind() {

        List<Endpoint> endpoints = new ArrayList<>();
        try {
            for (Endpoint listener : config.listeners()) {
                Channel channel = bind(listener);
                bound.add(channel);
                int port = ((InetSocketAddress) channel.localAddress()).getPort();
                endpoints.add(new Endpoint(listener.listener(), listener.securityProtocol(), listener.host(), port));
            }
        } catch (ConfigException e) {
            close();
            throw e;
        }
        return endpoints;
    }

    private Channel bind(Endpoint listener) {
        ListenerSettings security = config.secured().get(listener.listener());
        if (security != null && security.usesSasl()) {
            connections
                    .logins()
                    .put(
                            listener.listener(),
                            new ListenerLogins(security, () -> image.get().clients()));
        }
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops)
                .channelFactory(ListenerChannel::new)
                .option(ChannelOption.SO_BACKLOG, config.backlog())
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1))
                .handler(new Acceptor(listener.listener(), connections))
                .childOption(ChannelOption.ALLOCATOR, allocator)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        fatal.guard("listener " + listener.listener(), () -> onAccepted(channel, listener));
                    }
                });
        if (config.sendBufferBytes() >= 0) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, config.sendBufferBytes());
        }
        if (config.receiveBufferBytes() >= 0) {
            // Set on the listening socket, because the TCP window is negotiated before a connection is accepted.
            bootstrap.option(ChannelOption.SO_RCVBUF, config.receiveBufferBytes());
        }
        InetSocketAddress address = listener.host().isEmpty()
                ? new InetSocketAddress(listener.port())
                : new InetSocketAddress(listener.host(), listener.port());
        ChannelFuture binding = bootstrap.bind(address).awaitUninterruptibly();
        if (!binding.isSuccess()) {
            throw unbound(listener, binding.cause());
        }
        return binding.channel();
    }

    private static ConfigException unbound(Endpoint listener, Throwable cause) {
        if (cause instanceof Error error) {
            throw error;
        }
        String address = listener.listener() + "://" + listener.host() + ":" + listener.port();
        String reason = cause instanceof UnresolvedAddressException
                ? "the host name can't be resolved"
                : String.valueOf(cause.getMessage());
        ConfigException error = new ConfigException("listeners=" + address + ": can't listen there: " + reason
                + ". Stop the process that uses this address, or choose another one.");
        error.initCause(cause);
        return error;
    }

    /**
     * Creates a client for one listener of other nodes. It shares this server's loops and buffers: close it before the server.
     *
     * @param security null if that listener has none
     */
    public PeerClient newClient(String clientId, @Nullable ListenerSettings security) {
        return new PeerClient(clientId, security, tls.of(security), loops, allocator, fatal);
    }

    /** For tests of the memory limits. */
    Connections connections() {
        return connections;
    }

    /** Returns the number of open connections by listener. */
    public Map<String, Integer> connectionCounts() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        config.listeners().forEach(listener -> counts.put(listener.listener(), connections.size(listener.listener())));
        return counts;
    }

    /** Returns the counts of each SASL listener. */
    public Map<String, LoginCounts> logins() {
        Map<String, LoginCounts> counts = new TreeMap<>();
        for (Map.Entry<String, ListenerLogins> listener : connections.logins().entrySet()) {
            counts.put(listener.getKey(), listener.getValue().counts);
        }
        return counts;
    }

    /** Sets the source of the SCRAM users. Without it there are none. */
    public void readUsersFrom(Supplier<ClusterImage> current) {
        image = current;
    }

    /** Returns a counter for each listener and API that has had a request. */
    public List<RequestCounter> requests() {
        List<RequestCounter> counters = new ArrayList<>();
        for (Endpoint listener : config.listeners()) {
            counters.addAll(connections.requestsOf(listener.listener()).all());
        }
        return counters;
    }

    /** Changes the connection limits. Closes connections over the new limit, the least recently used first. */
    public void limitConnections(ConnectionLimits limits) {
        connections.limit(limits);
    }

    /** Admits connections and dispatches their requests to the handlers in the table. */
    public void start(ApiHandlers apiTable) {
        table = apiTable;
        bound.forEach(channel -> channel.config().setAutoRead(true));
    }

    private void onAccepted(SocketChannel channel, Endpoint listener) {
        ApiRequest.Peer peer = peer(channel, listener);
        FrameReader frames = new FrameReader(config.requestBytesMax(), channel.alloc());
        Connection connection =
                new Connection(peer, config, Objects.requireNonNull(table), quotas, connections, frames);
        channel.pipeline().addLast(connection);
        ListenerSettings security = config.secured().get(listener.listener());
        ListenerTls listenerTls = tls.of(security);
        if (listenerTls != null) {
            listenerTls.secure(channel, connection, frames, connections);
        } else if (security != null && !security.usesSasl()) {
            identify(connection, security);
        }
        ReceiveBuffers.install(channel, connections.requestMemory(), frames);
    }

    /** Asks the principal.builder.class of a plaintext listener. */
    private static void identify(Connection connection, ListenerSettings listener) {
        try {
            connection.identify(listener.principalOf(
                    new PlaintextAuthenticationContext(connection.peer().address(), listener.name())));
        } catch (KafkaException e) {
            connection.closeFor(String.valueOf(e.getMessage()));
        }
    }

    private ApiRequest.Peer peer(SocketChannel channel, Endpoint listener) {
        InetSocketAddress local = channel.localAddress();
        InetSocketAddress remote = channel.remoteAddress();
        String host = remote.getAddress().getHostAddress();
        String id = local.getAddress().getHostAddress() + ":" + local.getPort() + "-" + host + ":" + remote.getPort()
                + "-" + accepted.getAndIncrement();
        return new ApiRequest.Peer(
                id,
                remote.getAddress(),
                remote.getPort(),
                KafkaPrincipal.ANONYMOUS,
                listener.listener(),
                listener.securityProtocol(),
                ApiRequest.Software.UNKNOWN);
    }

    /**
     * Stops accepting connections, answers requests in flight for a limited time, and closes all connections.
     * Idempotent.
     */
    public void drain() {
        bound.forEach(channel -> channel.close().awaitUninterruptibly());
        connections.drain(DRAIN_MS_MAX);
    }

    /** Drains the connections and stops the threads. Idempotent. */
    @Override
    public void close() {
        drain();
        closing = true;
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        for (ListenerLogins logins : connections.logins().values()) {
            logins.close();
        }
        connections.logins().clear();
    }

    /** Reports a network loop that stops unexpectedly: its connections and listeners would hang. */
    private final class LoopThreads extends DefaultThreadFactory {

        LoopThreads() {
            super("millrace-network", true);
        }

        @Override
        public Thread newThread(Runnable loop) {
            return super.newThread(() -> {
                loop.run();
                if (!closing) {
                    fatal.onError("network loop", new IllegalStateException("A network loop has stopped"));
                }
            });
        }
    }
}
