package dev.millrace.connect.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.worker.storage.StorageTopic;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerConfigTest {

    private final Map<String, String> settings = new HashMap<>(Map.of("bootstrap.servers", "localhost:9092"));

    @Test
    void gives_its_login_to_a_registry_only_on_request() {
        Map<String, String> settings = new HashMap<>(Map.of(
                "bootstrap.servers", "b:1",
                "sasl.jaas.config", "login",
                "schema.registry.url", "https://r",
                "schema.registry.ssl.truststore.type", "PEM"));
        assertThat(WorkerConfig.of(settings).schemaRegistrySettings())
                .containsOnlyKeys("schema.registry.url", "schema.registry.ssl.truststore.type");

        settings.put("basic.auth.credentials.source", "SASL_INHERIT");
        assertThat(WorkerConfig.of(settings).schemaRegistrySettings())
                .containsKeys("sasl.jaas.config", "basic.auth.credentials.source");

        settings.put("schema.registry.url", "https://own:password@r");
        assertThat(WorkerConfig.of(settings).schemaRegistrySettings())
                .doesNotContainKeys("sasl.jaas.config", "basic.auth.credentials.source");
    }

    @Test
    void have_defaults_for_everything_but_the_brokers() {
        WorkerConfig config = WorkerConfig.of(settings);

        assertThat(config.groupId()).isEqualTo("connect-cluster");
        assertThat(config.configTopic()).isEqualTo(new StorageTopic("connect-configs", 1, null, Map.of()));
        assertThat(config.offsetTopic()).isEqualTo(new StorageTopic("connect-offsets", 25, null, Map.of()));
        assertThat(config.statusTopic()).isEqualTo(new StorageTopic("connect-status", 5, null, Map.of()));
        assertThat(config.offsetFlushIntervalMs()).isEqualTo(60_000);
        assertThat(config.offsetFlushTimeoutMs()).isEqualTo(5_000);
        assertThat(config.taskShutdownTimeoutMs()).isEqualTo(5_000);
        assertThat(config.exactlyOnceSource()).isEqualTo(WorkerConfig.ExactlyOnceSource.DISABLED);
        assertThat(config.topicCreation()).isTrue();
        assertThat(config.workerId()).isEqualTo("127.0.0.1:8083");
    }

    @Test
    void must_name_the_brokers() {
        assertThatThrownBy(() -> WorkerConfig.of(Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("bootstrap.servers");
    }

    @Test
    void must_be_known_and_a_misspelt_one_is_named_with_the_right_one() {
        settings.put("offset.flush.intervall.ms", "1");

        assertThatThrownBy(() -> WorkerConfig.of(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessage(
                        "Unknown worker setting \"offset.flush.intervall.ms\": did you mean \"offset.flush.interval.ms\"?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners",
                "connect.protocol",
                "scheduled.rebalance.max.delay.ms",
                "security.protocol",
                "producer.linger.ms",
                "consumer.override.x",
                "value.converter.schemas.enable",
                "config.providers.file.class",
                "status.storage.min.insync.replicas",
                "inter.worker.key.size"
            })
    void may_be_any_that_kafka_knows(String key) {
        settings.put(key, key.equals("security.protocol") ? "PLAINTEXT" : "1");

        assertThat(WorkerConfig.of(settings)).isNotNull();
    }

    @Test
    void of_plugins_reach_the_clients_but_those_of_the_internal_converters_do_not() {
        settings.put("oauth.token.endpoint.uri", "a");
        settings.put("oauth.client.id", "b");
        settings.put("internal.key.converter.schemas.enable", "false");
        WorkerConfig config = WorkerConfig.of(settings);

        assertThat(config.storageClientSettings(AdminClientConfig.configNames()))
                .containsOnlyKeys("bootstrap.servers", "oauth.token.endpoint.uri", "oauth.client.id");
        assertThat(config.producerSettings()).containsEntry("oauth.client.id", "b");
    }

    @Test
    void that_begin_like_known_ones_are_for_plugins_only_if_one_is_named() {
        settings.put("sasl.vault.secret.path", "a");
        assertThatThrownBy(() -> WorkerConfig.of(settings)).hasMessageContaining("sasl.vault.secret.path");

        settings.put("sasl.login.callback.handler.class", "example.Vault");
        assertThat(WorkerConfig.of(settings).consumerSettings()).containsKey("sasl.vault.secret.path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ofset.flush.interval.ms", "secruity.protocol", "sasl.jaas.conf", "groupid"})
    void that_are_misspelt_are_refused_also_beside_a_plugin(String key) {
        settings.put("sasl.login.callback.handler.class", "example.Vault");
        settings.put(key, "1");

        assertThatThrownBy(() -> WorkerConfig.of(settings)).hasMessageContainingAll(key, "did you mean");
    }

    @Test
    void reach_the_clients_they_are_meant_for() {
        settings.put("security.protocol", "PLAINTEXT");
        settings.put("producer.linger.ms", "7");
        settings.put("group.id", "g");
        WorkerConfig config = WorkerConfig.of(settings);

        assertThat(config.producerSettings())
                .containsEntry("linger.ms", "7")
                .containsEntry("security.protocol", "PLAINTEXT")
                .containsEntry("bootstrap.servers", "localhost:9092");
        assertThat(config.consumerSettings()).doesNotContainKey("linger.ms").doesNotContainKey("group.id");
    }

    @Test
    void configure_the_storage_topics() {
        settings.put("status.storage.topic", "s");
        settings.put("status.storage.partitions", "2");
        settings.put("status.storage.replication.factor", "1");
        settings.put("status.storage.min.insync.replicas", "1");

        assertThat(WorkerConfig.of(settings).statusTopic())
                .isEqualTo(new StorageTopic("s", 2, (short) 1, Map.of("min.insync.replicas", "1")));
    }
}
