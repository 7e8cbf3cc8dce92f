package dev.millrace.broker;

import dev.millrace.broker.metadata.config.BrokerConfigLayers;
import dev.millrace.broker.metadata.controller.BrokerConfigCheck;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.ImageSubscriber;
import dev.millrace.broker.network.TlsListeners;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks and applies the dynamic settings (KIP-226) of a broker with secured listeners. A listener's key store and trust
 * store can change. A request to change any other of its security settings is refused, because it would not take effect.
 */
final class DynamicSecurity implements BrokerConfigCheck, ImageSubscriber {

    private static final Logger LOG = LoggerFactory.getLogger(DynamicSecurity.class);

    private final int nodeId;
    private final NodeSecurity security;
    private final TlsListeners tls;
    private final Executor diskPool;

    /** Written by the metadata loop. */
    private volatile Map<String, String> latest = Map.of();

    DynamicSecurity(int nodeId, NodeSecurity security, TlsListeners tls, Executor diskPool) {
        this.nodeId = nodeId;
        this.security = security;
        this.tls = tls;
        this.diskPool = diskPool;
    }

    /** Any thread. */
    @Override
    public void check(int broker, Map<String, String> before, Map<String, String> after) {
        if (broker != nodeId) {
            return;
        }
        after.forEach((name, value) -> {
            if (security.isUsed(name) && !isAboutStore(name) && !value.equals(before.get(name))) {
                throw new ConfigException(name
                        + " can't be changed at runtime: set it in the configuration file and restart the broker.");
            }
        });
        tls.validate(before, after);
    }

    private static boolean isAboutStore(String name) {
        return SslConfigs.RECONFIGURABLE_CONFIGS.stream().anyMatch(name::endsWith);
    }

    /** An Apache Kafka node with this id may have left settings that {@link #check} refuses. Those of TLS are applied. */
    @Override
    public void onImage(ImageChange change, Runnable ready) {
        Map<String, String> before = latest;
        Map<String, String> after = change.brokerConfigsChanged()
                ? BrokerConfigLayers.of(change.after(), nodeId, Map.of()).dynamic()
                : before;
        if (after.equals(before)) {
            ready.run();
            return;
        }
        latest = after;
        for (String name : after.keySet()) {
            if (security.isUsed(name) && !isAboutTls(name) && !before.containsKey(name)) {
                LOG.warn("Dynamic setting {} has no effect: move it to the configuration file", name);
            }
        }
        diskPool.execute(() -> {
            applyLatest();
            ready.run();
        });
    }

    private static boolean isAboutTls(String name) {
        return name.replaceFirst("^listener\\.name\\.[^.]+\\.", "").startsWith("ssl.");
    }

    private synchronized void applyLatest() {
        tls.reconfigure(latest);
    }
}
