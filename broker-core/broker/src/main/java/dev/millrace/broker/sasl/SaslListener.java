package dev.millrace.broker.sasl;

import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG;

import dev.millrace.broker.metadata.image.ClientImage;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Owns the enabled mechanisms of one listener. Any thread. */
public final class SaslListener implements AutoCloseable {

    private final Map<String, ServerMechanism> mechanisms = new LinkedHashMap<>();
    private final Map<String, Long> sessionMsMax = new LinkedHashMap<>();

    /**
     * Loads users, plugins and keys. May block.
     *
     * @param configs the listener's settings, with their types and defaults
     * @param nodeMechanism the mechanism with which other nodes log in here; null if they do not
     * @throws ConfigException with a one-line message for the user
     */
    public SaslListener(
            String listener,
            Map<String, Object> configs,
            @Nullable String nodeMechanism,
            Supplier<ClientImage> clients) {
        List<MechanismSettings> enabled = ((List<?>)
                        Objects.requireNonNull(configs.get(SASL_ENABLED_MECHANISMS_CONFIG)))
                .stream()
                        .distinct()
                        .map(name -> new MechanismSettings(
                                listener, SASL_ENABLED_MECHANISMS_CONFIG, name.toString(), configs))
                        .toList();
        if (enabled.isEmpty()) {
            throw new ConfigException(SASL_ENABLED_MECHANISMS_CONFIG + " is empty for the listener " + listener
                    + ": name a mechanism, such as SCRAM-SHA-512");
        }
        try {
            for (MechanismSettings settings : enabled) {
                String name = settings.mechanism;
                sessionMsMax.put(name, settings.longOf(CONNECTIONS_MAX_REAUTH_MS_CONFIG));
                mechanisms.put(name, new ServerMechanism(settings, clients, name.equals(nodeMechanism)));
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Returns connections.max.reauth.ms of each enabled mechanism. */
    public Map<String, Long> sessionMsMax() {
        return Collections.unmodifiableMap(sessionMsMax);
    }

    /**
     * Starts to verify one login with an enabled mechanism.
     *
     * @param principals builds the principal once the server is complete; may block
     */
    public ServerExchange newExchange(String mechanism, Function<SaslServer, KafkaPrincipal> principals) {
        return new ServerExchange(Objects.requireNonNull(mechanisms.get(mechanism)), principals);
    }

    @Override
    public void close() {
        mechanisms.values().forEach(ServerMechanism::close);
    }
}
