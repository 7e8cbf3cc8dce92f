package dev.millrace.server.assembly;

import static dev.millrace.server.config.ServerConfig.CONNECT_PREFIX;
import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;
import static org.apache.kafka.common.config.SaslConfigs.SASL_MECHANISM;

import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.server.UserError;
import dev.millrace.server.config.ServerConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Chooses the listener of the local broker for the clients of the process: worker, jobs, registry and console. They never borrow
 * the node's identity, with which any connector could pose as a broker. Immutable.
 */
final class OwnListener {

    private final Map<String, String> broker;
    private final Map<String, String> clients;
    private final List<Endpoint> listeners;

    /** @param listeners the broker's listeners for clients */
    OwnListener(ServerConfig settings, List<Endpoint> listeners) {
        this.broker = settings.broker();
        this.clients = settings.connect();
        this.listeners = listeners;
    }

    /**
     * Returns the chosen addresses, separated by commas.
     *
     * @throws UserError when no listener fits
     */
    String addresses() {
        lack().ifPresent(line -> {
            throw new UserError(line);
        });
        return chosen().stream()
                .map(listener -> listener.host() + ":" + listener.port())
                .collect(Collectors.joining(","));
    }

    /** Returns the listeners that fit the clients' settings: all plain ones, or one that is secured. */
    private List<Endpoint> chosen() {
        if (clients.containsKey(WorkerConfig.BOOTSTRAP_SERVERS) || protocol().contains("${")) {
            return listeners; // The clients use none of them, or only the worker's config providers can tell.
        }
        if (listeners.stream().allMatch(listener -> listener.securityProtocol() == SecurityProtocol.PLAINTEXT)) {
            return listeners; // The advertised addresses may be those of a proxy with TLS or a login.
        }
        Stream<Endpoint> fitting = listeners.stream()
                .filter(listener -> listener.securityProtocol().name.equals(protocol()))
                .filter(this::hasMechanism);
        return protocol().equals(SecurityProtocol.PLAINTEXT.name)
                ? fitting.toList()
                : fitting.min(Comparator.comparing(this::isInterBroker)).stream()
                        .toList();
    }

    /** Returns the cause and the remedy if no listener fits. */
    Optional<String> lack() {
        if (!chosen().isEmpty()) {
            return Optional.empty();
        }
        String offered = listeners.stream()
                .map(listener -> listener.listener() + " is " + listener.securityProtocol()
                        + (usesSasl(listener) ? " with " + String.join(" or ", mechanisms(listener)) : ""))
                .collect(Collectors.joining(", "));
        return Optional.of("no listener takes this process's own clients (" + offered + "): set " + CONNECT_PREFIX
                + SECURITY_PROTOCOL_CONFIG + ", and their login in " + CONNECT_PREFIX + "sasl.* or " + CONNECT_PREFIX
                + "ssl.*");
    }

    private String protocol() {
        return clients.getOrDefault(SECURITY_PROTOCOL_CONFIG, SecurityProtocol.PLAINTEXT.name)
                .toUpperCase(Locale.ROOT);
    }

    private boolean hasMechanism(Endpoint listener) {
        return !usesSasl(listener) || mechanisms(listener).contains(clients.getOrDefault(SASL_MECHANISM, ""));
    }

    private static boolean usesSasl(Endpoint listener) {
        return listener.securityProtocol().name.startsWith("SASL");
    }

    private List<String> mechanisms(Endpoint listener) {
        String setting = "sasl.enabled.mechanisms";
        String own = "listener.name." + listener.listener().toLowerCase(Locale.ROOT) + "." + setting;
        return ConnectorDefinition.list(broker.getOrDefault(own, broker.getOrDefault(setting, "")));
    }

    private boolean isInterBroker(Endpoint listener) {
        return listener.listener()
                .equalsIgnoreCase(broker.getOrDefault(
                        "inter.broker.listener.name", broker.getOrDefault("security.inter.broker.protocol", "")));
    }
}
