package dev.millrace.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;

class ClientFileTest {

    @Test
    void kafka_reads_any_password_as_it_was() {
        String password = "a \"b\" \\n; größe=€ #";

        String text = ClientFile.like("a:1", Map.of()).withPassword("ada", ScramMechanism.SCRAM_SHA_256, password);

        var login = JaasContext.loadClientContext(
                Map.of("sasl.jaas.config", new Password(PropertiesText.value(text, "sasl.jaas.config"))));
        assertThat(login.configurationEntries().get(0).getOptions())
                .isEqualTo(Map.of("username", "ada", "password", password));
        assertThat(text).isASCII();
    }

    @Test
    void a_new_user_gets_the_trust_and_the_addresses_but_no_part_of_the_own_login() {
        var file = ClientFile.like(
                "a:1",
                Map.of(
                        "security.protocol", "SSL",
                        "ssl.truststore.location", "/ca.pem",
                        "millrace.url", "https://a:2",
                        "ssl.keystore.key", "hidden",
                        "ssl.key.password", "hidden",
                        "sasl.jaas.config", "hidden",
                        "basic.auth.user.info", "admin:hidden",
                        "schema.registry.url", "https://admin:hidden@a:3"));

        assertThat(file.withPassword("ada", ScramMechanism.SCRAM_SHA_512, "new"))
                .contains("security.protocol=SASL_SSL", "ssl.truststore.location=/ca.pem", "millrace.url=https://a:2")
                .doesNotContain("hidden");
    }

    @Test
    void an_edit_replaces_a_continued_value_and_keeps_all_other_lines() {
        assertThat(PropertiesText.with("# a=0\na = 1 \\\n  2\nab=3\n", Map.of("a", "$4\n5", "c", "6")))
                .isEqualTo("# a=0\na=$4\\n5\nab=3\n");
    }
}
