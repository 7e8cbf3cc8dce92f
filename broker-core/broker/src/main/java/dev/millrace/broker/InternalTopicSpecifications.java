package dev.millrace.broker;

import dev.millrace.broker.config.BrokerProperties;
import dev.millrace.broker.metadata.command.CreateTopics;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;

/**
 * Builds the specifications of the coordinators' internal topics. The caller chooses the default replication factor: with Kafka's 3, a
 * single node could never create them.
 */
final class InternalTopicSpecifications {

    private InternalTopicSpecifications() {}

    static List<CreateTopics.NewTopic> of(BrokerProperties settings, short defaultReplicas) {
        return List.of(consumerOffsets(settings, defaultReplicas), transactionState(settings, defaultReplicas));
    }

    private static CreateTopics.NewTopic consumerOffsets(BrokerProperties settings, short defaultReplicas) {
        return CreateTopics.NewTopic.of(
                Topic.GROUP_METADATA_TOPIC_NAME,
                settings.intOf("offsets.topic.num.partitions"),
                replicas(settings, defaultReplicas, "offsets.topic.replication.factor"),
                Map.of(
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_COMPACT,
                        TopicConfig.COMPRESSION_TYPE_CONFIG,
                        "producer",
                        TopicConfig.SEGMENT_BYTES_CONFIG,
                        Integer.toString(settings.intOf("offsets.topic.segment.bytes"))));
    }

    private static CreateTopics.NewTopic transactionState(BrokerProperties settings, short defaultReplicas) {
        short replicas = replicas(settings, defaultReplicas, "transaction.state.log.replication.factor");
        int minInsyncReplicas = settings.isSet("transaction.state.log.min.isr")
                ? settings.intOf("transaction.state.log.min.isr")
                : Math.min(settings.intOf("transaction.state.log.min.isr"), replicas);
        return CreateTopics.NewTopic.of(
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                settings.intOf("transaction.state.log.num.partitions"),
                replicas,
                Map.of(
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_COMPACT,
                        TopicConfig.COMPRESSION_TYPE_CONFIG,
                        "uncompressed",
                        TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                        "false",
                        TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
                        Integer.toString(minInsyncReplicas),
                        TopicConfig.SEGMENT_BYTES_CONFIG,
                        Integer.toString(settings.intOf("transaction.state.log.segment.bytes"))));
    }

    private static short replicas(BrokerProperties settings, short defaultReplicas, String key) {
        return settings.isSet(key) ? settings.shortOf(key) : defaultReplicas;
    }
}
