package dev.millrace.broker.metadata.image;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** A change of the cluster's state, as recorded in the metadata log. */
public sealed interface MetadataEvent {

    /** A broker registered; replaces an earlier registration of the same id. */
    record BrokerRegistered(BrokerImage broker) implements MetadataEvent {}

    record TopicCreated(String name, Uuid id) implements MetadataEvent {}

    /** A topic was deleted, with its partitions and configs. */
    record TopicDeleted(Uuid id) implements MetadataEvent {}

    /** A partition was added; it has the highest number of its topic. */
    record PartitionAdded(Uuid topicId, PartitionImage partition) implements MetadataEvent {}

    /** The leader, leader epoch, ISR or replicas of a partition changed. */
    record PartitionChanged(Uuid topicId, PartitionImage partition) implements MetadataEvent {}

    /**
     * A config was changed.
     *
     * @param resource a topic by name, a broker by id, or all brokers by the empty name
     * @param value null if the config was reset to its default
     */
    record ConfigChanged(
            ConfigResource resource, String key, @Nullable String value) implements MetadataEvent {}

    /**
     * The level of a feature changed for the whole cluster.
     *
     * @param level 0 if the feature is disabled
     */
    record FeatureLevelChanged(String feature, short level) implements MetadataEvent {}

    /** All producer ids below {@code nextProducerId} are allocated. */
    record ProducerIdsAllocated(int brokerId, long nextProducerId) implements MetadataEvent {}

    /** @param value null if the quota was removed */
    record ClientQuotaChanged(
            ClientQuotaEntity entity, String key, @Nullable Double value) implements MetadataEvent {}

    /** @param credential null if the credential was removed */
    record UserScramCredentialChanged(
            String user, String mechanism, @Nullable String credential) implements MetadataEvent {}

    record AclCreated(AclBinding acl) implements MetadataEvent {}

    record AclDeleted(AclBinding acl) implements MetadataEvent {}
}
