package dev.millrace.connector.elasticsearch.cluster;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest_client.RestClientTransport;
import dev.millrace.connector.support.SettingException;
import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.apache.http.Header;
import org.apache.http.HttpHost;
import org.apache.http.auth.AuthScope;
import org.apache.http.auth.UsernamePasswordCredentials;
import org.apache.http.conn.ssl.NoopHostnameVerifier;
import org.apache.http.impl.client.BasicCredentialsProvider;
import org.apache.http.message.BasicHeader;
import org.apache.http.ssl.SSLContextBuilder;
import org.elasticsearch.client.RestClient;
import org.elasticsearch.client.RestClientBuilder;
import org.jspecify.annotations.Nullable;

/** Creates clients from the settings. */
public final class Cluster {

    private Cluster() {}

    /** Returns the typed client for a connection. */
    public static ElasticsearchClient typed(RestClient client) {
        return new ElasticsearchClient(new RestClientTransport(client, new JacksonJsonpMapper()));
    }

    /** @throws SettingException when a key store or trust store can't be read */
    public static RestClient restClient(ConnectionConfig config) {
        HttpHost[] nodes = config.urls().stream()
                .map(url -> new HttpHost(url.getHost(), url.getPort(), url.getScheme()))
                .toArray(HttpHost[]::new);
        SSLContext ssl = ssl(config);
        String user = config.text(ConnectionSettings.USER);
        String password = config.password(ConnectionSettings.PASSWORD);
        RestClientBuilder builder = RestClient.builder(nodes)
                .setCompressionEnabled(config.compresses())
                .setDefaultHeaders(headers(config))
                .setRequestConfigCallback(request ->
                        request.setConnectTimeout(config.connectTimeoutMs()).setSocketTimeout(config.readTimeoutMs()))
                .setHttpClientConfigCallback(http -> {
                    if (user != null && password != null) {
                        BasicCredentialsProvider credentials = new BasicCredentialsProvider();
                        credentials.setCredentials(AuthScope.ANY, new UsernamePasswordCredentials(user, password));
                        http.setDefaultCredentialsProvider(credentials);
                    }
                    if (!config.verifiesHost()) {
                        http.setSSLHostnameVerifier(NoopHostnameVerifier.INSTANCE);
                    }
                    return ssl == null ? http : http.setSSLContext(ssl);
                });
        String path = config.urls().get(0).getPath();
        if (path != null && path.length() > 1) {
            builder.setPathPrefix(path);
        }
        return builder.build();
    }

    private static Header[] headers(ConnectionConfig config) {
        List<Header> headers = new ArrayList<>();
        String apiKey = config.password(ConnectionSettings.API_KEY);
        if (apiKey != null) {
            headers.add(new BasicHeader("Authorization", "ApiKey " + apiKey));
        }
        return headers.toArray(Header[]::new);
    }

    private static @Nullable SSLContext ssl(ConnectionConfig config) {
        String truststore = config.text(ConnectionSettings.TRUSTSTORE);
        String keystore = config.text(ConnectionSettings.KEYSTORE);
        if (truststore == null && keystore == null) {
            return null;
        }
        SSLContextBuilder ssl = new SSLContextBuilder();
        String setting = truststore == null ? ConnectionSettings.KEYSTORE : ConnectionSettings.TRUSTSTORE;
        try {
            if (truststore != null) {
                ssl.loadTrustMaterial(
                        new File(truststore), characters(config.password(ConnectionSettings.TRUSTSTORE_PASSWORD)));
            }
            if (keystore != null) {
                setting = ConnectionSettings.KEYSTORE;
                char[] password = characters(config.password(ConnectionSettings.KEYSTORE_PASSWORD));
                char[] keyPassword = characters(config.password(ConnectionSettings.KEY_PASSWORD));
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
}
