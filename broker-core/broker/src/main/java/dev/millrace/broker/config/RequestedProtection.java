package dev.millrace.broker.config;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a setting that asks for encryption, logins or access rules on a node that has none. Apache Kafka ignores such a
 * setting, and runs open.
 *
 * @param protocols those of the listeners that the node opens or connects to
 * @param hasLogins whether a listener requires SASL or a client certificate
 */
public record RequestedProtection(Collection<SecurityProtocol> protocols, boolean hasLogins, boolean hasAuthorizer) {

    /** @throws ConfigException naming the first setting that would not be enforced */
    public void check(Map<String, String> configured) {
        for (Map.Entry<String, String> setting : new TreeMap<>(configured).entrySet()) {
            String value = setting.getValue().strip();
            String lack = value.isEmpty() ? null : lack(setting.getKey(), value);
            if (lack != null) {
                throw new ConfigException(setting.getKey() + " is set, but " + lack + ", or remove the setting");
            }
        }
    }

    /** Refuses a setting with the prefix of a listener that lacks the protection, whatever the other listeners have. */
    public static void checkListener(String listener, SecurityProtocol protocol, Map<String, String> configured) {
        new TreeMap<>(configured).forEach((name, value) -> {
            boolean isOwn = name.startsWith(SecuritySettings.prefixOf(listener)) && !value.isBlank();
            boolean lacksTls = asksForTls(name, value.strip()) && !SecuritySettings.usesTls(protocol);
            boolean lacksSasl = asksForLogins(name, value.strip()) && !SecuritySettings.usesSasl(protocol);
            if (isOwn && (lacksTls || lacksSasl)) {
                throw new ConfigException(name + " is set, but the listener " + listener + " has " + protocol
                        + ": give it " + (lacksTls ? "SSL or " : "")
                        + "SASL_SSL in listener.security.protocol.map, or remove the setting");
            }
        });
    }

    private @Nullable String lack(String name, String value) {
        if (asksForTls(name, value) && protocols.stream().noneMatch(SecuritySettings::usesTls)) {
            return "no listener has TLS: use SSL or SASL_SSL in listeners";
        }
        if (asksForLogins(name, value) && !hasLogins) {
            return "no listener asks for a login: use SASL_SSL in listeners";
        }
        if (asksForAcls(name, value) && !hasAuthorizer) {
            return "every client may do everything: set authorizer.class.name=" + BrokerProperties.STANDARD_AUTHORIZER;
        }
        if (name.equals("delegation.token.secret.key") && protocols.stream().anyMatch(SecuritySettings::usesSasl)) {
            return "this node neither issues nor accepts delegation tokens: keep Apache Kafka";
        }
        return null;
    }

    private static boolean asksForTls(String name, String value) {
        return is(name, "ssl.keystore.location")
                || is(name, "ssl.keystore.key")
                || (is(name, "ssl.client.auth") && !value.equalsIgnoreCase("none"));
    }

    private static boolean asksForLogins(String name, String value) {
        return is(name, SaslConfigs.SASL_JAAS_CONFIG)
                || is(name, SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL)
                || (is(name, "sasl.enabled.mechanisms") && !value.equals(SaslConfigs.DEFAULT_SASL_MECHANISM));
    }

    private static boolean asksForAcls(String name, String value) {
        return name.equals("super.users")
                || (name.equals("allow.everyone.if.no.acl.found") && !Boolean.parseBoolean(value));
    }

    /** Accepts the prefix of a listener. A setting with another prefix belongs to a plugin's own client. */
    private static boolean is(String name, String general) {
        return name.equals(general)
                || (name.startsWith(SecuritySettings.LISTENER_PREFIX) && name.endsWith("." + general));
    }
}
