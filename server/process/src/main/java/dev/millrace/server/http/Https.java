package dev.millrace.server.http;

import dev.millrace.broker.tls.ReloadingSslFactory;
import dev.millrace.server.config.HttpsSettings;
import dev.millrace.server.login.Denial;
import io.undertow.connector.ByteBufferPool;
import io.undertow.server.DefaultByteBufferPool;
import java.lang.reflect.Constructor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.common.utils.KafkaThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xnio.ChannelListener;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.ssl.SslConnection;

/** Owns the certificates of the HTTPS listeners, encrypts their connections, and names their clients. Thread-safe. */
public final class Https implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Https.class);

    /** Holds the largest TLS record. */
    private static final int BUFFER_BYTES = 17 << 10;

    private static final int BUFFERS_PER_THREAD = 4;
    private static final int HANDSHAKE_THREADS = 2;

    private final ReloadingSslFactory engines;
    private final KafkaPrincipalBuilder principals;

    /** Keeps handshakes off the threads that are reserved for routes. A connection has few tasks at a time. */
    private final ThreadPoolExecutor handshakes = new ThreadPoolExecutor(
            HANDSHAKE_THREADS,
            HANDSHAKE_THREADS,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            task -> KafkaThread.daemon("https-handshake", task));

    /**
     * Reads and checks the stores.
     *
     * @throws org.apache.kafka.common.config.ConfigException with one line for the user
     */
    public Https(HttpsSettings settings) {
        Map<String, Object> configs = settings.configs();
        principals = ChannelBuilders.createPrincipalBuilder(configs, null, SslPrincipalMapper.fromRules((String)
                configs.get(BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG)));
        engines = new ReloadingSslFactory("HTTPS (" + settings.prefix() + "ssl.*)", ConnectionMode.SERVER, configs);
        handshakes.allowCoreThreadTimeOut(true);
    }

    /** Returns a listener that passes each new connection on as an encrypted one. */
    ChannelListener<StreamConnection> encrypting(ChannelListener<StreamConnection> next) {
        Constructor<? extends SslConnection> encrypted = connectionConstructor();
        ByteBufferPool buffers = new DefaultByteBufferPool(true, BUFFER_BYTES, -1, BUFFERS_PER_THREAD);
        return plain -> {
            try {
                InetSocketAddress peer = plain.getPeerAddress(InetSocketAddress.class);
                SSLEngine engine = engines.newEngine(peer.getHostString(), peer.getPort());
                var handshake = new Handshake(peer.getAddress());
                SslConnection connection = encrypted.newInstance(plain, engine, buffers, handshake);
                connection.getHandshakeSetter().set(same -> handshake.onFinished());
                plain.setCloseListener(same -> handshake.onClosed());
                next.handleEvent(connection);
            } catch (ReflectiveOperationException | RuntimeException e) {
                LOG.warn("An HTTPS connection could not be set up", e);
                IoUtils.safeClose(plain);
            }
        };
    }

    /** Runs the tasks of one connection's handshake, and reports its failure. A check of the port begins none. */
    private final class Handshake implements Executor {

        private final InetAddress client;
        private volatile boolean begun;
        private volatile boolean finished;

        Handshake(InetAddress client) {
            this.client = client;
        }

        @Override
        public void execute(Runnable task) {
            begun = true;
            handshakes.execute(task);
        }

        void onFinished() {
            finished = true;
        }

        void onClosed() {
            if (begun && !finished) {
                Audit.handshake(client);
            }
        }
    }

    /** Undertow's public methods make an engine from a fixed context, without Kafka's settings and without reloading. */
    private static Constructor<? extends SslConnection> connectionConstructor() {
        try {
            Constructor<? extends SslConnection> constructor = Class.forName(
                            "io.undertow.protocols.ssl.UndertowSslConnection")
                    .asSubclass(SslConnection.class)
                    .getDeclaredConstructor(
                            StreamConnection.class, SSLEngine.class, ByteBufferPool.class, Executor.class);
            constructor.setAccessible(true);
            return constructor;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Undertow can't use a given TLS engine", e);
        }
    }

    /**
     * Returns the user of a client's certificate; empty without one.
     *
     * @throws Denial when no rule maps its subject
     */
    public Optional<KafkaPrincipal> principal(SSLSession session, InetAddress client) {
        try {
            // Kafka calls each connection's builder on one thread.
            synchronized (principals) {
                return Optional.ofNullable(principals.build(new SslAuthenticationContext(session, client, "HTTPS")))
                        .filter(principal -> !principal.equals(KafkaPrincipal.ANONYMOUS));
            }
        } catch (KafkaException unmapped) {
            throw Denial.refused(
                    "The certificate names no user: see " + BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG);
        }
    }

    @Override
    public void close() {
        handshakes.shutdownNow();
        engines.close();
    }
}
