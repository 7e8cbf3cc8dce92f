package dev.millrace.broker.request.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.request.TestBroker;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterConfigsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.ListConfigResourcesResponse;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ConfigApisTest {

    private final TestBroker broker = new TestBroker();

    @Nested
    class Describe_configs {

        private DescribeConfigsResult describe(ConfigResource.Type type, String name, List<String> keys) {
            return describe(broker, type, name, keys);
        }

        private List<String> synonyms(String key, Map<String, String> settings) {
            DescribeConfigsResult result =
                    describe(new TestBroker(settings), ConfigResource.Type.BROKER, "1", List.of(key));
            return result.configs().get(0).synonyms().stream()
                    .map(synonym -> synonym.name() + "=" + synonym.value())
                    .toList();
        }

        private DescribeConfigsResult describe(
                TestBroker node, ConfigResource.Type type, String name, List<String> keys) {
            DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                    .setIncludeSynonyms(true)
                    .setIncludeDocumentation(true)
                    .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                            .setResourceType(type.id())
                            .setResourceName(name)
                            .setConfigurationKeys(keys)));
            return node.send(request, DescribeConfigsResponse.class)
                    .data()
                    .results()
                    .get(0);
        }

        @Test
        void returns_every_config_of_a_topic() {
            broker.createTopic("orders", 1, Map.of("retention.ms", "5"));

            List<DescribeConfigsResourceResult> configs =
                    describe(ConfigResource.Type.TOPIC, "orders", null).configs();

            assertThat(configs).hasSize(33).noneMatch(DescribeConfigsResourceResult::readOnly);
            assertThat(configs)
                    .filteredOn(config -> config.name().equals("retention.ms"))
                    .singleElement()
                    .satisfies(config -> {
                        assertThat(config.value()).isEqualTo("5");
                        assertThat(config.configSource()).isEqualTo((byte) 1);
                        assertThat(config.synonyms()).hasSize(1);
                        assertThat(config.configType()).isEqualTo((byte) 5);
                        assertThat(config.documentation()).isNotEmpty();
                    });
        }

        @Test
        void returns_only_the_requested_configs() {
            broker.createTopic("orders", 1);

            assertThat(describe(ConfigResource.Type.TOPIC, "orders", List.of("segment.ms", "no.such"))
                            .configs())
                    .extracting(DescribeConfigsResourceResult::name)
                    .containsExactly("segment.ms");
        }

        @Test
        void refuses_an_unknown_topic() {
            assertThat(describe(ConfigResource.Type.TOPIC, "nothing", null).errorCode())
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        }

        @Test
        void returns_the_configs_of_this_broker_without_secrets() {
            TestBroker secretive = new TestBroker(Map.of("ssl.keystore.password", "hunter2", "log.retention.ms", "7"));
            DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                    .setIncludeSynonyms(true)
                    .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                            .setResourceType(ConfigResource.Type.BROKER.id())
                            .setResourceName("1")
                            .setConfigurationKeys(null)));

            List<DescribeConfigsResourceResult> configs = secretive
                    .send(request, DescribeConfigsResponse.class)
                    .data()
                    .results()
                    .get(0)
                    .configs();

            assertThat(configs).hasSizeGreaterThan(200);
            assertThat(configs)
                    .filteredOn(config -> config.name().equals("ssl.keystore.password"))
                    .singleElement()
                    .satisfies(config -> {
                        assertThat(config.isSensitive()).isTrue();
                        assertThat(config.value()).isNull();
                        assertThat(config.synonyms()).allMatch(synonym -> synonym.value() == null);
                    });
            assertThat(configs)
                    .filteredOn(config -> config.name().equals("log.retention.ms"))
                    .singleElement()
                    .satisfies(config -> {
                        assertThat(config.value()).isEqualTo("7");
                        assertThat(config.readOnly()).isFalse();
                        assertThat(config.configSource()).isEqualTo((byte) 4);
                    });
        }

        @Test
        void lists_the_general_setting_behind_that_of_a_listener() {
            String key = "listener.name.outside.ssl.keystore.type";

            assertThat(synonyms(key, Map.of(key, "PEM", "ssl.keystore.type", "PKCS12")))
                    .containsExactly(key + "=PEM", "ssl.keystore.type=PKCS12", "ssl.keystore.type=JKS");
        }

        @Test
        void hides_the_general_password_behind_that_of_a_listener() {
            String key = "listener.name.outside.ssl.key.password";

            assertThat(synonyms(key, Map.of(key, "own", "ssl.key.password", "general")))
                    .containsExactly(key + "=null", "ssl.key.password=null");
        }

        @Test
        void lists_a_value_that_is_set_in_another_unit() {
            assertThat(synonyms("log.retention.ms", Map.of("log.retention.ms", "7", "log.retention.hours", "2")))
                    .containsExactly("log.retention.ms=7", "log.retention.hours=2", "log.retention.hours=168");
        }

        @Test
        void refuses_another_broker() {
            assertThat(describe(ConfigResource.Type.BROKER, "2", null).errorCode())
                    .isEqualTo(Errors.INVALID_REQUEST.code());
            assertThat(describe(ConfigResource.Type.BROKER, "one", null).errorCode())
                    .isEqualTo(Errors.INVALID_REQUEST.code());
        }

        @Test
        void returns_the_configs_set_for_all_brokers() {
            alter(ConfigResource.Type.BROKER, "", "log.retention.ms", 0, "9");

            assertThat(describe(ConfigResource.Type.BROKER, "", null).configs())
                    .extracting(config -> config.name() + "=" + config.value())
                    .containsExactly("log.retention.ms=9", "min.insync.replicas=1");
        }

        @Test
        void fails_for_all_resources_when_one_type_has_no_configs() {
            broker.createTopic("orders", 1);
            DescribeConfigsRequestData request = new DescribeConfigsRequestData();
            request.resources()
                    .add(new DescribeConfigsRequestData.DescribeConfigsResource()
                            .setResourceType(ConfigResource.Type.TOPIC.id())
                            .setResourceName("orders"));
            request.resources()
                    .add(new DescribeConfigsRequestData.DescribeConfigsResource()
                            .setResourceType((byte) 77)
                            .setResourceName("x"));

            assertThat(broker.send(request, DescribeConfigsResponse.class)
                            .data()
                            .results())
                    .extracting(DescribeConfigsResult::errorCode)
                    .containsOnly(Errors.INVALID_REQUEST.code());
        }

        @Test
        void returns_the_throttle_for_log_dir_moves_once_it_is_set() {
            assertThat(alter(ConfigResource.Type.BROKER, "1", "replica.alter.log.dirs.io.max.bytes.per.second", 0, "7"))
                    .isEqualTo(Errors.NONE);

            assertThat(describe(
                                    ConfigResource.Type.BROKER,
                                    "1",
                                    List.of("replica.alter.log.dirs.io.max.bytes.per.second"))
                            .configs())
                    .singleElement()
                    .satisfies(config -> {
                        assertThat(config.value()).isEqualTo("7");
                        assertThat(config.isSensitive()).isFalse();
                        assertThat(config.readOnly()).isFalse();
                    });
        }

        @Test
        void returns_the_configs_of_any_group() {
            assertThat(describe(ConfigResource.Type.GROUP, "g", null).configs()).isNotEmpty();
        }
    }

    @Nested
    class Alter_configs {

        private Map<String, String> configs() {
            return broker.metadata.image().configs(new ConfigResource(ConfigResource.Type.TOPIC, "orders"));
        }

        @Test
        void sets_deletes_appends_and_subtracts() {
            broker.createTopic("orders", 1);

            assertThat(alter(ConfigResource.Type.TOPIC, "orders", "retention.ms", 0, "5"))
                    .isEqualTo(Errors.NONE);
            assertThat(alter(ConfigResource.Type.TOPIC, "orders", "cleanup.policy", 2, "compact"))
                    .isEqualTo(Errors.NONE);
            assertThat(configs()).isEqualTo(Map.of("retention.ms", "5", "cleanup.policy", "delete,compact"));
            assertThat(alter(ConfigResource.Type.TOPIC, "orders", "cleanup.policy", 3, "delete"))
                    .isEqualTo(Errors.NONE);
            assertThat(alter(ConfigResource.Type.TOPIC, "orders", "retention.ms", 1, null))
                    .isEqualTo(Errors.NONE);
            assertThat(configs()).isEqualTo(Map.of("cleanup.policy", "compact"));
        }

        @Test
        void refuses_an_unknown_operation() {
            broker.createTopic("orders", 1);

            assertThat(alter(ConfigResource.Type.TOPIC, "orders", "retention.ms", 9, "5"))
                    .isEqualTo(Errors.INVALID_REQUEST);
        }

        @Test
        void replaces_all_configs_for_AlterConfigs() {
            broker.createTopic("orders", 1, Map.of("retention.ms", "5"));
            AlterConfigsRequestData request = new AlterConfigsRequestData();
            AlterConfigsRequestData.AlterConfigsResource resource = new AlterConfigsRequestData.AlterConfigsResource()
                    .setResourceType(ConfigResource.Type.TOPIC.id())
                    .setResourceName("orders");
            resource.configs()
                    .add(new AlterConfigsRequestData.AlterableConfig()
                            .setName("segment.ms")
                            .setValue("7"));
            request.resources().add(resource);

            broker.send(request, AlterConfigsResponse.class);

            assertThat(configs()).isEqualTo(Map.of("segment.ms", "7"));
        }
    }

    @Test
    void list_config_resources_returns_topics_brokers_and_loggers() {
        broker.createTopic("orders", 1);

        assertThat(broker.send(new ListConfigResourcesRequestData(), ListConfigResourcesResponse.class)
                        .data()
                        .configResources())
                .extracting(resource -> resource.resourceName())
                .containsExactlyInAnyOrder("orders", "1", "1");
    }

    private Errors alter(ConfigResource.Type type, String name, String key, int operation, String value) {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        IncrementalAlterConfigsRequestData.AlterConfigsResource resource =
                new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(type.id())
                        .setResourceName(name);
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(key)
                        .setConfigOperation((byte) operation)
                        .setValue(value));
        request.resources().add(resource);
        return Errors.forCode(broker.send(request, IncrementalAlterConfigsResponse.class)
                .data()
                .responses()
                .get(0)
                .errorCode());
    }
}
