package dev.millrace.connector.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.http.ssl.SSLContextBuilder;
import org.elasticsearch.client.Request;
import org.elasticsearch.client.RestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects with Confluent's settings to a server whose certificate names another host. */
class ConfluentTlsTest {

    @TempDir
    static Path folder;

    private static Path store;
    private static HttpsServer server;

    @BeforeAll
    static void startServer() throws Exception {
        store = folder.resolve("node.jks");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", store.toString()));
        command.addAll(
                List.of("-genkeypair -storetype JKS -keyalg EC -dname CN=other -storepass of-store -keypass of-key"
                        .split(" ")));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(new SSLContextBuilder()
                .loadKeyMaterial(store.toFile(), "of-store".toCharArray(), "of-key".toCharArray())
                .build()));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterAll
    static void stopServer() {
        server.stop(0);
    }

    private static int status(String hostCheck) throws IOException {
        Map<String, String> settings = ConfluentSinkTest.taskConfig(
                "https://127.0.0.1:" + server.getAddress().getPort(),
                "connection.timeout.ms=0",
                "elastic.security.protocol=SSL",
                "elastic.https.ssl.endpoint.identification.algorithm=" + hostCheck,
                "elastic.https.ssl.truststore.location=" + store,
                "elastic.https.ssl.truststore.password=of-store",
                "elastic.https.ssl.keystore.location=" + store,
                "elastic.https.ssl.keystore.password=of-store",
                "elastic.https.ssl.key.password=of-key");
        try (RestClient client =
                new ElasticsearchSinkConfig(settings).connection().restClient()) {
            return client.performRequest(new Request("GET", "/"))
                    .getStatusLine()
                    .getStatusCode();
        }
    }

    @Test
    void the_certificate_must_name_the_host() {
        assertThatThrownBy(() -> status("https")).hasMessageContaining("does not match");
    }

    @Test
    void an_empty_algorithm_accepts_any_host() throws IOException {
        assertThat(status("")).isEqualTo(200);
    }
}
