package dev.millrace.broker.metadata.controller;

import static dev.millrace.broker.metadata.command.AlterConfigs.Operation.APPEND;
import static dev.millrace.broker.metadata.command.AlterConfigs.Operation.DELETE;
import static dev.millrace.broker.metadata.command.AlterConfigs.Operation.SET;
import static dev.millrace.broker.metadata.command.AlterConfigs.Operation.SUBTRACT;
import static dev.millrace.broker.metadata.image.ClusterSamples.topic;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.metadata.command.AlterConfigs;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.MetadataEvent;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ConfigAlterationTest {

    private final ControllerScenario scenario =
            new ControllerScenario().givenBrokers(1).givenTopic("orders", 1, 1);

    private static AlterConfigs.Change change(String key, AlterConfigs.Operation operation, @Nullable String value) {
        return new AlterConfigs.Change(key, operation, value);
    }

    private @Nullable ApiException alter(ConfigResource resource, AlterConfigs.Change... changes) {
        List<AlterConfigs.Outcome> outcomes =
                alter(false, new AlterConfigs.Alteration(resource, false, List.of(changes)));
        return outcomes.get(0).error();
    }

    private List<AlterConfigs.Outcome> alter(boolean validateOnly, AlterConfigs.Alteration... alterations) {
        return scenario.when(callback -> new AlterConfigs(List.of(alterations), validateOnly, callback));
    }

    private Map<String, String> configs() {
        return scenario.image().configs(topic("orders"));
    }

    @Nested
    class Topic_configs {

        @Test
        void sets_a_value() {
            assertThat(alter(topic("orders"), change("retention.ms", SET, "5"))).isNull();
            assertThat(configs()).containsExactly(Map.entry("retention.ms", "5"));
        }

        @Test
        void deletes_a_value() {
            scenario.givenConfig("orders", "retention.ms", "5");

            assertThat(alter(topic("orders"), change("retention.ms", DELETE, null)))
                    .isNull();
            assertThat(configs()).isEmpty();
        }

        @Test
        void creates_no_event_when_nothing_changes() {
            scenario.givenConfig("orders", "retention.ms", "5");

            alter(topic("orders"), change("retention.ms", SET, "5"));

            assertThat(scenario.events()).isEmpty();
        }

        @Test
        void appends_to_the_default_list() {
            alter(topic("orders"), change("cleanup.policy", APPEND, "compact"));

            assertThat(configs()).containsEntry("cleanup.policy", "delete,compact");
        }

        @Test
        void does_not_append_an_item_that_is_in_the_list() {
            scenario.givenConfig("orders", "cleanup.policy", "compact");

            alter(topic("orders"), change("cleanup.policy", APPEND, "compact,delete"));

            assertThat(configs()).containsEntry("cleanup.policy", "compact,delete");
        }

        @Test
        void subtracts_from_a_list() {
            scenario.givenConfig("orders", "cleanup.policy", "compact,delete");

            alter(topic("orders"), change("cleanup.policy", SUBTRACT, "delete"));

            assertThat(configs()).containsEntry("cleanup.policy", "compact");
        }

        @Test
        void refuses_to_append_to_a_config_that_is_not_a_list() {
            assertThat(alter(topic("orders"), change("retention.ms", APPEND, "5")))
                    .isInstanceOf(InvalidConfigurationException.class)
                    .hasMessage("Can't APPEND to key retention.ms because its type is not LIST.");
        }

        @Test
        void changes_nothing_when_one_value_is_invalid() {
            assertThat(alter(topic("orders"), change("retention.bytes", SET, "5"), change("retention.ms", SET, "soon")))
                    .isInstanceOf(InvalidConfigurationException.class);
            assertThat(scenario.events()).isEmpty();
        }

        @Test
        void refuses_a_duplicate_key() {
            assertThat(alter(topic("orders"), change("retention.ms", SET, "5"), change("retention.ms", DELETE, null)))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessage("Error due to duplicate config keys");
        }

        @Test
        void refuses_a_null_value() {
            assertThat(alter(topic("orders"), change("retention.ms", SET, null)))
                    .isInstanceOf(InvalidRequestException.class);
        }

        @Test
        void refuses_tiered_storage() {
            assertThat(alter(topic("orders"), change("remote.storage.enable", SET, "true")))
                    .isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("Tiered Storage");
            assertThat(alter(topic("orders"), change("remote.storage.enable", SET, "false")))
                    .isNull();
        }

        @Test
        void refuses_a_topic_that_does_not_exist() {
            assertThat(alter(topic("nothing"), change("retention.ms", SET, "5")))
                    .isInstanceOf(UnknownTopicOrPartitionException.class);
        }

        @Test
        void resets_configs_that_AlterConfigs_does_not_name() {
            scenario.givenConfig("orders", "retention.ms", "5").givenConfig("orders", "segment.ms", "7");

            alter(false, new AlterConfigs.Alteration(topic("orders"), true, List.of(change("segment.ms", SET, "8"))));

            assertThat(configs()).containsExactly(Map.entry("segment.ms", "8"));
        }

        @Test
        void changes_nothing_with_validateOnly() {
            alter(true, new AlterConfigs.Alteration(topic("orders"), false, List.of(change("segment.ms", SET, "8"))));

            assertThat(scenario.events()).isEmpty();
        }

        @Test
        void refuses_a_duplicate_topic() {
            AlterConfigs.Alteration alteration =
                    new AlterConfigs.Alteration(topic("orders"), false, List.of(change("segment.ms", SET, "8")));

            List<AlterConfigs.Outcome> outcomes = alter(false, alteration, alteration);

            assertThat(outcomes)
                    .hasSize(2)
                    .allSatisfy(outcome -> assertThat(outcome.error())
                            .isInstanceOf(InvalidRequestException.class)
                            .hasMessage("Each resource must appear at most once."));
        }
    }

    @Nested
    class Broker_configs {

        private static ConfigResource broker(String name) {
            return new ConfigResource(ConfigResource.Type.BROKER, name);
        }

        @Test
        void requires_one_mebibyte_of_dedupe_buffer_per_cleaner_thread() {
            assertThat(alter(broker(""), change("log.cleaner.dedupe.buffer.size", SET, "1048576")))
                    .isNull();
            assertThat(alter(broker(""), change("log.cleaner.threads", SET, "2")))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("log.cleaner.dedupe.buffer.size=1048576");
        }

        @Test
        void refuses_to_more_than_double_the_cleaner_threads() {
            assertThat(alter(broker(""), change("log.cleaner.threads", SET, "2")))
                    .isNull();
            assertThat(alter(broker(""), change("log.cleaner.threads", SET, "5")))
                    .isInstanceOf(InvalidRequestException.class);
            assertThat(alter(broker(""), change("log.cleaner.threads", SET, "0")))
                    .isInstanceOf(InvalidRequestException.class);
        }

        @Test
        void sets_topic_defaults_for_one_broker_or_for_all() {
            assertThat(alter(broker("1"), change("log.retention.ms", SET, "5"))).isNull();
            assertThat(alter(broker(""), change("log.retention.ms", SET, "6"))).isNull();

            assertThat(scenario.image().configs(broker("1"))).containsEntry("log.retention.ms", "5");
            assertThat(scenario.image().configs(broker(""))).containsEntry("log.retention.ms", "6");
        }

        @Test
        void refuses_read_only_configs() {
            assertThat(alter(broker("1"), change("log.dirs", SET, "/tmp")))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("log.dirs can't be changed at runtime");
        }

        @Test
        void sets_authentication_configs_only_for_one_broker() {
            for (String name : List.of(
                    "sasl.kerberos.min.time.before.relogin",
                    "ssl.client.auth",
                    "listener.name.plaintext.sasl.kerberos.min.time.before.relogin")) {
                String value = name.startsWith("ssl") ? "none" : "58000";
                assertThat(alter(broker("1"), change(name, SET, value)))
                        .as(name)
                        .isNull();
                assertThat(alter(broker(""), change(name, SET, value)))
                        .as(name)
                        .isInstanceOf(InvalidRequestException.class)
                        .hasMessageContaining(name + " can only be set per broker");
            }
        }

        @Test
        void sets_key_stores_and_trust_stores_only_for_a_listener() {
            assertThat(alter(broker("1"), change("ssl.keystore.location", SET, "k")))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("use listener.name.NAME.ssl.keystore.location");
            assertThat(alter(broker("1"), change("listener.name.plaintext.ssl.keystore.location", SET, "k")))
                    .isNull();
        }

        @Test
        void sets_only_the_limits_of_a_listener_for_all_brokers() {
            assertThat(alter(broker(""), change("listener.name.plaintext.max.connections", SET, "9")))
                    .isNull();
            assertThat(alter(broker(""), change("listener.name.plaintext.max.connections.per.ip", SET, "9")))
                    .isInstanceOf(InvalidRequestException.class);
            assertThat(alter(broker(""), change("listener.name.plaintext.nobody.knows", SET, "9")))
                    .isInstanceOf(InvalidRequestException.class);
        }

        @Test
        void accepts_read_only_configs_with_a_listener_prefix() {
            assertThat(alter(broker("1"), change("listener.name.plaintext.sasl.server.max.receive.size", SET, "70000")))
                    .isNull();
            assertThat(alter(broker("1"), change("listener.name.plaintext.sasl.server.max.receive.size", SET, "many")))
                    .isInstanceOf(InvalidRequestException.class);
        }

        @Test
        void refuses_an_unregistered_broker() {
            assertThat(alter(broker("9"), change("log.retention.ms", SET, "5")))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("Broker 9 is not registered");
        }

        @Test
        void allows_min_insync_replicas_only_for_the_cluster_with_eligible_leader_replicas() {
            assertThat(alter(broker(""), change("min.insync.replicas", SET, "2")))
                    .isNull();

            assertThat(alter(broker("1"), change("min.insync.replicas", SET, "3")))
                    .isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("Broker-level min.insync.replicas");
            assertThat(alter(broker(""), change("min.insync.replicas", DELETE, null)))
                    .isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("Cluster-level min.insync.replicas");
            assertThat(scenario.image().configs(broker(""))).containsExactly(Map.entry("min.insync.replicas", "2"));
        }

        @Test
        void sets_min_insync_replicas_for_one_broker_without_eligible_leader_replicas() {
            scenario.given(
                    new MetadataEvent.FeatureLevelChanged(ClusterFeatures.ELIGIBLE_LEADER_REPLICAS_VERSION, (short) 0));

            assertThat(alter(broker("1"), change("min.insync.replicas", SET, "3")))
                    .isNull();
        }

        @Test
        void refuses_a_name_that_is_not_a_broker_id() {
            assertThat(alter(broker("one"), change("log.retention.ms", SET, "5")))
                    .isInstanceOf(InvalidRequestException.class);
        }
    }

    @Test
    void refuses_unknown_resource_types() {
        assertThat(alter(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), change("root", SET, "DEBUG")))
                .isInstanceOf(InvalidRequestException.class);
    }
}
