package dev.millrace.server.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.server.UserError;
import dev.millrace.server.config.ConsoleAccess;
import dev.millrace.server.config.ServerConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpPlanTest {

    private static final String WORKER = "process.roles=connect";

    private static HttpPlan plan(String... settings) {
        return HttpPlan.of(ServerConfig.of(ServerConfig.parseOverrides(List.of(settings)), Map.of()));
    }

    @Test
    void a_node_without_security_has_no_logins() {
        assertThat(plan().hasLogins()).isFalse();
        assertThat(plan().console()).isEqualTo(ConsoleAccess.LOOPBACK);
        assertThat(plan("listeners=SSL://127.0.0.1:0").hasLogins()).isFalse();
    }

    @Test
    void a_secured_node_has_logins_and_opens_its_console() {
        assertThat(List.of(
                        plan("listeners=SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms=SCRAM-SHA-512"),
                        plan("listeners=SSL://127.0.0.1:0", "ssl.client.auth=required", "ssl.truststore.location=ca"),
                        plan("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer")))
                .allMatch(plan -> plan.hasLogins() && plan.console() == ConsoleAccess.OPEN);
    }

    @Test
    void a_worker_alone_has_logins_only_on_request() {
        assertThat(plan(WORKER, "connect.security.protocol=SASL_SSL").hasLogins())
                .isFalse();
        assertThat(plan(WORKER, "http.logins.enable=true").hasLogins()).isTrue();
    }

    @Test
    void a_setting_that_would_not_be_enforced_is_refused_by_its_name() {
        for (String setting : List.of(
                "connect.admin.listeners=",
                "connect.listeners=HTTPS://:8443",
                "connect.ssl.client.auth=required",
                "connect.listeners.https.ssl.client.auth=required",
                "listeners.https.ssl.keystore.location=node.pem",
                "connect.response.http.headers.config=add X-Frame-Options: DENY",
                "authentication.method=BASIC",
                "connect.authentication.method=BASIC",
                "ssl.client.authentication=REQUIRED",
                "resource.extension.classes=io.example.Security",
                "connect.rest.servlet.initializor.classes=io.example.Security",
                "authorizer.class.name=io.example.Authorizer",
                "http.logins.enable=yes",
                "http.login.enable=true",
                "connect.http.logins.enable=true")) {
            assertThatThrownBy(() -> plan(WORKER, setting), setting)
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining(setting.substring(0, setting.indexOf('=')));
        }
    }

    @Test
    void settings_that_protect_nothing_are_accepted() {
        HttpPlan plan = plan(
                WORKER,
                "connect.ssl.client.auth=none",
                "authentication.method=NONE",
                "connect.access.control.allow.origin=*");

        assertThat(plan.hasLogins()).isFalse();
    }

    @Test
    void listeners_beyond_loopback_without_a_login_get_one_warning() {
        HttpPlan plan = plan("http.listeners=https://:8443", "schemas.listeners=http://0.0.0.0:8081");

        assertThat(plan.exposure(false).orElseThrow())
                .contains("https://0.0.0.0:8443 and http://0.0.0.0:8081 without a login");
        assertThat(plan.exposure(true).orElseThrow()).doesNotContain("8443");
        assertThat(plan().exposure(false)).isEmpty();
    }

    @Test
    void passwords_without_tls_beyond_loopback_get_a_warning() {
        assertThat(plan("http.logins.enable=true", "http.listeners=http://:8083")
                        .exposure(false)
                        .orElseThrow())
                .contains("unencrypted");
        assertThat(plan("http.logins.enable=true", "http.listeners=https://:8083")
                        .exposure(false))
                .isEmpty();
    }
}
