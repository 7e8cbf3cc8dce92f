package dev.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.SslClientAuth;
import org.junit.jupiter.api.Test;

class HttpsSettingsTest {

    private static final String OWN_KEY = "listeners.https.ssl.keystore.location=own";

    private static HttpsSettings of(String... lines) {
        ServerConfig settings = ServerConfig.of(ServerConfig.parseOverrides(List.of(lines)), Map.of());
        return new HttpsSettings(settings, () -> new HashMap<>(settings.connect()));
    }

    @Test
    void prefixed_settings_count_alone_but_for_the_mapping_of_names() {
        HttpsSettings https = of(OWN_KEY, "ssl.client.auth=required", "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/");

        assertThat(https.clientAuth()).isEqualTo(SslClientAuth.NONE);
        assertThat(https.configs())
                .containsEntry("ssl.keystore.location", "own")
                .containsEntry("ssl.principal.mapping.rules", "RULE:^CN=(.*)$/$1/");
    }

    @Test
    void without_them_a_node_uses_the_brokers_and_a_worker_its_own() {
        String broker = "ssl.keystore.location=broker";
        String worker = "connect.ssl.keystore.location=worker";

        assertThat(of(broker, worker).configs()).containsEntry("ssl.keystore.location", "broker");
        assertThat(of(worker, "process.roles=connect").configs()).containsEntry("ssl.keystore.location", "worker");
        assertThat(of(broker, "connect." + OWN_KEY).configs()).containsEntry("ssl.keystore.location", "own");
    }

    @Test
    void settings_that_would_weaken_it_unnoticed_are_refused() {
        Map.of(
                        "listeners.https.ssl.client.auht=required", "Unknown setting listeners.https.ssl.client.auht",
                        "listeners.https.ssl.client.auth=true", "ssl.client.auth",
                        "listeners.https.ssl.client.auth=requested", "set listeners.https.ssl.truststore.location",
                        "connect.ssl.client.auth=required", "set listeners.https.ssl.client.auth in its place",
                        "connect.listeners.https.ssl.client.auth=required", "keep one of them")
                .forEach((setting, message) ->
                        assertThatThrownBy(() -> of(OWN_KEY, setting)).hasMessageContaining(message));
    }

    @Test
    void a_certificate_is_required() {
        assertThatThrownBy(HttpsSettingsTest::of).hasMessageContaining("set listeners.https.ssl.keystore.location");
    }
}
