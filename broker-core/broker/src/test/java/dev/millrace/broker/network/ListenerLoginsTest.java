package dev.millrace.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.metadata.image.ClusterImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.login.Configuration;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.JaasUtils;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the SASL settings of a listener, as its server and as a node that connects to it. */
class ListenerLoginsTest {

    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final String PLAIN_JAAS =
            "listener.name.in.plain.sasl.jaas.config=" + SECURITY + "plain.PlainLoginModule required ";
    private static final String OAUTH = "sasl.enabled.mechanisms=OAUTHBEARER&";
    private static final String KEYS = "sasl.oauthbearer.jwks.endpoint.url=file:///no/such/keys.json&";
    private static final String ISSUER = "sasl.oauthbearer.expected.issuer=";
    private static final String AUDIENCE = "sasl.oauthbearer.expected.audience=";

    private static ListenerSettings listener(ListenerSettings.Peers peers, String pairs) {
        Map<String, String> settings = new HashMap<>();
        for (String pair : pairs.split("&")) {
            settings.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return new ListenerSettings("IN", SecurityProtocol.SASL_PLAINTEXT, peers, settings);
    }

    private static ListenerLogins open(ListenerSettings.Peers peers, String pairs) {
        return new ListenerLogins(
                listener(peers, pairs), () -> ClusterImage.empty("").clients());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node.id=1 | sasl.enabled.mechanisms is GSSAPI (Kerberos, the default) for the listener IN",
                "sasl.enabled.mechanisms=SCRAM-SHA-512,GSSAPI | sasl.enabled.mechanisms is GSSAPI",
                "sasl.enabled.mechanisms=plain | choose from PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER",
                "sasl.enabled.mechanisms= | sasl.enabled.mechanisms",
                "sasl.enabled.mechanisms=PLAIN | has PLAIN, but no users: set listener.name.in.plain.sasl.jaas.config",
                "sasl.enabled.mechanisms=PLAIN&" + PLAIN_JAAS
                        + "user_a=my hunter2; | plain.sasl.jaas.config can't be read",
                "sasl.enabled.mechanisms=SCRAM-SHA-256&sasl.server.callback.handler.class=java.lang.String"
                        + " | name it listener.name.in.scram-sha-256.sasl.server.callback.handler.class",
                "sasl.enabled.mechanisms=PLAIN&listener.name.in.plain.sasl.server.callback.handler.class=java.lang.String"
                        + " | the class must implement",
                OAUTH + "node.id=1 | no keys to verify tokens: set sasl.oauthbearer.jwks.endpoint.url",
                OAUTH + "listener.name.in.oauthbearer.sasl.server.callback.handler.class=" + SECURITY
                        + "oauthbearer.OAuthBearerValidatorCallbackHandler | no keys to verify tokens",
                OAUTH + "sasl.oauthbearer.jwt.validator.class=" + SECURITY
                        + "oauthbearer.ClientJwtValidator | verifies no signature",
                OAUTH + KEYS + ISSUER + "a&" + AUDIENCE + "b | /no/such/keys.json",
                OAUTH + KEYS + AUDIENCE + "b | set sasl.oauthbearer.expected.issuer to the claim iss",
                OAUTH + KEYS + ISSUER + "&" + AUDIENCE + "b | set sasl.oauthbearer.expected.issuer",
                OAUTH + KEYS + ISSUER + "a | set sasl.oauthbearer.expected.audience to the claim aud",
                OAUTH + KEYS + "listener.name.in.oauthbearer." + ISSUER + "a&" + AUDIENCE
                        + " | set sasl.oauthbearer.expected.audience",
            })
    void stops_the_start_with_one_line(String settings, String message) {
        assertThatThrownBy(() -> open(ListenerSettings.Peers.NONE, settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message)
                .hasMessageNotContainingAny("\n", "hunter2")
                .hasNoCause();
    }

    @Test
    void needs_the_mechanism_that_other_nodes_use() {
        assertThatThrownBy(() -> open(ListenerSettings.Peers.QUORUM, "sasl.enabled.mechanisms=SCRAM-SHA-256"))
                .hasMessageStartingWith("sasl.mechanism.controller.protocol is GSSAPI, but the listener IN has");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GSSAPI | sasl.mechanism.inter.broker.protocol is GSSAPI",
                "SCRAM-SHA-512 | set listener.name.in.scram-sha-512.sasl.jaas.config=",
                "PLAIN&" + PLAIN_JAAS + "user_a=b; | required username=",
                "OAUTHBEARER&listener.name.in.oauthbearer.sasl.jaas.config=" + SECURITY
                        + "oauthbearer.OAuthBearerLoginModule required; | would send an unsigned token",
            })
    void stops_a_node_that_could_not_log_in(String settings, String message) {
        ListenerSettings listener =
                listener(ListenerSettings.Peers.BROKERS, "sasl.mechanism.inter.broker.protocol=" + settings);

        assertThatThrownBy(() -> new PeerLogins(listener, Runnable::run))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void finds_users_and_credentials_in_a_jaas_file(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("jaas.conf"),
                "in.KafkaServer { " + SECURITY + "plain.PlainLoginModule required username=a password=b user_a=b; };");
        String settings = "sasl.enabled.mechanisms=PLAIN&sasl.mechanism.inter.broker.protocol=PLAIN";
        System.setProperty(JaasUtils.JAVA_LOGIN_CONFIG_PARAM, file.toString());
        Configuration.setConfiguration(null);

        try (ListenerLogins server = open(ListenerSettings.Peers.BROKERS, settings);
                PeerLogins node = new PeerLogins(listener(ListenerSettings.Peers.BROKERS, settings), Runnable::run)) {
            assertThat(server.mechanisms.sessionMsMax()).containsOnlyKeys(node.mechanism());
        } finally {
            System.clearProperty(JaasUtils.JAVA_LOGIN_CONFIG_PARAM);
            Configuration.setConfiguration(null);
        }
    }
}
