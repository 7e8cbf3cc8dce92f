package dev.millrace.connector.elasticsearch.cluster;

import dev.millrace.connector.support.SettingException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/** The settings for the connection, typed and checked against each other. Immutable. */
public final class ConnectionConfig {

    /** The reaction to temporary errors. */
    public record Retries(int max, long backoffMs) {

        private static final long BACKOFF_MS_MAX = 60_000;

        /**
         * Returns the pause before the next attempt. It doubles with each failure.
         *
         * @param random 0 to 1; keeps tasks from returning all at once
         */
        public long pauseMs(int failures, double random) {
            long longest = Math.min(backoffMs << Math.min(failures - 1, 20), BACKOFF_MS_MAX);
            return longest / 2 + Math.round(random * longest / 2);
        }
    }

    private final AbstractConfig settings;
    private final List<URI> urls;

    /** @throws SettingException naming the setting and the remedy */
    public ConnectionConfig(AbstractConfig settings) {
        this.settings = settings;
        urls = settings.getList(ConnectionSettings.URL).stream()
                .map(ConnectionConfig::url)
                .toList();
        if (urls.isEmpty()) {
            throw new SettingException(ConnectionSettings.URL, "name at least one node, such as http://localhost:9200");
        }
        if ((text(ConnectionSettings.USER) == null) != (password(ConnectionSettings.PASSWORD) == null)) {
            throw new SettingException(ConnectionSettings.USER, "a user needs a password, and a password a user");
        }
        if (text(ConnectionSettings.USER) != null && password(ConnectionSettings.API_KEY) != null) {
            throw new SettingException(ConnectionSettings.API_KEY, "set either an API key or a user");
        }
    }

    private static URI url(String text) {
        try {
            URI url = new URI(text.strip());
            if (url.getHost() != null && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
                if (url.getUserInfo() != null) {
                    throw SettingException.of(
                            ConnectionSettings.URL,
                            "put the user into {connection.username} and {connection.password}");
                }
                return url;
            }
        } catch (URISyntaxException e) {
            // Refused below. The exception repeats the text, which may contain a password.
        }
        throw new SettingException(ConnectionSettings.URL, "expected addresses such as http://localhost:9200");
    }

    List<URI> urls() {
        return urls;
    }

    public Retries retries() {
        return new Retries(
                settings.getInt(ConnectionSettings.MAX_RETRIES), settings.getLong(ConnectionSettings.RETRY_BACKOFF_MS));
    }

    int connectTimeoutMs() {
        return settings.getInt(ConnectionSettings.CONNECT_TIMEOUT_MS);
    }

    int readTimeoutMs() {
        return settings.getInt(ConnectionSettings.READ_TIMEOUT_MS);
    }

    boolean verifiesHost() {
        return settings.getBoolean(ConnectionSettings.VERIFY_HOST);
    }

    boolean compresses() {
        return settings.getBoolean(ConnectionSettings.COMPRESSION);
    }

    /** Returns the setting, or null if it is not set or empty. */
    @Nullable
    String text(String name) {
        return text(settings, name);
    }

    /** Returns the setting, or null if it is not set or empty. */
    public static @Nullable String text(AbstractConfig settings, String name) {
        String value = settings.getString(name);
        return value == null || value.isBlank() ? null : value.strip();
    }

    /** Returns the setting, or null if it is not set or empty. */
    @Nullable
    String password(String name) {
        Password value = settings.getPassword(name);
        return value == null || value.value().isEmpty() ? null : value.value();
    }
}
