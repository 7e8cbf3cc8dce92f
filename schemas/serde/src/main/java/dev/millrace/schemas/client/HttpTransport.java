package dev.millrace.schemas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URL;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a registry: login, TLS, failover and retries. {@link HttpURLConnection} loads in a fraction of the time of
 * the JDK's newer client, and starts no threads that need closing. Any thread.
 */
final class HttpTransport {

    /** An answer that another attempt would not change. */
    record Answer(RegistryUrl from, int status, byte[] body) {}

    private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";
    private static final int ANSWER_BYTES_MAX = 32 << 20;

    private final RegistryConfig config;
    private final List<RegistryUrl> urls;
    private final Map<String, String> headers = new HashMap<>();
    private final @Nullable Tls tls;
    private final @Nullable Supplier<String> tokens;

    /** The index of the URL that answered last. */
    private volatile int preferred;

    HttpTransport(RegistryConfig config) {
        this.config = config;
        urls = config.getList(RegistryConfig.URL).stream()
                .map(RegistryUrl::parse)
                .toList();
        tls = urls.stream().anyMatch(RegistryUrl::usesTls) ? new Tls(config) : null;
        headers.put("Accept", MEDIA_TYPE + ", application/json");
        String token = config.getPassword(RegistryConfig.BEARER_TOKEN).value().strip();
        if (!token.isEmpty()) {
            headers.put("Authorization", "Bearer " + token);
        } else if (config.getString(RegistryConfig.BASIC_SOURCE).equals("USER_INFO")) {
            headers.put("Authorization", basic(userInfo(config)));
        } else if (config.getString(RegistryConfig.BASIC_SOURCE).equals(RegistryConfig.SASL_INHERIT)) {
            headers.put("Authorization", SaslCredentials.basic(config.originals()));
        }
        tokens = config.getString(RegistryConfig.BEARER_SOURCE).equals(RegistryConfig.SASL_OAUTHBEARER_INHERIT)
                ? SaslCredentials.bearer(config.originals())
                : null;
        config.originalsWithPrefix(RegistryConfig.HEADER_PREFIX)
                .forEach((name, value) -> headers.put(name, String.valueOf(value)));
        headers.forEach((name, value) -> {
            // The connection's own refusal would show the value.
            if (value.contains("\n") || value.contains("\r")) {
                throw new ConfigException("The registry's request header " + name + " has a line break: remove it");
            }
        });
    }

    /** Sends a GET, or a POST if there is a body. All requests of a client are idempotent. */
    Answer send(String path, byte @Nullable [] body) {
        return send(body == null ? "GET" : "POST", path, body);
    }

    Answer send(String method, String path, byte @Nullable [] body) {
        for (int retries = 0; ; retries++) {
            try {
                return sendToAny(method, path, body);
            } catch (RegistryUnavailableException e) {
                if (retries >= config.getInt(RegistryConfig.RETRIES) || !pause(retries)) {
                    throw e;
                }
            }
        }
    }

    private Answer sendToAny(String method, String path, byte @Nullable [] body) {
        int first = preferred;
        for (int tried = 0; ; tried++) {
            int index = (first + tried) % urls.size();
            try {
                Answer answer = sendTo(urls.get(index), method, path, body);
                preferred = index;
                return answer;
            } catch (RegistryUnavailableException e) {
                if (tried == urls.size() - 1) {
                    throw e;
                }
            }
        }
    }

    private Answer sendTo(RegistryUrl url, String method, String path, byte @Nullable [] body) {
        Answer answer;
        try {
            answer = exchange(url, open(url, method, path), body);
        } catch (IOException e) {
            if (e.getCause() instanceof CertificateException) {
                throw new RegistryRefusedException(
                        "the certificate of the schema registry at " + url + " is not trusted (" + e.getMessage()
                                + "): check the host name and schema.registry.ssl.truststore.location",
                        e);
            }
            throw unavailable(url, e.getClass().getSimpleName() + ": " + e.getMessage(), e);
        }
        if (answer.status() >= 500 || answer.status() == 408 || answer.status() == 429) {
            throw unavailable(url, HttpRegistry.reason(answer), null);
        }
        return answer;
    }

