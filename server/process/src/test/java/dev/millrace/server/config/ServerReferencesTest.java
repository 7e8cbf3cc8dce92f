package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerReferencesTest {

    private Path secrets;
    private String reference;

    @BeforeEach
    void writeSecrets(@TempDir Path folder) throws IOException {
        secrets = Files.writeString(folder.resolve("secrets"), "key=opensesame");
        reference = "${file:" + secrets + ":key}";
    }

    @Test
    void resolves_the_settings_of_all_parts() {
        assertThat(ServerReferences.resolve(Map.of(
                        "config.providers",
                        "file",
                        "ssl.key.password",
                        reference,
                        "connect.sasl.jaas.config",
                        "password=\"" + reference + "\";")))
                .containsEntry("ssl.key.password", "opensesame")
                .containsEntry("connect.sasl.jaas.config", "password=\"opensesame\";");
    }

    @Test
    void the_workers_providers_serve_the_process_and_resolve_the_workers_settings_later() {
        assertThat(ServerReferences.resolve(Map.of(
                        "connect.config.providers", "file",
                        "listeners.https.ssl.key.password", reference,
                        "connect.ssl.key.password", reference)))
                .containsEntry("listeners.https.ssl.key.password", "opensesame")
                .containsEntry("connect.ssl.key.password", reference);
    }

    @Test
    void a_reference_never_becomes_a_password() {
        assertThatThrownBy(() -> ServerReferences.resolve(Map.of("sasl.jaas.config", "user_a=\"${env:A}\"")))
                .hasMessage("sasl.jaas.config refers to ${env:A}: add env to config.providers");
        assertThatThrownBy(() -> ServerReferences.resolve(
                        Map.of("config.providers", "file", "sasl.jaas.config", "${file:" + secrets + ":other}")))
                .hasMessageContaining(":other} has no value");
    }
}
