package dev.millrace.broker.network;

import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.image.ClientImage;
import dev.millrace.broker.network.memory.RequestMemory;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.sasl.SaslListener;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.jspecify.annotations.Nullable;

/** Owns the parts that the logins of one SASL listener share. Any thread. */
final class ListenerLogins implements AutoCloseable {

    private static final String FAILURE_DELAY = "connection.failed.authentication.delay.ms";
    private static final long MEMORY_BYTES_MAX = 8 << 20;

    final SaslListener mechanisms;
    final LoginCounts counts = new LoginCounts();

    /** For connections that have not logged in, which must not take memory from those that have. */
    final RequestMemory memory = new RequestMemory(MEMORY_BYTES_MAX);

    final int frameBytesMax;
    final int failureDelayMs;
    private final ListenerSettings settings;

    /** May block. Throws a ConfigException with a one-line message for the user. */
    ListenerLogins(ListenerSettings settings, Supplier<ClientImage> clients) {
        Map<String, Object> configs = settings.configs();
        this.settings = settings;
        this.frameBytesMax = intOf(configs, BrokerSecurityConfigs.SASL_SERVER_MAX_RECEIVE_SIZE_CONFIG);
        this.failureDelayMs = intOf(configs, FAILURE_DELAY);
        this.mechanisms = new SaslListener(settings.name(), configs, nodeMechanism(settings, configs), clients);
    }

    private static @Nullable String nodeMechanism(ListenerSettings settings, Map<String, Object> configs) {
        if (!settings.isForNodes()) {
            return null;
        }
        String mechanism = settings.peerMechanism();
        Object enabled = configs.get(BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG);
        if (enabled instanceof List<?> names && !names.contains(mechanism)) {
            throw new ConfigException(settings.peerMechanismSetting() + " is " + mechanism + ", but the listener "
                    + settings.name() + " has the sasl.enabled.mechanisms " + names + ": set it to one of them");
        }
        return mechanism;
    }

    private static int intOf(Map<String, Object> configs, String name) {
        Object value = configs.get(name);
        return Integer.parseInt(String.valueOf(
                value != null
                        ? value
                        : Objects.requireNonNull(KnownConfigs.broker().get(name))
                                .defaultValue()));
    }

    /** Asks principal.builder.class. May block. */
    KafkaPrincipal principal(SaslServer server, ApiRequest.Peer peer, @Nullable SSLSession tls) {
        return settings.principalOf(new SaslAuthenticationContext(
                server, peer.protocol(), peer.address(), peer.listener(), Optional.ofNullable(tls)));
    }

    @Override
    public void close() {
        mechanisms.close();
    }
}
