package dev.millrace.broker.network;

import dev.millrace.broker.config.SecuritySettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the security settings of one listener, for its server or for connections to it. A setting with the prefix
 * {@code listener.name.NAME.} takes precedence over the general one. A listener without security has none. Any thread.
 */
public final class ListenerSettings {

    /** The nodes that connect to a listener. */
    public enum Peers {
        NONE,
        BROKERS,
        /** All nodes, to a controller. */
        QUORUM
    }

    private final String name;
    private final SecurityProtocol protocol;
    private final Peers peers;
    private final Map<String, String> node;

    /** Resolved on first use, because that loads classes and asks config providers. */
    private volatile @Nullable Map<String, Object> resolved;

    /** @param node all settings of the node, as written */
    public ListenerSettings(String name, SecurityProtocol protocol, Peers peers, Map<String, String> node) {
        this.name = name;
        this.protocol = protocol;
        this.peers = peers;
        this.node = Map.copyOf(node);
    }

    public String name() {
        return name;
    }

    public SecurityProtocol protocol() {
        return protocol;
    }

    boolean usesTls() {
        return SecuritySettings.usesTls(protocol);
    }

    boolean usesSasl() {
        return SecuritySettings.usesSasl(protocol);
    }

    boolean isForBrokers() {
        return peers == Peers.BROKERS;
    }

    boolean isForNodes() {
        return peers != Peers.NONE;
    }

    String peerMechanismSetting() {
        return peers == Peers.QUORUM
                ? "sasl.mechanism.controller.protocol"
                : BrokerSecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL_CONFIG;
    }

    /** Returns the SASL mechanism with which nodes log in to this listener. */
    String peerMechanism() {
        return (String) configs().getOrDefault(peerMechanismSetting(), SaslConfigs.DEFAULT_SASL_MECHANISM);
    }

    /**
     * Returns the settings in the form that Kafka's security classes and plugins expect. Those of {@link
     * BrokerSecurityConfigs#CONFIG_DEF} have their types and defaults; a mechanism's own keep their prefix, as in {@code
     * plain.sasl.jaas.config}. All others are text. The caller may change the map.
     */
    Map<String, Object> configs() {
        Map<String, Object> configs = resolved;
        if (configs == null) {
            configs = resolve(node);
            resolved = configs;
        }
        return new HashMap<>(configs);
    }

    /** Returns {@link #configs()} with the dynamic settings of TLS applied. */
    Map<String, Object> configs(Map<String, String> dynamic) {
        Map<String, String> merged = new HashMap<>(node);
        merged.putAll(tlsSettingsIn(dynamic));
        return merged.equals(node) ? configs() : resolve(merged);
    }

    /** Returns the entries that concern this listener's TLS. */
    Map<String, String> tlsSettingsIn(Map<String, String> settings) {
        String own = SecuritySettings.prefixOf(name) + "ssl.";
        Map<String, String> ofTls = new HashMap<>(settings);
        ofTls.keySet().removeIf(key -> !key.startsWith("ssl.") && !key.startsWith(own));
        return ofTls;
    }

    private Map<String, Object> resolve(Map<String, String> written) {
        String prefix = SecuritySettings.prefixOf(name);
        AbstractConfig parsed = new AbstractConfig(BrokerSecurityConfigs.CONFIG_DEF, written, false);
        Map<String, Object> configs = new HashMap<>(parsed.valuesWithPrefixOverride(prefix));
        parsed.originals().forEach((key, value) -> {
            boolean own = key.startsWith(prefix);
            if ((own || !key.startsWith("listener.name."))
                    && !configs.containsKey(own ? key.substring(prefix.length()) : key)) {
                configs.put(key, value);
            }
        });
        // As in Kafka, a listener with SASL asks for certificates only if its own setting says so.
        if (usesSasl() && !written.containsKey(prefix + BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG)) {
            configs.put(BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG, "none");
        }
        return configs;
    }

    /** @throws ConfigException if the principal builder can't be made */
    void checkPrincipalBuilder() {
        try {
            closeIfNeeded(newPrincipalBuilder());
        } catch (KafkaException | IllegalArgumentException e) {
            throw new ConfigException("listener " + name + ": " + e.getMessage());
        }
    }

    /**
     * Returns the principal of a connection or a login. Each gets a builder of its own, as in Kafka.
     *
     * @throws KafkaException if no rule matches, or the builder fails
     */
    KafkaPrincipal principalOf(AuthenticationContext connection) {
        KafkaPrincipalBuilder builder = newPrincipalBuilder();
        try {
            return Objects.requireNonNull(builder.build(connection), "it has returned null");
        } catch (RuntimeException | LinkageError e) {
            throw new KafkaException("the principal builder has failed: " + e.getMessage(), e);
        } finally {
            closeIfNeeded(builder);
        }
    }

    private static void closeIfNeeded(KafkaPrincipalBuilder builder) {
        if (builder instanceof AutoCloseable closeable) {
            Utils.closeQuietly(closeable, "principal builder");
        }
    }

    /** Creates the principal.builder.class, with the rules that map a certificate's subject to a name. */
    public KafkaPrincipalBuilder newPrincipalBuilder() {
        Map<String, Object> configs = configs();
        return ChannelBuilders.createPrincipalBuilder(
                configs, new KerberosShortNamer(List.of()), SslPrincipalMapper.fromRules((String)
                        configs.get(BrokerSecurityConfigs.SSL_PRINCIPAL_MAPPING_RULES_CONFIG)));
    }
}
