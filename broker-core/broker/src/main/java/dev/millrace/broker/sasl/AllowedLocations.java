package dev.millrace.broker.sasl;

import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.jspecify.annotations.Nullable;

/**
 * Lets Kafka's OAuth classes open the URLs and files that the node's own settings name. They accept only those in two
 * system properties, which guard against the settings of connectors; so the properties are restored afterwards.
 */
final class AllowedLocations {

    private static final String URLS = BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG;
    private static final String FILES = BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_FILES_CONFIG;

    private static final List<String> URL_SETTINGS =
            List.of(SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL, SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);

    private static final List<String> FILE_SETTINGS = List.of(
            SaslConfigs.SASL_OAUTHBEARER_ASSERTION_FILE,
            SaslConfigs.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE,
            SaslConfigs.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE);

    private AllowedLocations() {}

    static synchronized <T> T during(MechanismSettings settings, Callable<T> configuration) throws Exception {
        String urls = extend(URLS, values(settings, URL_SETTINGS));
        String files = extend(FILES, values(settings, FILE_SETTINGS).map(path -> new File(path).getAbsolutePath()));
        try {
            return configuration.call();
        } finally {
            restore(URLS, urls);
            restore(FILES, files);
        }
    }

    private static Stream<String> values(MechanismSettings settings, List<String> names) {
        return names.stream().map(settings::get).filter(Objects::nonNull).map(Object::toString);
    }

    /** Returns the previous value. */
    private static @Nullable String extend(String property, Stream<String> locations) {
        Stream<String> all = Stream.concat(Stream.ofNullable(System.getProperty(property)), locations);
        return System.setProperty(property, all.collect(Collectors.joining(",")));
    }

    private static void restore(String property, @Nullable String value) {
        if (value == null) {
            System.clearProperty(property);
        } else {
            System.setProperty(property, value);
        }
    }
}
