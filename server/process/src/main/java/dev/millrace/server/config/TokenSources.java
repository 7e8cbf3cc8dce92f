package dev.millrace.server.config;

import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_FILES_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * Allows the token endpoints and key files that the user's own file names. Kafka's clients use only those in two system
 * properties, so that a connector's config can't make them read others.
 */
public final class TokenSources {

    private TokenSources() {}

    /** Takes the settings of a client, with any prefix. */
    public static void allow(Map<String, String> settings) {
        settings.forEach((name, value) -> {
            if (name.endsWith(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)) {
                add(ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG, value);
            } else if (name.contains("sasl.oauthbearer.assertion.") && name.endsWith(".file")) {
                add(ALLOWED_SASL_OAUTHBEARER_FILES_CONFIG, value);
            }
        });
    }

    private static void add(String property, String source) {
        System.getProperties()
                .merge(
                        property,
                        source,
                        (known, added) ->
                                List.of(known.toString().split(",")).contains(source) ? known : known + "," + added);
    }
}
