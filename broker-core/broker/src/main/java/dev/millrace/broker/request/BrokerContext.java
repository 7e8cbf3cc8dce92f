package dev.millrace.broker.request;

import dev.millrace.broker.config.ConfigKey;
import dev.millrace.broker.config.KnownConfigs;
import dev.millrace.broker.metadata.MetadataService;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.partition.Partitions;
import dev.millrace.broker.quota.ClientQuotas;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The broker state and services that request handlers use. Handlers of groups and transactions have contexts of their
 * own.
 *
 * @param metadataDirectory the id of the directory with the metadata log (KIP-853)
 * @param brokerConfigs all configs from the configuration file, by Kafka's name
 * @param fetchBytesMax fetch.max.bytes: the limit for the records in one response
 * @param diskPool runs tasks that may block on disk I/O
 * @param nowMs the clock
 * @param randomIds supplies unique ids
 * @param loggers the loggers of this process
 * @param quotas the client quotas
 */
public record BrokerContext(
        int nodeId,
        MetadataService metadata,
        Uuid metadataDirectory,
        Partitions partitions,
        Map<String, String> brokerConfigs,
        int fetchBytesMax,
        Executor diskPool,
        LongSupplier nowMs,
        Supplier<Uuid> randomIds,
        Loggers loggers,
        ClientQuotas quotas) {

    /**
     * Charges the partitions that a request creates or deletes to the client's mutation quota (KIP-599).
     *
     * @param strict whether the client understands THROTTLING_QUOTA_EXCEEDED; the request must then be refused when the
     *     quota is used up
     * @return how many milliseconds to throttle the client; with {@code strict}, a value above 0 means that the request
     *     must be refused
     */
    public int useMutationQuota(ApiRequest<?> request, double partitions, boolean strict) {
        return quotas.isEmpty()
                ? 0
                : quotas.mutate(request.peer().user(), request.clientId(), partitions, strict, nowMs.getAsLong());
    }

    public NodeContext node() {
        return new NodeContext(nodeId, metadata::image, brokerConfigs, loggers);
    }

    /** Returns an int config that can't change at runtime: the configured value, or the default. */
    public int fixedInt(String name) {
        ConfigKey key = Objects.requireNonNull(KnownConfigs.broker().get(name), name);
        String value = brokerConfigs.getOrDefault(name, Objects.requireNonNull(key.defaultValue(), name));
        return (Integer) key.parse(value);
    }

    public ClusterImage image() {
        return metadata.image();
    }

    /**
     * Returns the partition as clients see it: without a leader while its log directory on this broker is offline, as
     * in Apache Kafka (KIP-858). A follower that stands in for its leader appears as the leader.
     */
    public PartitionImage visible(TopicImage topic, PartitionImage partition) {
        Partition replica = partitions.find(topic.id(), partition.partition());
        if (replica != null && replica.follower().standsIn()) {
            return new PartitionImage(
                    partition.partition(),
                    nodeId,
                    partition.leaderEpoch(),
                    partition.partitionEpoch(),
                    partition.replicas(),
                    partition.isr());
        }
        if (replica == null || !replica.isOffline()) {
            return partition;
        }
        return new PartitionImage(
                partition.partition(),
                partition.leader() == nodeId ? PartitionImage.NO_LEADER : partition.leader(),
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                partition.replicas(),
                partition.isr().stream().filter(member -> member != nodeId).toList());
    }

    /** Returns the replicas whose broker is fenced or not registered, or whose log directory has failed. */
    public List<Integer> offlineReplicas(TopicImage topic, PartitionImage partition, ClusterImage image) {
        boolean offlineHere = partitions.isOffline(topic.id(), partition.partition());
        return partition.replicas().stream()
                .filter(replica -> {
                    BrokerImage broker = image.liveBroker(replica);
                    return broker == null
                            || !broker.hasOnline(partition.directoryOf(replica))
                            || (offlineHere && replica == nodeId);
                })
                .toList();
    }

    /** @throws UnknownTopicOrPartitionException when the topic does not exist */
    public TopicImage topic(String name) {
        TopicImage topic = image().topic(name);
        if (topic == null) {
            throw new UnknownTopicOrPartitionException("This server does not host this topic-partition.");
        }
        return topic;
    }

    /**
     * Returns the topic that a request refers to: by id in request versions that have ids, else by name.
     *
     * @throws UnknownTopicOrPartitionException when no topic has this name
     * @throws UnknownTopicIdException when no topic has this id
     */
    public TopicImage topic(String name, Uuid id) {
        if (id.equals(Uuid.ZERO_UUID)) {
            return topic(name);
        }
        TopicImage topic = image().topic(id);
        if (topic == null) {
            throw new UnknownTopicIdException("This server does not host this topic ID.");
        }
        return topic;
    }

    /**
     * @throws UnknownTopicOrPartitionException when the topic has no such partition
     * @throws NotLeaderOrFollowerException when this broker has no replica of it
     */
    public Partition partition(TopicImage topic, int index) {
        Partition partition = partitions.find(topic.id(), index);
        if (partition == null) {
            if (topic.partition(index) == null) {
                throw new UnknownTopicOrPartitionException("This server does not host this topic-partition.");
            }
            throw new NotLeaderOrFollowerException("This broker has no replica of the partition.");
        }
        return partition;
    }
}
