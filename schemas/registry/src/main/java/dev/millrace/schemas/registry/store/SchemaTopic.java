package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.log.LogException;
import dev.millrace.schemas.registry.log.LogException.Kind;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the topic, and refuses an existing topic if it would lose schemas or their order. Any thread. */
final class SchemaTopic {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaTopic.class);

    private static final int REPLICAS_MAX = 3;

    private final String name;
    private volatile @Nullable Uuid id;

    SchemaTopic(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    /** Returns whether this process has verified the topic. */
    boolean isKnown() {
        return id != null;
    }

    void create(Admin admin, Deadline deadline) {
        short replicas = (short) Math.min(REPLICAS_MAX, brokers(admin, deadline));
        NewTopic topic = new NewTopic(name, 1, replicas)
                .configs(Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT));
        try {
            deadline.await(admin.createTopics(Set.of(topic)).all(), "CreateTopics");
            LOG.info("Created the topic for schemas: topic={} replicas={}", name, replicas);
        } catch (TopicExistsException e) {
            LOG.debug("Another node has just created the topic for schemas: topic={}", name);
        }
        verify(admin, deadline);
    }

    /** Counts the brokers that are down or still starting too, since the topic keeps its number of replicas. */
    private static int brokers(Admin admin, Deadline deadline) {
        try {
            var all = new DescribeClusterOptions().includeFencedBrokers(true);
            return deadline.await(admin.describeCluster(all).nodes(), "DescribeCluster")
                    .size();
        } catch (UnsupportedVersionException before40) {
            return deadline.await(admin.describeCluster().nodes(), "DescribeCluster")
                    .size();
        }
    }

    /**
     * Checks the existing topic.
     *
     * @throws LogException when the topic is unfit, or was replaced after this process read it
     */
    void verify(Admin admin, Deadline deadline) {
        TopicDescription topic = deadline.await(
                admin.describeTopics(Set.of(name))
                        .allTopicNames()
                        .thenApply(topics -> topics.values().iterator().next()),
                "Metadata");
        if (id != null && !topic.topicId().equals(id)) {
            throw lostRecords();
        }
        if (topic.partitions().size() != 1) {
            throw unfit("has " + topic.partitions().size()
                    + " partitions, but a registry needs one: set schemas.topic to another topic");
        }
        String policy = cleanupPolicy(admin, deadline);
        if (policy.contains(TopicConfig.CLEANUP_POLICY_DELETE)) {
            throw unfit("has cleanup.policy=" + policy
                    + " and would lose schemas: set it to compact, or set schemas.topic to another topic");
        }
        id = topic.topicId();
    }

    private String cleanupPolicy(Admin admin, Deadline deadline) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try {
            ConfigEntry policy = deadline.await(
                            admin.describeConfigs(Set.of(resource)).all(), "DescribeConfigs")
                    .values()
                    .iterator()
                    .next()
                    .get(TopicConfig.CLEANUP_POLICY_CONFIG);
            return policy == null || policy.value() == null ? "" : policy.value();
        } catch (AuthorizationException e) {
            if (!isKnown()) {
                LOG.warn(
                        "Cannot tell whether the topic for schemas is compacted: topic={} error={}",
                        name,
                        e.getMessage());
            }
            return "";
        }
    }

    /** Returns the high watermark, which open transactions don't hold back. */
    long end(Admin admin, Deadline deadline) {
        return deadline.await(
                        admin.listOffsets(Map.of(partition(), OffsetSpec.latest()))
                                .partitionResult(partition()),
                        "ListOffsets")
                .offset();
    }

    LogException lostRecords() {
        return unfit("has lost records that this process has read: restore the topic, and restart the process");
    }

    private LogException unfit(String reason) {
        return new LogException(Kind.FAILURE, "The schemas' topic " + name + " " + reason, null);
    }
}
