package dev.millrace.broker.request.topic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.request.TestBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicApisTest {

    private final TestBroker broker = new TestBroker();

    @Nested
    class Metadata {

        private MetadataRequestData about(String... names) {
            MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false);
            request.setTopics(new ArrayList<>());
            for (String name : names) {
                request.topics().add(new MetadataRequestData.MetadataRequestTopic().setName(name));
            }
            return request;
        }

        private MetadataResponseTopic send(int version, MetadataRequestData request) {
            return broker.send(request, version, MetadataResponse.class)
                    .data()
                    .topics()
                    .iterator()
                    .next();
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 4, 5, 8, 10, 13})
        void returns_the_leaders_and_their_addresses(int version) {
            broker.createTopic("orders", 2);

            MetadataResponseData response = broker.send(
                            about("orders").setAllowAutoTopicCreation(version < 4), version, MetadataResponse.class)
                    .data();

            assertThat(response.brokers())
                    .singleElement()
                    .isEqualTo(new MetadataResponseData.MetadataResponseBroker()
                            .setNodeId(1)
                            .setHost("inside")
                            .setPort(9092)
                            .setRack("rack-1"));
            assertThat(response.controllerId()).isEqualTo(1);
            MetadataResponseTopic topic = response.topics().iterator().next();
            assertThat(topic.partitions())
                    .extracting(MetadataResponseData.MetadataResponsePartition::leaderId)
                    .containsExactly(1, 1);
        }

        @Test
        void returns_the_addresses_of_the_clients_listener() {
            MetadataResponseData response = broker.send(about(), 13, "EXTERNAL")
                    .read(MetadataResponse.class)
                    .data();

            assertThat(response.brokers().iterator().next().host()).isEqualTo("outside");
            assertThat(response.clusterId()).isEqualTo("the-cluster");
        }

        @Test
        void returns_all_topics_or_none() {
            broker.createTopic("orders", 1);
            broker.createTopic("users", 1);

            assertThat(broker.send(about().setTopics(null), MetadataResponse.class)
                            .data()
                            .topics())
                    .hasSize(2);
            assertThat(broker.send(about(), MetadataResponse.class).data().topics())
                    .isEmpty();
            assertThat(broker.send(about().setAllowAutoTopicCreation(true), 0, MetadataResponse.class)
                            .data()
                            .topics())
                    .as("in version 0 an empty list means all")
                    .hasSize(2);
        }

        @Test
        void finds_a_topic_by_its_id() {
            Uuid id = broker.createTopic("orders", 1);
            MetadataRequestData request = about();
            request.topics()
                    .add(new MetadataRequestData.MetadataRequestTopic()
                            .setName(null)
                            .setTopicId(id));
            request.topics()
                    .add(new MetadataRequestData.MetadataRequestTopic()
                            .setName("")
                            .setTopicId(new Uuid(3, 3)));

            List<MetadataResponseTopic> topics = new ArrayList<>(
                    broker.send(request, MetadataResponse.class).data().topics());

            assertThat(topics.get(0).name()).isEqualTo("orders");
            assertThat(topics.get(1).name()).isNull();
            assertThat(topics.get(1).errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_ID.code());
        }

        @Test
        void returns_errors_for_unknown_topics_and_invalid_names() {
            assertThat(send(13, about("nothing")).errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            assertThat(send(13, about("no name")).errorCode()).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION.code());
        }

        @Test
        void creates_a_missing_topic_and_returns_it_with_the_next_request() {
            assertThat(send(13, about("fresh").setAllowAutoTopicCreation(true)).errorCode())
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());

            MetadataResponseTopic topic = send(13, about("fresh").setAllowAutoTopicCreation(true));

            assertThat(topic.errorCode()).isZero();
            assertThat(topic.partitions()).hasSize(1);
            assertThat(broker.partition(topic.topicId(), 0).logEndOffset()).isZero();
        }

        @Test
        void creates_no_topic_if_auto_creation_is_disabled() {
            TestBroker strict = new TestBroker(Map.of("auto.create.topics.enable", "false"));

            assertThat(strict.send(about("fresh").setAllowAutoTopicCreation(true), MetadataResponse.class)
                            .errors())
                    .containsEntry("fresh", Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }

        @Test
        void returns_the_error_of_a_failed_creation() {
            broker.createTopic("a.b", 1);

            assertThat(send(13, about("a_b").setAllowAutoTopicCreation(true)).errorCode())
                    .isEqualTo(Errors.INVALID_TOPIC_EXCEPTION.code());
        }

        @Test
        void creates_an_internal_topic_with_the_configs_of_its_coordinator() {
            send(13, about("__consumer_offsets").setAllowAutoTopicCreation(true));

            MetadataResponseTopic topic = send(13, about("__consumer_offsets"));

            assertThat(topic.isInternal()).isTrue();
            assertThat(topic.partitions()).hasSize(3);
            assertThat(broker.metadata
                            .image()
                            .configs(new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets")))
                    .containsEntry("cleanup.policy", "compact");
        }

        @Test
        void returns_authorized_operations_only_on_request() {
            broker.createTopic("orders", 1);

            assertThat(send(13, about("orders")).topicAuthorizedOperations()).isEqualTo(Integer.MIN_VALUE);
            assertThat(send(13, about("orders").setIncludeTopicAuthorizedOperations(true))
                            .topicAuthorizedOperations())
                    .isEqualTo(0b0000_1101_1111_1000);
        }
    }

    @Nested
    class Create_topics {

        private CreatableTopicResult create(int version, CreateTopicsRequestData.CreatableTopic topic) {
            CreateTopicsRequestData request = new CreateTopicsRequestData();
            request.topics().add(topic);
            return broker.send(request, version, CreateTopicsResponse.class)
                    .data()
                    .topics()
                    .iterator()
                    .next();
        }

        private static CreateTopicsRequestData.CreatableTopic topic(String name, int partitions, int replicas) {
            return new CreateTopicsRequestData.CreatableTopic()
                    .setName(name)
                    .setNumPartitions(partitions)
                    .setReplicationFactor((short) replicas);
        }

        @ParameterizedTest
        @ValueSource(ints = {2, 4, 5, 7})
        void answers_when_the_partitions_accept_records(int version) {
            CreatableTopicResult result = create(version, topic("orders", 2, 1));

            assertThat(result.errorCode()).isZero();
            Uuid id = broker.metadata.image().topic("orders").id();
            assertThat(broker.partition(id, 1).logEndOffset()).isZero();
        }

        @Test
        void returns_the_configs_of_the_topic() {
            CreateTopicsRequestData.CreatableTopic topic = topic("orders", 1, 1);
            topic.configs()
                    .add(new CreateTopicsRequestData.CreatableTopicConfig()
                            .setName("retention.ms")
                            .setValue("5"));

            List<CreatableTopicConfigs> configs = create(7, topic).configs();

            assertThat(configs).hasSize(33);
            assertThat(configs)
                    .filteredOn(config -> config.name().equals("retention.ms"))
                    .singleElement()
                    .satisfies(config -> assertThat(config.value()).isEqualTo("5"))
                    .satisfies(config -> assertThat(config.configSource()).isEqualTo((byte) 1));
        }

        @Test
        void returns_the_error() {
            CreatableTopicResult result = create(7, topic("orders", 1, 3));

            assertThat(result.errorCode()).isEqualTo(Errors.INVALID_REPLICATION_FACTOR.code());
            assertThat(result.errorMessage()).contains("only 1 broker(s)");
            assertThat(result.topicId()).isEqualTo(Uuid.ZERO_UUID);
        }
    }

    @Nested
    class Delete_topics {

        @ParameterizedTest
        @ValueSource(ints = {1, 5, 6})
        void deletes_by_name_in_every_version(int version) {
            broker.createTopic("orders", 1);
            DeleteTopicsRequestData request = new DeleteTopicsRequestData();
            if (version < 6) {
                request.setTopicNames(List.of("orders"));
            } else {
                request.topics().add(new DeleteTopicsRequestData.DeleteTopicState().setName("orders"));
            }

            DeletableTopicResult result = broker.send(request, version, DeleteTopicsResponse.class)
                    .data()
                    .responses()
                    .iterator()
                    .next();

            assertThat(result.errorCode()).isZero();
            assertThat(broker.metadata.image().topics()).isEmpty();
            assertThat(broker.disk.exists("orders-0")).isFalse();
        }

        @Test
        void deletes_by_id() {
            Uuid id = broker.createTopic("orders", 1);
            DeleteTopicsRequestData request = new DeleteTopicsRequestData();
            request.topics()
                    .add(new DeleteTopicsRequestData.DeleteTopicState()
                            .setName(null)
                            .setTopicId(id));

            assertThat(broker.send(request, DeleteTopicsResponse.class)
                            .data()
                            .responses()
                            .iterator()
                            .next()
                            .name())
                    .isEqualTo("orders");
        }
    }

    @Test
    void create_partitions_returns_a_result_for_each_topic() {
        broker.createTopic("orders", 1);
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName("orders")
                        .setCount(3)
                        .setAssignments(null));
        request.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName("nothing")
                        .setCount(3)
                        .setAssignments(null));

        assertThat(broker.send(request, CreatePartitionsResponse.class).data().results())
                .extracting(result -> Errors.forCode(result.errorCode()))
                .containsExactly(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Nested
    class Describe_topic_partitions {

        private DescribeTopicPartitionsResponseData describe(
                int limit, DescribeTopicPartitionsRequestData.Cursor cursor, String... topics) {
            DescribeTopicPartitionsRequestData request = new DescribeTopicPartitionsRequestData()
                    .setResponsePartitionLimit(limit)
                    .setCursor(cursor);
            for (String topic : topics) {
                request.topics().add(new DescribeTopicPartitionsRequestData.TopicRequest().setName(topic));
            }
            return broker.send(request, DescribeTopicPartitionsResponse.class).data();
        }

        @Test
        void returns_topics_in_alphabetical_order() {
            broker.createTopic("b", 1);
            broker.createTopic("a", 2);

            DescribeTopicPartitionsResponseData response = describe(2000, null, "b", "a", "nothing");

            assertThat(response.topics())
                    .extracting(topic ->
                            topic.name() + " " + topic.partitions().size() + " " + Errors.forCode(topic.errorCode()))
                    .containsExactly("a 2 NONE", "b 1 NONE", "nothing 0 UNKNOWN_TOPIC_OR_PARTITION");
            assertThat(response.nextCursor()).isNull();
        }

        @Test
        void continues_at_the_cursor() {
            broker.createTopic("a", 3);
            broker.createTopic("b", 2);
            List<String> seen = new ArrayList<>();
            DescribeTopicPartitionsRequestData.Cursor cursor = null;
            do {
                DescribeTopicPartitionsResponseData response = describe(2, cursor);
                response.topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(partition -> seen.add(topic.name() + partition.partitionIndex())));
                cursor = response.nextCursor() == null
                        ? null
                        : new DescribeTopicPartitionsRequestData.Cursor()
                                .setTopicName(response.nextCursor().topicName())
                                .setPartitionIndex(response.nextCursor().partitionIndex());
            } while (cursor != null);

            assertThat(seen).containsExactly("a0", "a1", "a2", "b0", "b1");
        }
    }
}
