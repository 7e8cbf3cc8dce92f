package dev.millrace.broker.login;

import static dev.millrace.broker.login.Login.Message.API_VERSIONS;
import static dev.millrace.broker.login.Login.Message.OTHER;
import static dev.millrace.broker.login.Login.Message.SASL_AUTHENTICATE;
import static dev.millrace.broker.login.Login.Message.SASL_HANDSHAKE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.broker.login.Login.Message;
import dev.millrace.broker.login.Login.Treatment;
import java.util.Map;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LoginTest {

    private static final KafkaPrincipal ADA = new KafkaPrincipal("User", "ada");
    private static final short RAW = 0;
    private static final short FRAMED = 1;

    private final Login login = new Login(Map.of("ENDLESS", 0L, "LIMITED", 5000L, "HUGE", Long.MAX_VALUE - 1));

    private void handshake(String mechanism, long nowMs) {
        login.onMessage(SASL_HANDSHAKE, nowMs);
        login.onHandshake(mechanism, FRAMED);
    }

    @Nested
    class Anonymous {
        @ParameterizedTest
        @CsvSource({
            "API_VERSIONS, ANSWER_VERSIONS",
            "SASL_HANDSHAKE, HANDSHAKE",
            "SASL_AUTHENTICATE, CLOSE",
            "OTHER, CLOSE"
        })
        void may_only_ask_for_versions_or_a_mechanism(Message message, Treatment expected) {
            assertThat(login.onMessage(message, 0)).isEqualTo(expected);
        }

        @Test
        void gets_the_versions_once() {
            login.onVersionsAnswered();

            assertThat(login.onMessage(API_VERSIONS, 0)).isEqualTo(Treatment.CLOSE);
        }

        @Test
        void can_not_repeat_a_failed_request_without_end() {
            for (int i = 0; i < Login.MESSAGES_MAX; i++) {
                assertThat(login.onMessage(API_VERSIONS, 0)).isEqualTo(Treatment.ANSWER_VERSIONS);
            }

            assertThat(login.onMessage(API_VERSIONS, 0)).isEqualTo(Treatment.CLOSE);
        }

        @Test
        void can_not_choose_a_mechanism_that_is_not_enabled() {
            assertThatThrownBy(() -> handshake("GSSAPI", 0)).isInstanceOf(UnsupportedSaslMechanismException.class);
        }
    }

    @Nested
    class Exchanging {
        @ParameterizedTest
        @CsvSource({"API_VERSIONS, REFUSE", "SASL_HANDSHAKE, REFUSE", "SASL_AUTHENTICATE, TOKEN", "OTHER, REFUSE"})
        void takes_only_tokens(Message message, Treatment expected) {
            handshake("ENDLESS", 0);

            assertThat(login.onMessage(message, 0)).isEqualTo(expected);
        }

        @ParameterizedTest
        @EnumSource
        void takes_any_bytes_for_a_token_after_version_0(Message message) {
            login.onHandshake("ENDLESS", RAW);

            assertThat(login.onMessage(message, 0)).isEqualTo(Treatment.RAW_TOKEN);
        }

        @ParameterizedTest
        @CsvSource({
            "ENDLESS, , 0",
            "ENDLESS, 9000, 9000",
            "LIMITED, , 5000",
            "LIMITED, 9000, 5000",
            "LIMITED, 70, 70",
            "HUGE, , 0"
        })
        void ends_in_a_session_as_long_as_the_setting_and_the_credential_allow(
                String mechanism, Long credentialMs, long sessionMs) {
            handshake(mechanism, 10);

            assertThat(login.onVerified(ADA, credentialMs, 10)).isEqualTo(sessionMs);
            assertThat(login.onMessage(OTHER, 10)).isEqualTo(Treatment.SERVE);
        }

        @Test
        void refuses_a_credential_that_has_expired() {
            handshake("ENDLESS", 0);

            assertThatThrownBy(() -> login.onVerified(ADA, 0L, 0)).isInstanceOf(SaslAuthenticationException.class);
            assertThat(login.hasSession()).isFalse();
        }
    }

    @Nested
    class EndlessSession {
        @ParameterizedTest
        @EnumSource
        void serves_everything_and_starts_no_other_login(Message message) {
            handshake("ENDLESS", -50);
            login.onVerified(ADA, null, -50);

            assertThat(login.onMessage(message, Long.MAX_VALUE - 1)).isEqualTo(Treatment.SERVE);
        }
    }

    @Nested
    class LimitedSession {
        @BeforeEach
        void logIn() {
            handshake("LIMITED", 0);
            login.onVerified(ADA, null, 0);
        }

        @ParameterizedTest
        @EnumSource(names = "SASL_HANDSHAKE", mode = EnumSource.Mode.EXCLUDE)
        void serves_requests_until_its_end(Message message) {
            assertThat(login.onMessage(message, 5000)).isEqualTo(Treatment.SERVE);
            assertThat(login.onMessage(message, 5001)).isEqualTo(Treatment.EXPIRED);
        }

        @Test
        void can_be_renewed_after_its_end_and_any_number_of_times() {
            for (long nowMs = 6000; nowMs < 200_000; nowMs += 6000) {
                assertThat(login.onMessage(SASL_HANDSHAKE, nowMs)).isEqualTo(Treatment.HANDSHAKE);
                login.onHandshake("LIMITED", FRAMED);
                assertThat(login.onMessage(SASL_AUTHENTICATE, nowMs)).isEqualTo(Treatment.TOKEN);
                login.onToken();
                login.onVerified(ADA, null, nowMs);
                assertThat(login.onMessage(OTHER, nowMs + 5000)).isEqualTo(Treatment.SERVE);
            }
        }

        @Test
        void serves_nothing_during_its_renewal() {
            handshake("LIMITED", 100);

            assertThat(login.onMessage(OTHER, 100)).isEqualTo(Treatment.REFUSE);
        }

        @Test
        void is_renewed_once_a_second_at_most() {
            handshake("LIMITED", 100);
            login.onVerified(ADA, null, 100);

            assertThat(login.onMessage(SASL_HANDSHAKE, 1099)).isEqualTo(Treatment.SERVE);
            assertThat(login.onMessage(SASL_HANDSHAKE, 1100)).isEqualTo(Treatment.HANDSHAKE);
        }

        @Test
        void keeps_its_principal() {
            handshake("LIMITED", 100);

            assertThatThrownBy(() -> login.onVerified(new KafkaPrincipal("User", "bob"), null, 100))
                    .hasMessage("Cannot change principals during re-authentication from User.ada: User.bob");
        }

        @Test
        void keeps_its_mechanism() {
            handshake("ENDLESS", 100);

            assertThatThrownBy(login::onToken)
                    .hasMessage("SASL mechanism 'ENDLESS' requested by client is not supported for re-authentication"
                            + " of mechanism 'LIMITED'");
        }

        @Test
        void names_the_renewal_in_an_error() {
            handshake("LIMITED", 100);

            assertThat(login.invalidCredentials()).hasMessageContaining("during re-authentication");
        }
    }
}
