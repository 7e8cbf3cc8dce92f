package dev.millrace.server.config;

import dev.millrace.server.UserError;
import java.net.URL;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a process for schemas.
 *
 * @param foreignUrl the addresses of someone else's registry; null when the process uses its own
 * @param listener null when the registry has no address of its own
 */
public record RegistrySettings(
        @Nullable String foreignUrl, String topic, @Nullable HttpListener listener) {

    private static final Pattern URL = Pattern.compile("(?i)https?://[^/\\s]\\S*");
    private static final Pattern CREDENTIALS = Pattern.compile("(?<=://)((?!://).)*@");

    /**
     * Reads and checks the settings.
     *
     * @throws UserError when one is wrong, or has no effect beside another
     */
    public static RegistrySettings of(ServerConfig settings) {
        String foreignUrl = foreignUrl(settings);
        String listeners = settings.raw(ServerConfig.SCHEMAS_LISTENERS);
        if (listeners.isEmpty()) {
            return new RegistrySettings(foreignUrl, topic(settings), null);
        }
        if (foreignUrl != null) {
            throw new UserError(ServerConfig.SCHEMAS_LISTENERS + " serves this process's registry, which "
                    + ServerConfig.SCHEMA_REGISTRY_URL + " turns off: remove one of them");
        }
        if (!settings.has(Role.SCHEMAS)) {
            throw new UserError(ServerConfig.SCHEMAS_LISTENERS
                    + " is set, but this process has no registry: add schemas to " + ServerConfig.PROCESS_ROLES);
        }
        return new RegistrySettings(
                null, topic(settings), HttpListener.parse(ServerConfig.SCHEMAS_LISTENERS, listeners));
    }

    /** The worker's setting of that name means the same, since a process has one registry. */
    private static @Nullable String foreignUrl(ServerConfig settings) {
        String own = settings.raw(ServerConfig.SCHEMA_REGISTRY_URL);
        String urls =
                own.isEmpty() ? settings.raw(ServerConfig.CONNECT_PREFIX + ServerConfig.SCHEMA_REGISTRY_URL) : own;
        if (urls.isEmpty()) {
            return null;
        }
        // The worker resolves references to config providers.
        if (!urls.contains("${")
                && !Arrays.stream(urls.split(",")).map(String::strip).allMatch(URL.asMatchPredicate())) {
            throw new UserError(ServerConfig.SCHEMA_REGISTRY_URL + ": '" + withoutCredentials(urls)
                    + "' is not of the form http://HOST:PORT or https://HOST:PORT");
        }
        return urls;
    }

    private static String topic(ServerConfig settings) {
        String topic = settings.raw(ServerConfig.SCHEMAS_TOPIC);
        try {
            Topic.validate(topic);
            return topic;
        } catch (InvalidTopicException e) {
            throw new UserError(ServerConfig.SCHEMAS_TOPIC + ": " + e.getMessage(), e);
        }
    }

    /** Returns addresses in a form for messages. */
    public static String withoutCredentials(String urls) {
        return CREDENTIALS.matcher(urls).replaceAll("");
    }
}