    private HttpURLConnection open(RegistryUrl url, String method, String path) throws IOException {
        URL target = url.resolve(path);
        String proxyHost = config.getString(RegistryConfig.PROXY_HOST);
        int proxyPort = config.getInt(RegistryConfig.PROXY_PORT);
        HttpURLConnection connection = (HttpURLConnection)
                (proxyHost.isEmpty() || proxyPort <= 0
                        ? target.openConnection()
                        : target.openConnection(
                                new Proxy(Proxy.Type.HTTP, new InetSocketAddress(proxyHost, proxyPort))));
        if (tls != null && connection instanceof HttpsURLConnection secure) {
            tls.applyTo(secure);
        }
        connection.setRequestMethod(method);
        connection.setConnectTimeout(config.getInt(RegistryConfig.CONNECT_TIMEOUT_MS));
        connection.setReadTimeout(config.getInt(RegistryConfig.READ_TIMEOUT_MS));
        // A redirect would turn a POST into a GET, and could take the login to another host.
        connection.setInstanceFollowRedirects(false);
        if (url.userInfo() != null) {
            connection.setRequestProperty("Authorization", basic(url.userInfo()));
        }
        if (tokens != null) {
            connection.setRequestProperty("Authorization", token(url, tokens));
        }
        headers.forEach(connection::setRequestProperty);
        return connection;
    }

    /** The issuer's outage is overcome like the registry's. */
    private static String token(RegistryUrl url, Supplier<String> tokens) {
        try {
            return tokens.get();
        } catch (KafkaException e) {
            throw new RegistryUnavailableException(
                    "the schema registry at " + url + " can't be called: " + e.getMessage(), e);
        }
    }

    private static Answer exchange(RegistryUrl url, HttpURLConnection connection, byte @Nullable [] body)
            throws IOException {
        if (body != null) {
            connection.setRequestProperty("Content-Type", MEDIA_TYPE);
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] answer = in == null ? new byte[0] : in.readNBytes(ANSWER_BYTES_MAX);
            if (status == 200 && answer.length < Math.min(connection.getContentLengthLong(), ANSWER_BYTES_MAX)) {
                throw new IOException("the connection closed within the answer");
            }
            return new Answer(url, status, answer);
        }
    }

    /** Waits a random time, so that clients do not return together. Returns false if the thread is interrupted. */
    private boolean pause(int retries) {
        long limitMs = Math.min(
                config.getInt(RegistryConfig.RETRY_WAIT_MS).longValue() << Math.min(retries, 20),
                config.getInt(RegistryConfig.RETRY_WAIT_MS_MAX));
        try {
            Thread.sleep(ThreadLocalRandom.current().nextLong(limitMs + 1));
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static RegistryUnavailableException unavailable(RegistryUrl url, String reason, @Nullable Throwable cause) {
        return new RegistryUnavailableException(
                "the schema registry at " + url + " is unavailable (" + reason + "): start it, or correct "
                        + RegistryConfig.URL + schemeHint(url, reason),
                cause);
    }

    /** The JDK has no types for these failures. */
    private static String schemeHint(RegistryUrl url, String reason) {
        if (url.usesTls()) {
            return reason.contains("SSL message") ? "; it does not speak TLS, so write http://" : "";
        }
        return reason.contains("end of file") || reason.contains("Invalid Http response")
                ? "; it may expect https://"
                : "";
    }

    private static String userInfo(RegistryConfig config) {
        String login = config.getPassword(RegistryConfig.USER_INFO).value();
        if (login.isEmpty()) {
            login = config.getPassword(RegistryConfig.OLD_USER_INFO).value();
        }
        if (login.isEmpty()) {
            throw new ConfigException(RegistryConfig.BASIC_SOURCE + " is USER_INFO, and " + RegistryConfig.USER_INFO
                    + " is empty: set it to USER:PASSWORD");
        }
        return login;
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }
}
