package dev.millrace.broker;

import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.config.ClusterSettings;
import dev.millrace.broker.config.RequestedProtection;
import dev.millrace.broker.config.SecuritySettings;
import dev.millrace.broker.network.ListenerSettings;
import dev.millrace.broker.network.TlsListeners;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Knows the security of the listeners that a node opens or connects to. The controller listener of a standalone node is
 * neither, so its settings count for nothing. Immutable; any thread.
 */
final class NodeSecurity {

    private static final String INTER_BROKER_PROTOCOL = "security.inter.broker.protocol";
    private static final String PROTOCOL_MAP = "listener.security.protocol.map";

    private final List<Endpoint> opened = new ArrayList<>();
    private final Map<String, SecurityProtocol> used = new LinkedHashMap<>();
    private final Map<String, ListenerSettings> secured = new HashMap<>();
    private final List<String> notices = new ArrayList<>();

    /** The prefixes of a secured standalone node's controller listeners, which open when it grows into a cluster. */
    private final List<String> spare = new ArrayList<>();

    private final Listeners listeners;
    private final SecuritySettings checked;

    /**
     * @param listeners those of the node's main server
     * @param ofController null unless the node is a controller in a cluster
     * @throws ConfigException naming a security setting that the node would not enforce
     */
    NodeSecurity(
            BrokerProperties settings,
            @Nullable ClusterSettings cluster,
            Listeners listeners,
            @Nullable Listeners ofController) {
        this.listeners = listeners;
        opened.addAll(listeners.bound());
        if (ofController != null && !ofController.equals(listeners)) {
            opened.addAll(ofController.bound());
        }
        Map<String, SecurityProtocol> known = Listeners.protocols(settings, listeners.ofController());
        opened.forEach(listener -> used.put(listener.listener(), listener.securityProtocol()));
        for (String name : listeners.ofController()) {
            SecurityProtocol protocol = known.getOrDefault(name, SecurityProtocol.PLAINTEXT);
            if (cluster == null
                    && protocol != SecurityProtocol.PLAINTEXT
                    && !used.containsValue(SecurityProtocol.PLAINTEXT)) {
                spare.add(new ListenerName(name).configPrefix());
            } else if (cluster == null && protocol != SecurityProtocol.PLAINTEXT) {
                notices.add("Listener " + name + " is " + protocol
                        + ", which secures nothing here: a standalone node does not open its controller listener");
            } else if (cluster != null && name.equals(listeners.ofController().get(0))) {
                if (!settings.isSet(PROTOCOL_MAP) || !known.containsKey(name)) {
                    requirePlaintextOnly(name, protocol);
                }
                used.put(name, protocol);
            }
        }
        if (cluster != null && cluster.broker()) {
            requireProtocol(settings, cluster.interBrokerListener());
        }
        this.checked = new SecuritySettings(settings, used, known.keySet());
        used.forEach((name, protocol) -> {
            if (checked.isSecured(name)) {
                secured.put(name, new ListenerSettings(name, protocol, peersOf(name, cluster), settings.configured()));
            }
        });
        opened.stream()
                .map(Endpoint::listener)
                .filter(checked::trustsPublicAuthorities)
                .forEach(name -> notices.add("Listener " + name
                        + " accepts client certificates of all public authorities: set ssl.truststore.location"));
    }

    /** The controller listener is plain by default. Beside secured listeners that would be a back door, and Kafka refuses it too. */
    private void requirePlaintextOnly(String ofController, SecurityProtocol protocol) {
        if (protocol == SecurityProtocol.PLAINTEXT
                && opened.stream().anyMatch(listener -> listener.securityProtocol() != protocol)) {
            throw new ConfigException(PROTOCOL_MAP + " has no " + ofController
                    + ", but other listeners are secured: add its protocol, such as " + ofController + ":SSL");
        }
    }

    private ListenerSettings.Peers peersOf(String listener, @Nullable ClusterSettings cluster) {
        if (cluster == null) {
            return ListenerSettings.Peers.NONE;
        }
        if (listeners.ofController().indexOf(listener) == 0) {
            return ListenerSettings.Peers.QUORUM;
        }
        return listener.equals(listeners.interBroker()) ? ListenerSettings.Peers.BROKERS : ListenerSettings.Peers.NONE;
    }

    private void requireProtocol(BrokerProperties settings, String interBroker) {
        SecurityProtocol actual = listeners.protocolOf(interBroker);
        String wanted = settings.textOf(INTER_BROKER_PROTOCOL);
        if (!wanted.equals(SecurityProtocol.PLAINTEXT.name) && !wanted.equals(actual.name)) {
            throw new ConfigException(INTER_BROKER_PROTOCOL + "=" + wanted + ": brokers connect to the listener "
                    + interBroker + ", which is " + actual + "; remove this setting or inter.broker.listener.name");
        }
    }

    /** Returns the settings of each listener that has security, by name. */
    Map<String, ListenerSettings> secured() {
        return Map.copyOf(secured);
    }

    /**
     * Reads the certificates.
     *
     * @throws ConfigException with one line for the user
     */
    TlsListeners openTls() {
        return new TlsListeners(
                secured.values(), opened.stream().map(Endpoint::listener).collect(Collectors.toSet()));
    }

    /** Returns the settings for connections to controllers; null if they are plain. */
    @Nullable
    ListenerSettings ofControllers() {
        return listeners.ofController().isEmpty()
                ? null
                : secured.get(listeners.ofController().get(0));
    }

    /** Returns the settings for connections to brokers; null if they are plain. */
    @Nullable
    ListenerSettings ofBrokers() {
        return secured.get(listeners.interBroker());
    }

    KafkaPrincipalSerde newPrincipalSerde(String listener) {
        ListenerSettings settings = secured.get(listener);
        return settings == null ? new DefaultKafkaPrincipalBuilder(null, null) : settings.newPrincipalBuilder();
    }

    /** Returns whether a listener reads the setting. */
    boolean isUsed(String name) {
        return checked.isUsed(name) || spare.stream().anyMatch(name::startsWith);
    }

    List<String> notices() {
        return List.copyOf(notices);
    }

    boolean hasLogins() {
        return opened.stream().anyMatch(listener -> checked.requiresLogin(listener.listener()));
    }

    /** @throws ConfigException naming a setting that asks for a protection which the node lacks */
    void requireProtection(Map<String, String> configured, boolean hasAuthorizer) {
        boolean usesLogins = used.keySet().stream().anyMatch(checked::requiresLogin);
        new RequestedProtection(used.values(), usesLogins, hasAuthorizer).check(configured);
        used.forEach((listener, protocol) -> RequestedProtection.checkListener(listener, protocol, configured));
    }

    Optional<String> ignoredClientAuth() {
        return checked.ignoredClientAuth();
    }

    /** Returns a warning if other machines can connect without a login. Resolves host names. */
    Optional<String> exposure() {
        List<String> open = opened.stream()
                .filter(listener -> !checked.requiresLogin(listener.listener()) && isBeyondLoopback(listener.host()))
                .map(listener -> listener.listener() + "://" + listener.host() + ":" + listener.port())
                .toList();
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of("Other machines can connect to " + String.join(" and ", open)
                        + " without a login: listen on 127.0.0.1, or require SASL or client certificates"
                        + " (docs/security.md)");
    }

    private static boolean isBeyondLoopback(String host) {
        try {
            return host.isEmpty() || !InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            // The port can't be bound, and that error says more.
            return false;
        }
    }
}
