package dev.millrace.broker;

import static dev.millrace.broker.RunningCluster.eventually;
import static dev.millrace.broker.SaslSettings.client;
import static dev.millrace.broker.SaslSettings.jaas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.testing.TestAuthority;
import dev.millrace.testing.TestTokens;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that log in to controllers with SCRAM and to brokers with OAUTHBEARER, in sessions of two seconds. Both listeners have TLS; only that of the controllers asks for certificates, by its own setting. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class SaslClusterTest {

    private static final String SCRAM = "SCRAM-SHA-256";

    private RunningCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path token = Files.writeString(folder.resolve("token"), TestTokens.TRUSTED.token("node"));
        String oauth = "listener.name.plaintext.oauthbearer.";
        Map<String, String> settings = new HashMap<>();
        settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_SSL,CONTROLLER:SASL_SSL");
        settings.putAll(TestAuthority.TRUSTED.issue("CN=node").settings());
        settings.put("ssl.client.auth", "required");
        settings.put("listener.name.controller.ssl.client.auth", "required");
        settings.put("controlled.shutdown.enable", "false");
        settings.put("connections.max.reauth.ms", "2000");
        settings.put("listener.name.plaintext.plain.connections.max.reauth.ms", "0");
        settings.put("sasl.mechanism.controller.protocol", SCRAM);
        settings.put("listener.name.controller.sasl.enabled.mechanisms", SCRAM);
        settings.put(
                "listener.name.controller.scram-sha-256.sasl.jaas.config",
                jaas(SCRAM, "username=node password=\"node secret\""));
        settings.put("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        settings.put("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER," + SCRAM);
        settings.put("listener.name.plaintext.plain.sasl.jaas.config", jaas("PLAIN", "user_admin=secret"));
        settings.put(oauth + "sasl.jaas.config", OAuthBearerLoginModule.class.getName() + " required;");
        settings.put(oauth + "sasl.login.callback.handler.class", OAuthBearerLoginCallbackHandler.class.getName());
        settings.put("sasl.oauthbearer.token.endpoint.url", token.toUri().toString());
        settings.put("sasl.oauthbearer.jwks.endpoint.url", TestTokens.TRUSTED.jwksUrl(folder));
        settings.put("sasl.oauthbearer.expected.issuer", TestTokens.ISSUER);
        settings.put("sasl.oauthbearer.expected.audience", TestTokens.AUDIENCE);
        cluster = new RunningCluster(folder, 3, settings, overTls(client("PLAIN", "admin", "secret"), false));
        cluster.start(1, 2, 3);
    }

    private static Map<String, Object> overTls(Map<String, Object> login, boolean withCertificate) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.putAll(TestAuthority.TRUSTED.issue("CN=node").settings());
        settings.keySet().removeIf(name -> !withCertificate && name.startsWith("ssl.keystore."));
        settings.put("security.protocol", "SASL_SSL");
        return settings;
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void records_reach_all_replicas_across_sessions() throws Exception {
        TopicPartition partition = cluster.createTopic("replicated", Map.of("min.insync.replicas", "3"), 1, 2, 3);
        long endNanos = System.nanoTime() + Duration.ofMillis(2500).toNanos();
        int written = 0;

        while (written == 0 || System.nanoTime() < endNanos) {
            cluster.write(partition, List.of("record " + written++));
        }

        assertThat(cluster.read(partition, written)).hasSize(written);
    }

    @Test
    void a_stored_user_logs_in_to_brokers_and_controllers() throws Exception {
        ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        cluster.admin
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("ada", info, "her secret")))
                .all()
                .get();

        eventually(() -> logIn("bootstrap.servers", cluster.address(2), "ada", "her secret"));
        eventually(() -> logIn("bootstrap.controllers", cluster.controllerAddress(3), "ada", "her secret"));
    }

    @Test
    void the_user_of_the_controller_listener_counts_on_no_other() {
        assertThatThrownBy(() -> logIn("bootstrap.servers", cluster.address(1), "node", "node secret"))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    private static void logIn(String setting, String address, String user, String password) throws Exception {
        Map<String, Object> settings = overTls(client(SCRAM, user, password), setting.equals("bootstrap.controllers"));
        settings.put(setting, address);
        Admin admin = Admin.create(settings);
        try {
            admin.describeCluster().clusterId().get();
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
