package dev.millrace.broker.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.ThreadUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes TLS engines from Kafka's {@code ssl.*} settings, with the newest usable key store and trust store. It reads the
 * files again when they have changed and then stayed the same for a second. Open connections keep their certificates.
 * Any thread.
 */
public final class ReloadingSslFactory implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingSslFactory.class);

    private static final int POLL_MS = 1_000;

    /** Unchanged files can become usable: by new permissions, or when their certificate becomes valid. */
    private static final Duration RETRY = Duration.ofSeconds(30);

    private static final Duration WARNING_AHEAD_MAX = Duration.ofDays(30);
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);

    /** Tools renew short-lived certificates when a third of their life is left. */
    private static final int WARNING_PART_OF_LIFE = 5;

    private static final ScheduledThreadPoolExecutor POLLER = newPoller();

    private final String label;
    private final ConnectionMode mode;
    private final boolean trustsItself;
    private final Future<?> polling;

    private volatile LoadedStores stores;

    private Map<String, Object> configs;
    private List<String> versionsSeen;
    private List<String> versionsTried;

    /** Null unless the files that were tried last are unusable. */
    private @Nullable Instant retryAt;

    private Instant warnAt = Instant.MIN;

    /**
     * Reads and checks the stores.
     *
     * @param label names the user in messages, such as {@code listener SSL}
     * @param configs with the types and defaults of Kafka's definitions
     * @throws ConfigException with one line for the user
     */
    public ReloadingSslFactory(String label, ConnectionMode mode, Map<String, ?> configs) {
        this(label, mode, configs, false);
    }

    /** @param trustsItself whether the trust store must accept the own certificate, as between brokers */
    public ReloadingSslFactory(String label, ConnectionMode mode, Map<String, ?> configs, boolean trustsItself) {
        this.label = label;
        this.mode = mode;
        this.trustsItself = trustsItself;
        this.configs = new HashMap<>(configs);
        this.versionsSeen = versions();
        this.versionsTried = versionsSeen;
        this.stores = load(this.configs, Instant.now());
        this.polling = POLLER.scheduleWithFixedDelay(this::pollOrLog, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    /** The executor would end the polls without a word, and with them the warnings of an expiry. */
    private void pollOrLog() {
        try {
            poll(Instant.now());
        } catch (RuntimeException | Error e) {
            LOG.error("Certificates are not checked, will try again: owner={}", label, e);
        }
    }

    private static ScheduledThreadPoolExecutor newPoller() {
        var poller = new ScheduledThreadPoolExecutor(1, ThreadUtils.createThreadFactory("millrace-certificates", true));
        poller.setRemoveOnCancelPolicy(true);
        poller.setKeepAliveTime(2L * POLL_MS, TimeUnit.MILLISECONDS);
        poller.allowCoreThreadTimeOut(true);
        return poller;
    }

    /** Returns an engine for the factory's mode. */
    public SSLEngine newEngine(String peerHost, int peerPort) {
        return mode == ConnectionMode.SERVER
                ? stores.factory().createSslEngine(peerHost, peerPort)
                : newClientEngine(peerHost, peerPort);
    }

    /** Returns a client's engine, which verifies the host name unless the settings turn that off. */
    public SSLEngine newClientEngine(String peerHost, int peerPort) {
        LoadedStores current = stores;
        return current.factory()
                .sslEngineFactory()
                .createClientSslEngine(peerHost, peerPort, current.endpointIdentification());
    }

    /**
     * Returns the context of the current stores. Unlike {@link #newEngine}, it applies no protocols, cipher suites or
     * {@code ssl.client.auth}.
     *
     * @throws ConfigException if a plugin makes the engines
     */
    public SSLContext context() {
        if (stores.factory().sslEngineFactory() instanceof DefaultSslEngineFactory engines) {
            return engines.sslContext();
        }
        throw new ConfigException(
                label + ": " + SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG + " can't be used here; remove it");
    }

    /** Returns when the own certificate or one of its issuers expires; null without a key store. */
    public @Nullable Instant expiry() {
        X509Certificate first = stores.firstToExpire();
        return first == null ? null : first.getNotAfter().toInstant();
    }

    /**
     * Checks other stores by Kafka's rules for dynamic settings: the certificate keeps its subject and names, unless
     * {@code ssl.allow.dn.changes} and {@code ssl.allow.san.changes} are set.
     *
     * @throws ConfigException with one line for the user
     */
    public synchronized void validate(Map<String, ?> next) {
        load(new HashMap<>(next), Instant.now()).factory().close();
        try {
            stores.factory().validateReconfiguration(new HashMap<>(next));
        } catch (ConfigException e) {
            throw new ConfigException(label + ": " + e.getMessage());
        }
    }

    /** Changes the settings. If they name unusable stores, the current ones stay until the files are mended. */
    public synchronized void reconfigure(Map<String, ?> next) {
        if (!configs.equals(next)) {
            configs = new HashMap<>(next);
            versionsSeen = versions();
            reload(Instant.now(), true);
        }
    }

    synchronized void poll(Instant now) {
        List<String> versions = versions();
        boolean settled = versions.equals(versionsSeen);
        versionsSeen = versions;
        boolean changed = !versions.equals(versionsTried);
        if (settled && (changed || (retryAt != null && !now.isBefore(retryAt)))) {
            reload(now, changed);
        }
        warnOfExpiry(now);
    }

    private List<String> versions() {
        return StoreFile.of(configs).stream().map(StoreFile::version).toList();
    }

    private void reload(Instant now, boolean isFirstTry) {
        versionsTried = versionsSeen;
        try {
            LoadedStores old = stores;
            stores = load(configs, now);
            // Another thread may still be making an engine from the old stores.
            var unused = POLLER.schedule(old.factory()::close, RETRY.toSeconds(), TimeUnit.SECONDS);
            retryAt = null;
            warnAt = Instant.MIN;
            LOG.info("Certificates reloaded for {}: expiry={}", label, expiry());
        } catch (ConfigException e) {
            retryAt = now.plus(RETRY);
            if (isFirstTry) {
                LOG.warn("The old certificates stay in use for {}", e.getMessage());
            }
        }
    }

    private LoadedStores load(Map<String, Object> settings, Instant now) {
        try {
            return LoadedStores.load(mode, settings, trustsItself, now);
        } catch (ConfigException e) {
            throw new ConfigException(label + ": " + e.getMessage());
        }
    }

    private void warnOfExpiry(Instant now) {
        X509Certificate first = stores.firstToExpire();
        if (first != null && !now.isBefore(warnAt) && isNearExpiry(first, now)) {
            warnAt = now.plus(WARNING_INTERVAL);
            LOG.warn("Renew {} of {}: it is valid until {}", OwnCertificates.name(first), label, expiry());
        }
    }

    static boolean isNearExpiry(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration left = Duration.between(now, end);
        Duration life = Duration.between(certificate.getNotBefore().toInstant(), end);
        return left.compareTo(WARNING_AHEAD_MAX) < 0 && left.compareTo(life.dividedBy(WARNING_PART_OF_LIFE)) < 0;
    }

    @Override
    public synchronized void close() {
        polling.cancel(false);
        stores.factory().close();
    }
}
