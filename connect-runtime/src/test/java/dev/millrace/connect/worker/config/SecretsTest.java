package dev.millrace.connect.worker.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.secret.EncryptedValues;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretsTest {

    private final Secrets secrets = new Secrets(Map.of("vault", new ExpiringProvider()));

    @Test
    void an_encoded_copy_is_encrypted_if_the_worker_has_a_key() throws IOException {
        var worker =
                WorkerConfig.of(Map.of("bootstrap.servers", "127.0.0.1:1", EncryptedValues.KEYS, "A".repeat(43) + "="));
        try (Plugins plugins =
                        Plugins.discover(List.of(), "service_load", getClass().getClassLoader());
                var keyed = new Secrets(worker, plugins)) {
            Map<String, String> raw = keyed.configs().toStore(Map.of("password", "x&y/z"));
            Map<String, String> task = Map.of("query", "?p=x%26y%2Fz");

            Map<String, String> stored = keyed.restore(task, raw, keyed.resolve(raw));

            assertThat(stored.get("query")).startsWith("?p=${millrace-encrypted:");
            assertThat(keyed.resolve(stored)).isEqualTo(task);
        }
    }

    @Test
    void null_values_pass_through() {
        Map<String, String> raw = new HashMap<>(Map.of("login", "${vault:1:k}"));
        raw.put("password", null);
        Map<String, String> resolved = secrets.resolve(raw);

        assertThat(secrets.restore(resolved, raw, resolved)).isEqualTo(raw);
        assertThat(secrets.configs().shown(raw)).isEqualTo(raw);
        assertThat(secrets.configs().shown(raw, raw)).isEqualTo(raw);
        assertThat(ConfigSecretsTest.changed(secrets.configs(), raw, raw)).isEmpty();
        assertThat(ConfigSecretsTest.changed(secrets.configs(), Map.of("login", "${vault:1:k}"), raw))
                .containsExactly("password");
    }

    @Test
    void a_value_that_is_part_of_a_setting_is_hidden() {
        secrets.resolve(Map.of("login", "me/${vault:1:k}"));

        assertThat(secrets.hide("wrong: secret")).isEqualTo("wrong: [hidden]");
    }

    @Test
    void a_literal_secret_is_hidden_also_in_a_url() {
        secrets.resolve(Map.of("db.password", "a&b/c"));

        assertThat(secrets.hide("a&b/c ?p=a%26b%2Fc")).isEqualTo("[hidden] ?p=[hidden]");
    }

    @Test
    void copies_under_other_names_become_references() {
        Map<String, String> raw = Map.of("login", "me/${vault:1:k}");
        Map<String, String> task =
                Map.of("whole", "me/secret", "alone", "secret", "built", "-p secret -v", "table", "secretary");

        Map<String, String> stored = secrets.restore(task, raw, secrets.resolve(raw));

        assertThat(stored)
                .isEqualTo(Map.of(
                        "whole",
                        "me/${vault:1:k}",
                        "alone",
                        "${vault:1:k}",
                        "built",
                        "-p ${vault:1:k} -v",
                        "table",
                        "secretary"));
        assertThat(secrets.resolve(stored)).isEqualTo(task);
    }

    @Test
    void a_setting_that_equals_a_secret_by_chance_does_not_follow_it() {
        Map<String, String> raw = Map.of("user", "secret", "password", "${vault:1:k}");

        assertThat(secrets.restore(Map.of("db.user", "secret", "db.password", "secret"), raw, secrets.resolve(raw)))
                .isEqualTo(Map.of("db.user", "secret", "db.password", "${vault:1:k}"));
    }
}
