package dev.millrace.server.assembly;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;
import static org.apache.kafka.common.config.SaslConfigs.DEFAULT_SASL_OAUTHBEARER_SUB_CLAIM_NAME;
import static org.apache.kafka.common.config.SaslConfigs.SASL_MECHANISM;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_SUB_CLAIM_NAME;

import dev.millrace.server.login.SaslListener;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;

/** Chooses the brokers' listeners at which the passwords and tokens of HTTP clients are verified. */
final class SaslListeners {

    private static final List<String> MECHANISMS = Stream.concat(
                    SaslListener.PASSWORD_MECHANISMS.stream(), Stream.of(SaslListener.TOKEN_MECHANISM))
            .toList();

    private SaslListeners() {}

    /**
     * Returns listeners of the process's own broker. That for other brokers counts only if it is the only one with SASL: its
     * users may be meant for a private network.
     *
     * @param ownClients the settings of the process's own clients
     */
    static List<SaslListener> ofBroker(
            List<Endpoint> endpoints, Map<String, String> broker, Map<String, Object> ownClients) {
        String interBroker = broker.getOrDefault(
                "inter.broker.listener.name", broker.getOrDefault("security.inter.broker.protocol", ""));
        List<Endpoint> withSasl = endpoints.stream()
                .filter(endpoint -> SaslListener.hasSasl(endpoint.securityProtocol()))
                .toList();
        List<SaslListener> chosen = new ArrayList<>();
        for (Endpoint endpoint : withSasl) {
            if (withSasl.size() == 1 || !endpoint.listener().equalsIgnoreCase(interBroker.strip())) {
                chosen.add(of(endpoint, broker, ownClients));
            }
        }
        return chosen.stream()
                .filter(listener -> !listener.mechanisms().isEmpty())
                .toList();
    }

    private static SaslListener of(Endpoint endpoint, Map<String, String> broker, Map<String, Object> ownClients) {
        Map<String, String> own = Utils.entriesWithPrefix(
                broker, "listener.name." + endpoint.listener().toLowerCase(Locale.ROOT) + ".");
        Map<String, String> settings = new HashMap<>(broker);
        settings.putAll(own);
        settings.putAll(Utils.entriesWithPrefix(own, "oauthbearer."));
        List<String> enabled = Stream.of(
                        settings.getOrDefault("sasl.enabled.mechanisms", "").split(","))
                .map(String::strip)
                .toList();
        // The listener's own trust store usually has its issuer. Its key is presented only where one is required.
        Map<String, Object> tls = tlsOf(ownClients);
        if (tls.keySet().stream().noneMatch(name -> name.startsWith("ssl.truststore."))) {
            tls = tlsOf(settings);
            if (!"required".equals(own.get("ssl.client.auth"))) {
                tls.keySet().removeIf(name -> name.startsWith("ssl.keystore.") || name.equals("ssl.key.password"));
            }
        }
        return new SaslListener(
                Utils.formatAddress(endpoint.host(), endpoint.port()),
                endpoint.securityProtocol(),
                MECHANISMS.stream().filter(enabled::contains).toList(),
                tls,
                subjectClaim(settings));
    }

    /** Returns the listener that the process's own clients use, if it has SASL. Its mechanisms are unknown, so all are tried. */
    static List<SaslListener> ofClients(Map<String, Object> ownClients) {
        SecurityProtocol protocol =
                SecurityProtocol.forName(String.valueOf(ownClients.getOrDefault(SECURITY_PROTOCOL_CONFIG, "PLAINTEXT"))
                        .strip());
        if (!SaslListener.hasSasl(protocol)) {
            return List.of();
        }
        return List.of(new SaslListener(
                String.valueOf(ownClients.get(BOOTSTRAP_SERVERS_CONFIG)),
                protocol,
                MECHANISMS.stream()
                        .sorted(Comparator.comparing(mechanism -> !mechanism.equals(ownClients.get(SASL_MECHANISM))))
                        .toList(),
                tlsOf(ownClients),
                subjectClaim(ownClients)));
    }

    private static Map<String, Object> tlsOf(Map<String, ?> settings) {
        Map<String, Object> tls = new HashMap<>(settings);
        tls.keySet().retainAll(AdminClientConfig.configNames());
        tls.keySet().removeIf(name -> !name.startsWith("ssl.") && !name.equals("security.providers"));
        return tls;
    }

    private static String subjectClaim(Map<String, ?> settings) {
        Object claim = settings.get(SASL_OAUTHBEARER_SUB_CLAIM_NAME);
        return claim == null
                ? DEFAULT_SASL_OAUTHBEARER_SUB_CLAIM_NAME
                : claim.toString().strip();
    }
}
