package dev.millrace.broker.network;

import dev.millrace.broker.network.memory.AllocationFailedException;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.network.memory.UnsentResponseMemory;
import dev.millrace.broker.quota.ClientQuotas;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.thread.FatalErrorHandler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the broker's open connections and enforces their limits. Any thread. */
final class Connections {

    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    private static final int LINES_PER_SECOND_MAX = 10;

    /** Other requests hold their memory while they wait for these, so a common budget would deadlock. */
    private static final Set<ApiKeys> AWAITED = EnumSet.of(
            ApiKeys.ENVELOPE,
            ApiKeys.FETCH,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.WRITE_TXN_MARKERS,
            ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE,
            ApiKeys.WRITE_SHARE_GROUP_STATE,
            ApiKeys.DELETE_SHARE_GROUP_STATE,
            ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY);

    private final RequestMemory requestMemory;
    private final LargeRequests largeRequests;
    private final LargeRequests awaitedLargeRequests;
    private final FatalErrorHandler fatal;
    private final UnsentResponseMemory unsentResponses;
    private final LogRateLimit logLimit = new LogRateLimit(LINES_PER_SECOND_MAX, nowMs());
    private final ConnectionLimiter limiter;
    private final Set<Connection> open = new HashSet<>();
    private final Map<String, ListenerRequests> requests = new ConcurrentHashMap<>();
    private final Map<String, ListenerLogins> logins = new ConcurrentHashMap<>();

    /** Callbacks of listeners that wait for a free place. */
    private final List<Runnable> roomCallbacks = new ArrayList<>();

    /** Connections chosen for closing because of max.connections that are still open. */
    private final Set<Connection> evicted = new HashSet<>();

    private boolean draining;

    Connections(
            RequestMemory requestMemory,
            LargeRequests largeRequests,
            ConnectionLimits limits,
            ClientQuotas quotas,
            FatalErrorHandler fatal) {
        this.requestMemory = requestMemory;
        this.fatal = fatal;
        this.largeRequests = largeRequests;
        this.awaitedLargeRequests = new LargeRequests(largeRequests.requestBytesMax(), largeRequests.thread());
        this.unsentResponses = new UnsentResponseMemory(
                requestMemory.bytesMax(), Math.max(requestMemory.bytesMax(), largeRequests.requestBytesMax()));
        this.limiter = new ConnectionLimiter(limits, quotas, nowMs());
    }

    void limit(ConnectionLimits limits) {
        List<Runnable> callbacks;
        synchronized (this) {
            limiter.limit(limits);
            evictExcess();
            callbacks = takeRoomCallbacks();
        }
        callbacks.forEach(Runnable::run);
    }

    /** Returns the memory for requests, shared by all connections. */
    RequestMemory requestMemory() {
        return requestMemory;
    }

    /** Returns the memory for large requests of an API key. */
    LargeRequests largeRequests(ApiKeys key) {
        return AWAITED.contains(key) ? awaitedLargeRequests : largeRequests;
    }

    /** Returns the handler for an Error on a connection's loop. */
    FatalErrorHandler fatal() {
        return fatal;
    }

