package dev.millrace.broker.network;

import dev.millrace.broker.peer.PeerNetwork;
import dev.millrace.broker.peer.PeerTraffic;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.statemachine.ResponseCallback;
import dev.millrace.broker.thread.FatalErrorHandler;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Owns a node's outgoing connections. A server answers the requests of a connection in order, so each request in flight has a connection of its own.
 * Each API key has its own pool, so that requests that wait long can't hold up those that they wait for. Any thread.
 */
public final class PeerClient implements PeerNetwork, AutoCloseable {
    private static final int CONNECTIONS_PER_POOL_MAX = 32;

    /** The further time for a handshake or login whose call has timed out. It is Kafka's default for a connection's setup. */
    private static final long SETUP_MS_MAX = 10_000;

    private record Destination(String host, int port, ApiKeys key) {}

    private final String clientId;

    /** Null if the other nodes' listener has no TLS. */
    private final @Nullable ListenerTls tls;

    private final FatalErrorHandler fatal;
    private final Bootstrap bootstrap;
    private final EventLoopGroup loops;
    private final Map<Destination, Pool> pools = new ConcurrentHashMap<>();

    /** Name resolution and logins block, so they stay off the loops. */
    private final ExecutorService resolver =
            Executors.newCachedThreadPool(new DefaultThreadFactory("millrace-resolver", true));

    /** Null if the other nodes' listener has no SASL. */
    private final @Nullable PeerLogins logins;

    private volatile boolean closed;

    PeerClient(
            String clientId,
            @Nullable ListenerSettings security,
            @Nullable ListenerTls tls,
            EventLoopGroup loops,
            ByteBufAllocator allocator,
            FatalErrorHandler fatal) {
        this.clientId = clientId;
        this.tls = tls;
        this.logins = security != null && security.usesSasl() ? new PeerLogins(security, resolver) : null;
        this.fatal = fatal;
        this.loops = loops;
        this.bootstrap = new Bootstrap()
                .channel(NioSocketChannel.class)
                .option(ChannelOption.ALLOCATOR, allocator)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true);
    }

    @Override
    public <R extends AbstractResponse> void send(
            Node to, AbstractRequest.Builder<?> request, long timeoutMs, ResponseCallback<R> callback) {
        submit(to, copying(request, null, callback), timeoutMs);
    }

    @Override
    public void fetch(
            Node to,
            AbstractRequest.Builder<FetchRequest> request,
            long timeoutMs,
            ResponseCallback<Fetched> callback) {
        ResponseCallback<PeerCall.Reply> onReply = new MappedCallback<>(
                callback,
                reply -> new Fetched((FetchResponseData) reply.response().data(), reply.release()));
        submit(to, new PeerCall(request, true, null, onReply), timeoutMs);
    }

    @Override
    public void probe(Node to, long timeoutMs, ResponseCallback<Boolean> callback) {
        try {
            resolver.execute(() -> {
                InetSocketAddress resolved = new InetSocketAddress(to.host(), to.port());
                if (!closed) {
                    PortProbe.run(bootstrap.clone(loops.next()), resolved, timeoutMs, callback);
                }
            });
        } catch (RejectedExecutionException e) {
            // The client is closed, and runs no more callbacks.
        }
    }

    @Override
    public PeerNetwork countedIn(PeerTraffic traffic) {
        return new PeerNetwork() {
            @Override
            public <R extends AbstractResponse> void send(
                    Node to, AbstractRequest.Builder<?> request, long timeoutMs, ResponseCallback<R> callback) {
                submit(to, copying(request, traffic, callback), timeoutMs);
            }
        };
    }

    @SuppressWarnings("unchecked") // The response is parsed for the request's key.
    private static <R extends AbstractResponse> PeerCall copying(
            AbstractRequest.Builder<?> request, @Nullable PeerTraffic traffic, ResponseCallback<R> callback) {
        return new PeerCall(request, false, traffic, new MappedCallback<>(callback, reply -> (R) reply.response()));
    }

    private void submit(Node to, PeerCall call, long timeoutMs) {
        if (!closed) {
            Pool pool = pools.computeIfAbsent(new Destination(to.host(), to.port(), call.request.apiKey()), Pool::new);
            pool.loop.execute(() -> fatal.guard("peer client", () -> pool.add(call, timeoutMs)));
        }
    }

    /** Closes all connections, and returns when no callback can run any more. */
    @Override
    public void close() {
        closed = true;
        pools.values().forEach(pool -> pool.loop.submit(pool::close).awaitUninterruptibly());
        resolver.shutdownNow();
        if (logins != null) {
            logins.close();
        }
    }

    /** The connections for one API key to one address. Its loop only. */
    private final class Pool {
        private final Destination destination;
        private final String address;
        private final EventLoop loop = loops.next();
        private final List<PeerConnection> connections = new ArrayList<>();

        /** Bounded by the timeouts of the calls. */
        private final Deque<PeerCall> waiting = new ArrayDeque<>();

        Pool(Destination destination) {
            this.destination = destination;
            this.address = Utils.formatAddress(destination.host(), destination.port());
        }

        void add(PeerCall call, long timeoutMs) {
            if (!closed) {
                call.setTimeout(loop.schedule(() -> expire(call, timeoutMs), timeoutMs, TimeUnit.MILLISECONDS));
                waiting.add(call);
                dispatch();
            }
        }

        private void expire(PeerCall call, long timeoutMs) {
            TimeoutException error = new TimeoutException(address + " has not answered within " + timeoutMs + " ms.");
            waiting.remove(call);
            call.fail(error);
            if (awaitsSecureSetup(call)) {
                // A retry would start the same work again, and a busy node might never finish it.
                loop.schedule(() -> closeIf(each -> each.carries(call), error), SETUP_MS_MAX, TimeUnit.MILLISECONDS);
            } else {
                // Idle connections to a silent node are likely dead too.
                closeIf(each -> each.carries(call) || each.isIdle(), error);
            }
        }

        private boolean awaitsSecureSetup(PeerCall call) {
            return (tls != null || logins != null)
                    && connections.stream().anyMatch(each -> each.carries(call) && !each.isReady());
        }

        private void closeIf(Predicate<PeerConnection> chosen, TimeoutException error) {
            List.copyOf(connections).stream().filter(chosen).forEach(connection -> connection.close(error));
        }

        private void dispatch() {
            if (logins != null) {
                connections.forEach(PeerConnection::retireIfSessionEnds);
            }
            connections.removeIf(PeerConnection::isClosed);
            while (!waiting.isEmpty()) {
                Optional<PeerConnection> idle =
                        connections.stream().filter(PeerConnection::isIdle).findFirst();
                if (idle.isEmpty() && connections.size() == CONNECTIONS_PER_POOL_MAX) {
                    return;
                }
                idle.orElseGet(this::connect).send(waiting.remove());
            }
        }

        private PeerConnection connect() {
            PeerLogin login = logins == null ? null : logins.newLogin(destination.host(), address, loop);
            PeerConnection connection = new PeerConnection(clientId, address, login, this::dispatch, fatal);
            connections.add(connection);
            ChannelHandler handler =
                    tls == null ? connection : tls.before(connection, destination.host(), destination.port());
            resolver.execute(() -> {
                InetSocketAddress resolved = new InetSocketAddress(destination.host(), destination.port());
                if (!closed) {
                    loop.execute(() -> connection.connect(bootstrap.clone(loop), handler, resolved));
                }
            });
            return connection;
        }

        void close() {
            waiting.forEach(PeerCall::abandon);
            waiting.clear();
            List.copyOf(connections).forEach(PeerConnection::abandon);
        }
    }
}
