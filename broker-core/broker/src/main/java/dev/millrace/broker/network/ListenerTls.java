package dev.millrace.broker.network;

import dev.millrace.broker.network.memory.FrameReader;
import dev.millrace.broker.network.tls.TlsHandler;
import dev.millrace.broker.tls.ReloadingSslFactory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.PKIXReason;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the TLS of one listener, for its clients and for this node's connections to the same listener of other nodes. Each
 * listener has its own threads for handshakes, so that a crowd of clients can't delay the nodes. Any thread.
 */
final class ListenerTls implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerTls.class);

    /** An unfinished handshake holds up to some 64 KiB; together they may take an eighth of the heap. */
    private static final int HEAP_BYTES_PER_HANDSHAKE = 8 * (64 << 10);

    private static final int THREAD_IDLE_SECONDS = 10;
    private static final long PEER_WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ListenerSettings settings;
    private final ReloadingSslFactory certificates;
    private final int handshakesMax;
    private final Semaphore handshakePlaces;
    private final ThreadPoolExecutor handshakes;
    private final Map<String, Long> warnedAtNanos = new ConcurrentHashMap<>();

    ListenerTls(ListenerSettings settings, ReloadingSslFactory certificates) {
        this.settings = settings;
        this.certificates = certificates;
        this.handshakesMax = (int) (Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_HANDSHAKE);
        this.handshakePlaces = new Semaphore(handshakesMax);
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        // A connection queues one task at a time. After close, its deadline or its loop ends it.
        this.handshakes = new ThreadPoolExecutor(
                threads,
                threads,
                THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("millrace-handshake", true),
                new ThreadPoolExecutor.DiscardPolicy());
        handshakes.allowCoreThreadTimeOut(true);
    }

    ListenerSettings settings() {
        return settings;
    }

    ReloadingSslFactory certificates() {
        return certificates;
    }

    /** Puts TLS first into the pipeline of an accepted connection. */
    void secure(Channel channel, Connection connection, FrameReader frames, Connections all) {
        AcceptedTls owner = new AcceptedTls(this, channel, connection, frames, all);
        channel.pipeline().addFirst(TlsHandler.NAME, new TlsHandler(owner, handshakes));
    }

    /** Returns the handler of a connection to another node: TLS, and behind it {@code next}. */
    ChannelHandler before(ChannelHandler next, String host, int port) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline()
                        .addLast(TlsHandler.NAME, new TlsHandler(new ToPeer(channel, host, port), handshakes))
                        .addLast(next);
            }
        };
    }

    void beginHandshake() throws SSLException {
        if (!handshakePlaces.tryAcquire()) {
            throw new SSLException(handshakesMax + " other handshakes are under way; a larger heap allows more");
        }
    }

    void endHandshake() {
        handshakePlaces.release();
    }

    /** Returns the reason of a failure in one line. */
    static String reasonOf(SSLException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return "the peer's certificate has expired: " + cause.getMessage();
            }
            if (cause instanceof CertPathBuilderException
                    || (cause instanceof CertPathValidatorException path
                            && path.getReason() == PKIXReason.NO_TRUST_ANCHOR)) {
                return "the issuer of the peer's certificate is not in the trust store";
            }
        }
        // Names in a certificate are the peer's text.
        return String.valueOf(failure.getMessage()).replaceAll("\\p{Cntrl}+", " ");
    }

    @Override
    public void close() {
        handshakes.shutdownNow();
        certificates.close();
    }

    /** The TLS of one connection to another node. Its loop only. */
    private final class ToPeer implements TlsHandler.Owner {
        private final Channel channel;
        private final String host;
        private final int port;

        ToPeer(Channel channel, String host, int port) {
            this.channel = channel;
            this.host = host;
            this.port = port;
        }

        @Override
        public boolean isClient() {
            return true;
        }

        @Override
        public SSLEngine onHandshake() {
            return certificates.newClientEngine(host, port);
        }

        @Override
        public void onEstablished(SSLSession session) {}

        /** Callers retry a failed request many times a second, and most do so silently. */
        @Override
        public void onFailed(SSLException cause) {
            String address = Utils.formatAddress(host, port);
            long nowNanos = System.nanoTime();
            warnedAtNanos.values().removeIf(atNanos -> nowNanos - atNanos > PEER_WARNING_INTERVAL_NANOS);
            if (warnedAtNanos.putIfAbsent(address, nowNanos) == null) {
                LOG.warn(
                        "TLS to another node failed: address={}, listener={}, reason={}",
                        address,
                        settings.name(),
                        reasonOf(cause));
            }
            channel.pipeline().fireExceptionCaught(cause);
        }
    }
}
