package dev.millrace.broker.network;

import dev.millrace.broker.tls.ReloadingSslFactory;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ConnectionMode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the certificates of all listeners that a node opens or connects to. Any thread. */
public final class TlsListeners implements AutoCloseable {

    public static final TlsListeners NONE = new TlsListeners(Set.of(), Set.of());

    private static final Logger LOG = LoggerFactory.getLogger(TlsListeners.class);

    private final Map<String, ListenerTls> byName = new TreeMap<>();

    /**
     * Reads the key stores and trust stores, and tries the principal builders.
     *
     * @param opened the names of the listeners that this node serves
     * @throws ConfigException with one line for the user
     */
    public TlsListeners(Collection<ListenerSettings> secured, Set<String> opened) {
        try {
            for (ListenerSettings listener : secured) {
                listener.checkPrincipalBuilder();
                if (listener.usesTls()) {
                    ReloadingSslFactory certificates = new ReloadingSslFactory(
                            "listener " + listener.name(),
                            opened.contains(listener.name()) ? ConnectionMode.SERVER : ConnectionMode.CLIENT,
                            listener.configs(),
                            listener.isForBrokers());
                    byName.put(listener.name(), new ListenerTls(listener, certificates));
                }
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Returns null for a listener without TLS. */
    @Nullable
    ListenerTls of(@Nullable ListenerSettings listener) {
        return listener == null || !listener.usesTls() ? null : Objects.requireNonNull(byName.get(listener.name()));
    }

    /**
     * Checks the stores that a broker's dynamic settings would name. Blocks on the files.
     *
     * @throws ConfigException with one line for the user
     */
    public void validate(Map<String, String> before, Map<String, String> after) {
        for (ListenerTls listener : byName.values()) {
            ListenerSettings settings = listener.settings();
            if (!settings.tlsSettingsIn(before).equals(settings.tlsSettingsIn(after))) {
                listener.certificates().validate(settings.configs(after));
            }
        }
    }

    /** Applies a broker's dynamic settings to new connections. Blocks on the files. */
    public void reconfigure(Map<String, String> dynamic) {
        byName.forEach((name, listener) -> {
            try {
                listener.certificates().reconfigure(listener.settings().configs(dynamic));
            } catch (KafkaException e) {
                LOG.warn("Ignoring invalid dynamic settings of TLS: listener={}, reason={}", name, e.getMessage());
            }
        });
    }

    /** Returns when the certificate of each listener expires. */
    public Map<String, Instant> expiries() {
        Map<String, Instant> expiries = new TreeMap<>();
        byName.forEach((name, listener) -> {
            Instant expiry = listener.certificates().expiry();
            if (expiry != null) {
                expiries.put(name, expiry);
            }
        });
        return expiries;
    }

    @Override
    public void close() {
        for (ListenerTls listener : byName.values()) {
            listener.close();
        }
    }
}