    /** Returns the memory for unsent responses, shared by all connections and as large as {@link #requestMemory}. */
    UnsentResponseMemory unsentResponses() {
        return unsentResponses;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Logs why a connection was closed. The log is rate-limited, because hostile clients can cause any number of these
     * lines.
     */
    void logClosed(ApiRequest.Peer peer, String reason) {
        long suppressed = logLimit.admit(nowMs());
        if (suppressed > 0) {
            LOG.warn("Suppressed log lines about closed connections: lines={}", suppressed);
        }
        if (suppressed >= 0) {
            LOG.warn("Connection closed: connection={}, reason={}", peer.connectionId(), reason);
        }
    }

    /**
     * Logs an unexpected exception that closed a connection, with its stack trace. Running out of memory is an expected
     * reason.
     */
    void logClosed(ApiRequest.Peer peer, Throwable cause) {
        if (cause instanceof AllocationFailedException) {
            logClosed(peer, String.valueOf(cause.getMessage()));
        } else if (logLimit.admit(nowMs()) >= 0) {
            LOG.error("Connection closed: connection={}", peer.connectionId(), cause);
        }
    }

    /** Counts a new connection. Returns how many milliseconds it must wait. */
    synchronized int onArrival(String listener) {
        return limiter.onArrival(listener, nowMs());
    }

    synchronized boolean hasRoom(String listener) {
        return limiter.hasRoom(listener);
    }

    /** Returns whether the listener can admit a connection. If not, runs {@code changed} once that may have changed. */
    synchronized boolean awaitRoom(String listener, Runnable changed) {
        if (limiter.hasRoom(listener)) {
            return true;
        }
        LOG.warn(
                "New connections wait until others close; raise max.connections or the limit on open files (ulimit -n):"
                        + " listener={}, connections={}",
                listener,
                open.size());
        roomCallbacks.add(changed);
        return false;
    }

    synchronized ConnectionLimiter.Verdict enter(String listener, String host) {
        ConnectionLimiter.Verdict verdict = limiter.enter(listener, host, nowMs());
        if (verdict instanceof ConnectionLimiter.Rejected rejected) {
            logRejected(listener, host, rejected.reason());
        } else if (verdict instanceof ConnectionLimiter.RejectedAfterDelay) {
            logRejected(listener, host, "connection_creation_rate");
        } else {
            evictExcess();
        }
        return verdict;
    }

    /** Closes the connections over the limit, the least recently used first, as Kafka does. Exempt connections stay. */
    private void evictExcess() {
        for (int excess = limiter.excess() - evicted.size(); excess > 0; excess--) {
            Connection leastRecentlyUsed = open.stream()
                    .filter(connection -> !evicted.contains(connection)
                            && !limiter.isExempt(connection.peer().listener()))
                    .min(Comparator.comparingLong(Connection::lastActiveNanos))
                    .orElse(null);
            if (leastRecentlyUsed == null) {
                return;
            }
            evicted.add(leastRecentlyUsed);
            logClosed(leastRecentlyUsed.peer(), "max.connections is exceeded and it was the least recently used");
            leastRecentlyUsed.close();
        }
    }

    private void logRejected(String listener, String host, String reason) {
        if (logLimit.admit(nowMs()) >= 0) {
            LOG.warn("Connection refused: listener={}, host={}, reason={}", listener, host, reason);
        }
    }

    void leave(String listener, String host) {
        List<Runnable> callbacks;
        synchronized (this) {
            limiter.leave(listener, host);
            callbacks = takeRoomCallbacks();
        }
        callbacks.forEach(Runnable::run);
    }

    private List<Runnable> takeRoomCallbacks() {
        List<Runnable> taken = List.copyOf(roomCallbacks);
        roomCallbacks.clear();
        return taken;
    }

    /** Registers a connection. Returns false while the broker shuts down; the caller must close the connection then. */
    synchronized boolean add(Connection connection) {
        return !draining && open.add(connection);
    }

    synchronized void remove(Connection connection) {
        if (open.remove(connection)) {
            if (evicted.remove(connection)) {
                evictExcess();
            }
            notifyAll();
        }
    }

    /** Returns the logins of each SASL listener, by its name. The server adds them before it admits connections. */
    Map<String, ListenerLogins> logins() {
        return logins;
    }

    ListenerLogins loginsOf(String listener) {
        return Objects.requireNonNull(logins.get(listener), listener);
    }

    ListenerRequests requestsOf(String listener) {
        return requests.computeIfAbsent(listener, ListenerRequests::new);
    }

    synchronized int size(String listener) {
        return (int) open.stream()
                .filter(connection -> connection.peer().listener().equals(listener))
                .count();
    }

    synchronized int size() {
        return open.size();
    }

    /** Closes every connection after it has answered its requests in flight, or after {@code timeoutMs}. */
    void drain(long timeoutMs) {
        List<Connection> connections;
        synchronized (this) {
            draining = true;
            connections = List.copyOf(open);
        }
        connections.forEach(Connection::drain);
        if (!awaitEmpty(timeoutMs)) {
            LOG.warn("Closing connections with requests in flight: connections={}", size());
            connections.forEach(Connection::close);
        }
    }

    private synchronized boolean awaitEmpty(long timeoutMs) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try {
            for (long left = timeoutMs; !open.isEmpty() && left > 0; ) {
                wait(left);
                left = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return open.isEmpty();
    }
}
