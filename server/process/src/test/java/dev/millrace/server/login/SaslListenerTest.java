package dev.millrace.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;

class SaslListenerTest {

    private static SaslListener listener(SecurityProtocol protocol) {
        return new SaslListener("localhost:1", protocol, List.of("SCRAM-SHA-512"), Map.of(), "sub");
    }

    @Test
    void a_users_text_stays_text_in_the_jaas_line() {
        for (String text : List.of(
                "x\" tokenauth=\"true", "a\\", "\\\"7", "a\nb\r1", "/* ; // ${env:HOME}", "grüß 日本 😀", "\\101")) {
            var credential = new Credential.Password(text, text);
            Map<String, Object> settings = listener(SecurityProtocol.SASL_SSL)
                    .clientSettings(credential)
                    .get(0);

            assertThat(JaasContext.loadClientContext(settings).configurationEntries())
                    .singleElement()
                    .extracting(entry -> (Object) entry.getOptions())
                    .isEqualTo(Map.of("username", text, "password", text));
        }
    }

    @Test
    void printed_settings_show_no_password() {
        var credential = new Credential.Password("alice", "s3cret");

        assertThat(credential + " " + listener(SecurityProtocol.SASL_SSL).clientSettings(credential))
                .doesNotContain("s3cret");
    }

    @Test
    void a_listener_without_sasl_can_verify_nothing() {
        assertThatIllegalArgumentException().isThrownBy(() -> listener(SecurityProtocol.PLAINTEXT));
        assertThatIllegalArgumentException().isThrownBy(() -> listener(SecurityProtocol.SSL));
    }
}
