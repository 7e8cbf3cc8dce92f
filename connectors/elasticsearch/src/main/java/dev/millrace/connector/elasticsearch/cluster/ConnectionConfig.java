package dev.millrace.connector.elasticsearch.cluster;

import dev.millrace.connector.support.SettingException;
import dev.millrace.connector.support.SettingValues;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLContext;
import org.apache.http.Header;
import org.apache.http.HttpHost;
import org.apache.http.auth.AuthScope;
import org.apache.http.auth.UsernamePasswordCredentials;
import org.apache.http.conn.ssl.NoopHostnameVerifier;
import org.apache.http.impl.client.BasicCredentialsProvider;
import org.apache.http.message.BasicHeader;
import org.apache.http.ssl.SSLContextBuilder;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.types.Password;
import org.elasticsearch.client.RestClient;
import org.elasticsearch.client.RestClientBuilder;
import org.jspecify.annotations.Nullable;

/** Checks the settings for the connection, and creates clients from them. Immutable. */
public final class ConnectionConfig {

    /** The reaction to temporary errors. */
    public record Retries(int max, long backoffMs) {

        private static final long BACKOFF_MS_MAX = 60_000;

        /** Returns the pause before the next attempt. It doubles with each failure, and varies so that tasks do not return all at once. */
        public long pauseMs(int failures) {
            long longest = Math.min(backoffMs << Math.min(failures - 1, 20), BACKOFF_MS_MAX);
            return longest / 2 + Math.round(ThreadLocalRandom.current().nextDouble() * longest / 2);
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

    public Retries retries() {
        return new Retries(
                settings.getInt(ConnectionSettings.MAX_RETRIES), settings.getLong(ConnectionSettings.RETRY_BACKOFF_MS));
    }

    /** @throws SettingException when a key store or trust store can't be read */
    public RestClient restClient() {
        HttpHost[] nodes = urls.stream()
                .map(url -> new HttpHost(url.getHost(), url.getPort(), url.getScheme()))
                .toArray(HttpHost[]::new);
        SSLContext ssl = ssl();
        String user = text(ConnectionSettings.USER);
        String password = password(ConnectionSettings.PASSWORD);
        RestClientBuilder builder = RestClient.builder(nodes)
                .setCompressionEnabled(settings.getBoolean(ConnectionSettings.COMPRESSION))
                .setRequestConfigCallback(
                        request -> request.setConnectTimeout(settings.getInt(ConnectionSettings.CONNECT_TIMEOUT_MS))
                                .setSocketTimeout(settings.getInt(ConnectionSettings.READ_TIMEOUT_MS)))
                .setHttpClientConfigCallback(http -> {
                    if (user != null && password != null) {
                        BasicCredentialsProvider credentials = new BasicCredentialsProvider();
                        credentials.setCredentials(AuthScope.ANY, new UsernamePasswordCredentials(user, password));
                        http.setDefaultCredentialsProvider(credentials);
                    }
                    if (!settings.getBoolean(ConnectionSettings.VERIFY_HOST)) {
                        http.setSSLHostnameVerifier(NoopHostnameVerifier.INSTANCE);
                    }
                    return ssl == null ? http : http.setSSLContext(ssl);
                });
        String path = urls.get(0).getPath();
        if (path != null && path.length() > 1) {
            builder.setPathPrefix(path);
        }
        String apiKey = password(ConnectionSettings.API_KEY);
        if (apiKey != null) {
            builder.setDefaultHeaders(new Header[] {new BasicHeader("Authorization", "ApiKey " + apiKey)});
        }
        return builder.build();
    }

    private @Nullable SSLContext ssl() {
        String truststore = text(ConnectionSettings.TRUSTSTORE);
        String keystore = text(ConnectionSettings.KEYSTORE);
        if (truststore == null && keystore == null) {
            return null;
        }
        SSLContextBuilder ssl = new SSLContextBuilder();
        String setting = truststore == null ? ConnectionSettings.KEYSTORE : ConnectionSettings.TRUSTSTORE;
        try {
            if (truststore != null) {
                ssl.loadTrustMaterial(
                        new File(truststore), characters(password(ConnectionSettings.TRUSTSTORE_PASSWORD)));
            }
            if (keystore != null) {
                setting = ConnectionSettings.KEYSTORE;
                char[] password = characters(password(ConnectionSettings.KEYSTORE_PASSWORD));
                char[] keyPassword = characters(password(ConnectionSettings.KEY_PASSWORD));
                ssl.loadKeyMaterial(new File(keystore), password, keyPassword == null ? password : keyPassword);
            }
            return ssl.build();
        } catch (IOException | GeneralSecurityException e) {
            throw new SettingException(setting, "can't be read: " + e.getMessage());
        }
    }

    private static char @Nullable [] characters(@Nullable String password) {
        return password == null ? null : password.toCharArray();
    }

    private @Nullable String text(String name) {
        return SettingValues.text(settings, name);
    }

    /** Returns the setting, or null if it is not set or empty. */
    private @Nullable String password(String name) {
        Password value = settings.getPassword(name);
        return value == null || value.value().isEmpty() ? null : value.value();
    }
}
