package dev.millrace.connect.worker.storage;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.MissingAclException.Login;
import dev.millrace.connect.access.Right;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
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

    private final Admin admin;
    private final @Nullable String group;

    public StorageTopics(Admin admin) {
        this(admin, null);
    }

    /** @param group the workers' group, if they have yet to join it */
    public StorageTopics(Admin admin, @Nullable String group) {
        this.admin = admin;
        this.group = group;
    }

    /**
     * A required topic.
     *
     * @param copies null for 3 or the number of brokers, whichever is less
     */
    public record Wanted(
            String name, int partitions, @Nullable Short copies, Map<String, String> settings) {}

    /**
     * Creates the missing topics.
     *
     * @return the number of partitions of each topic
     * @throws ConnectException when a topic can't be created or is not compacted
     */
    public Map<String, Integer> ensure(List<Wanted> wanted) {
        Map<String, Integer> partitions = new HashMap<>();
        for (Wanted topic : wanted) {
            TopicDescription present = describe(topic.name());
            if (present == null) {
                partitions.put(topic.name(), create(topic));
            } else {
                requireCompaction(topic.name());
                partitions.put(topic.name(), present.partitions().size());
            }
        }
        return partitions;
    }

    private @Nullable TopicDescription describe(String topic) {
        try {
            return Futures.get(admin.describeTopics(Set.of(topic)).allTopicNames(), "describe topic " + topic)
                    .get(topic);
        } catch (ConnectException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return null;
            }
            throw MissingAclException.explain(
                    e, Login.WORKER, Right.onTopic(AclOperation.READ, topic)); // It includes DESCRIBE.
        }
    }

    /** Returns the number of partitions, which is the brokers' default for -1. */
    private int create(Wanted wanted) {
        short copies = Optional.ofNullable(wanted.copies()).orElseGet(this::affordableCopies);
        Map<String, String> settings = new HashMap<>(wanted.settings());
        settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
        NewTopic topic = new NewTopic(wanted.name(), wanted.partitions(), copies).configs(settings);
        try {
            CreateTopicsResult created = admin.createTopics(Set.of(topic));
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
        return (short) Math.min(COPIES_MAX, Futures.get(Brokers.count(admin), "count the brokers"));
    }

    /**
     * Waits for the brokers of a cluster that is just starting. It does not tell how many will come, but has no group coordinator until there
     * are enough for the replicas of its own topic of offsets.
     */
    private void awaitCoordinator(String group) {
        try {
            Futures.get(
                    admin.listConsumerGroupOffsets(group).all(),
                    "find the coordinator of group " + group
                            + ", which needs offsets.topic.replication.factor brokers");
        } catch (ConnectException e) {
            if (!(e.getCause() instanceof GroupAuthorizationException)) {
                throw e;
            }
            LOG.debug("Joining the group will report this refusal: error={}", e.getMessage());
        }
    }

    private void requireCompaction(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config config;
        try {
            config = Futures.get(admin.describeConfigs(Set.of(resource)).all(), "read the settings of topic " + topic)
                    .get(resource);
        } catch (ConnectException e) {
            LOG.warn("Cannot tell whether topic {} is compacted: {}", topic, e.getMessage());
            return;
        }
        var policy = config == null ? null : config.get(TopicConfig.CLEANUP_POLICY_CONFIG);
        if (policy != null && policy.value() != null && policy.value().contains(TopicConfig.CLEANUP_POLICY_DELETE)) {
            throw new ConnectException("Topic " + topic + " has cleanup.policy=" + policy.value()
                    + " and would lose the worker's state: set it to compact, or name another topic");
        }
    }
}
