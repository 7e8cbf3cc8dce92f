package dev.millrace.broker;

import static dev.millrace.testing.TestAuthority.FOREIGN;
import static dev.millrace.testing.TestAuthority.PASSWORD;
import static dev.millrace.testing.TestAuthority.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.TestAuthority.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the certificate of a running standalone node. */
class DynamicTlsTest {

    private static final String KEY_STORE = "listener.name.ssl.ssl.keystore.";
    private static final String FIRST_ISSUER = "CN=Trusted authority";
    private static final String NEXT_ISSUER = "CN=Foreign authority";

    private final Identity first = TRUSTED.issue("CN=node");
    private final Identity next = FOREIGN.issue("CN=node");
    private final Map<String, Object> client = new HashMap<>();

    @TempDir
    Path folder;

    private RunningBroker broker;
    private Admin admin;

    @BeforeEach
    void start() throws Exception {
        Files.copy(first.pem(), folder.resolve("node.pem"));
        startBroker();
        client.put("bootstrap.servers", broker.bootstrapServers());
        client.put("security.protocol", "SSL");
        client.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
        client.put(
                SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG,
                Files.readString(first.authority()) + Files.readString(next.authority()));
        admin = Admin.create(client);
    }

    private void startBroker() {
        broker = RunningBroker.in(
                folder.resolve("data"),
                Map.of(
                        "listeners",
                        "SSL://127.0.0.1:0",
                        KEY_STORE + "type",
                        "PEM",
                        KEY_STORE + "location",
                        folder.resolve("node.pem").toString()));
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    private static ConfigResource resource(int broker) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
    }

    static void set(Admin admin, int broker, String... namesAndValues) throws InterruptedException, ExecutionException {
        List<AlterConfigOp> changes = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            changes.add(new AlterConfigOp(
                    new ConfigEntry(namesAndValues[i], namesAndValues[i + 1]), AlterConfigOp.OpType.SET));
        }
        admin.incrementalAlterConfigs(Map.of(resource(broker), changes)).all().get();
    }

    private Config described() throws Exception {
        return admin.describeConfigs(List.of(resource(1))).all().get().get(resource(1));
    }

    private String issuerForNewConnections() throws Exception {
        DefaultSslEngineFactory engines = new DefaultSslEngineFactory();
        engines.configure(new AdminClientConfig(client).values());
        try (var socket = (SSLSocket) engines.sslContext()
                .getSocketFactory()
                .createSocket(Utils.getHost(broker.bootstrapServers()), broker.port())) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getIssuerX500Principal()
                    .getName();
        }
    }

    @Test
    void a_changed_file_takes_effect_by_itself() throws Exception {
        assertThat(issuerForNewConnections()).isEqualTo(FIRST_ISSUER);

        Files.write(folder.resolve("node.pem"), Files.readAllBytes(next.pem()));

        await().until(() -> issuerForNewConnections().equals(NEXT_ISSUER));
    }

    @Test
    void a_dynamic_key_store_takes_effect_with_the_answer_and_outlasts_a_restart() throws Exception {
        set(
                admin,
                1,
                KEY_STORE + "type",
                "PKCS12",
                KEY_STORE + "location",
                next.keyStore().toString(),
                KEY_STORE + "password",
                PASSWORD);

        assertThat(issuerForNewConnections()).isEqualTo(NEXT_ISSUER);
        assertThat(described().get(KEY_STORE + "location").value())
                .isEqualTo(next.keyStore().toString());
        assertThat(described().get(KEY_STORE + "password").value()).isNull();

        admin.close();
        broker.close();
        startBroker();
        assertThat(issuerForNewConnections()).isEqualTo(NEXT_ISSUER);
    }

    @Test
    void a_dynamic_setting_that_would_not_work_is_refused_and_not_stored() throws Exception {
        assertRefused(KEY_STORE + "location", folder.resolve("gone.pem"), "there is no such file");
        assertRefused(
                KEY_STORE + "location",
                TRUSTED.issue("CN=other", "dns:localhost").pem(),
                "DistinguishedName does not match");
        assertRefused("listener.name.ssl.ssl.client.auth", "required", "can't be changed at runtime");

        assertThat(described().entries())
                .noneMatch(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG);
        assertThat(issuerForNewConnections()).isEqualTo(FIRST_ISSUER);
    }

    private void assertRefused(String name, Object value, String reason) {
        assertThatThrownBy(() -> set(admin, 1, name, value.toString()))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining(reason);
    }
}
