package dev.millrace.connect.worker.storage;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates missing storage topics, and refuses existing ones that would lose the worker's state. */
public final class StorageTopics {

    private static final Logger LOG = LoggerFactory.getLogger(StorageTopics.class);
    private static final short COPIES_MAX = 3;

    private final ClusterAdmin cluster;
    private final @Nullable String group;

    public StorageTopics(Admin admin) {
        this(admin, null);
    }

    /** @param group the workers' group, if they have yet to join it */
    public StorageTopics(Admin admin, @Nullable String group) {
        this.cluster = new ClusterAdmin(admin, StorageLog.TIMEOUT);
        this.group = group;
    }

    /**
     * Creates a topic if it is missing, and returns the number of its partitions.
     *
     * @throws ConnectException when it can't be created or is not compacted
     */
    public int ensure(StorageTopic topic) {
        TopicDescription present = describe(topic.name());
        if (present == null) {
            return create(topic);
        }
        requireCompaction(topic.name());
        return present.partitions().size();
    }

    /** Throws if the brokers say that the worker may not read or write a topic. */
    public void requireAccess(String topic) {
        var answer = cluster.client()
                .describeTopics(Set.of(topic), new DescribeTopicsOptions().includeAuthorizedOperations(true));
        boolean isRefused = cluster.find(
                        answer.allTopicNames(), "describe topic " + topic, UnknownTopicOrPartitionException.class)
                .map(found -> found.get(topic))
                .map(TopicDescription::authorizedOperations)
                .filter(allowed -> allowed.contains(AclOperation.DESCRIBE)
                        && !allowed.containsAll(Set.of(AclOperation.READ, AclOperation.WRITE)))
                .isPresent();
        if (isRefused) {
            throw new ConnectException("the worker needs READ and WRITE on topic " + topic);
        }
    }

    private @Nullable TopicDescription describe(String topic) {
        try {
            return cluster.describe(topic, UnknownTopicOrPartitionException.class)
                    .orElse(null);
        } catch (ConnectException e) {
            throw MissingAclException.explain(
                    e, Login.WORKER, Right.onTopic(AclOperation.READ, topic)); // It includes DESCRIBE.
        }
    }

    /** Returns the number of partitions, which is the brokers' default for -1. */
    private int create(StorageTopic wanted) {
        short copies = Optional.ofNullable(wanted.replicationFactor()).orElseGet(this::affordableCopies);
        Map<String, String> settings = new HashMap<>(wanted.settings());
        settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
        NewTopic topic = new NewTopic(wanted.name(), wanted.partitions(), copies).configs(settings);
        try {
            CreateTopicsResult created = cluster.client().createTopics(Set.of(topic));
            Futures.get(created.all(), "create topic " + wanted.name());
            int partitions = wanted.partitions() > 0
                    ? wanted.partitions()
                    : Futures.get(created.numPartitions(wanted.name()), "describe topic " + wanted.name());
            LOG.info("Created topic {} with {} partitions and {} copies", wanted.name(), partitions, copies);
            return partitions;
        } catch (ConnectException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw MissingAclException.explain(e, Login.WORKER, Right.onTopic(AclOperation.CREATE, wanted.name()));
            }
            LOG.debug("Another worker has just created topic {}", wanted.name());
            TopicDescription present = describe(wanted.name());
            if (present == null && wanted.partitions() < 1) {
                throw e;
            }
            return present == null ? wanted.partitions() : present.partitions().size();
        }
    }

    private short affordableCopies() {
        if (group != null) {
            awaitCoordinator(group);
        }
        return (short) Math.min(COPIES_MAX, cluster.replicasMax());
    }

    /**
     * Waits for the brokers of a cluster that is just starting. It does not tell how many will come, but has no group coordinator until there
     * are enough for the replicas of its own topic of offsets.
     */
    private void awaitCoordinator(String group) {
        // Joining the group will report a refusal.
        cluster.find(
                cluster.client().listConsumerGroupOffsets(group).all(),
                "find the coordinator of group " + group + ", which needs offsets.topic.replication.factor brokers",
                GroupAuthorizationException.class);
    }

    private void requireCompaction(String topic) {
        String policy;
        try {
            policy = cluster.settings(topic).getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "");
        } catch (ConnectException e) {
            LOG.warn("Cannot tell whether topic {} is compacted: {}", topic, e.getMessage());
            return;
        }
        if (policy.contains(TopicConfig.CLEANUP_POLICY_DELETE)) {
            throw new ConnectException("Topic " + topic + " has cleanup.policy=" + policy
                    + " and would lose the worker's state: set it to compact, or name another topic");
        }
    }
}
