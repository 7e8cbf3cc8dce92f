package dev.millrace.broker.metadata.image;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * The state of the cluster at one version of the metadata log: brokers, topics, configs, features and clients. The same
 * entries produce the same image on every member. Immutable; any thread.
 */
public final class ClusterImage {

    private final String clusterId;
    private final long version;
    private final long nextProducerId;
    private final Map<Integer, BrokerImage> brokers;
    private final Map<String, TopicImage> topicsByName;
    private final Map<Uuid, TopicImage> topicsById;
    private final Map<ConfigResource, Map<String, String>> configs;
    private final Map<String, Short> features;
    private final ClientImage clients;

    /** Takes ownership of the maps: the caller must not change them afterwards. */
    ClusterImage(
            String clusterId,
            long version,
            long nextProducerId,
            Map<Integer, BrokerImage> brokers,
            Map<String, TopicImage> topicsByName,
            Map<Uuid, TopicImage> topicsById,
            Map<ConfigResource, Map<String, String>> configs,
            Map<String, Short> features,
            ClientImage clients) {
        this.clusterId = clusterId;
        this.version = version;
        this.nextProducerId = nextProducerId;
        this.brokers = brokers;
        this.topicsByName = topicsByName;
        this.topicsById = topicsById;
        this.configs = configs;
        this.features = features;
        this.clients = clients;
    }

    /** Returns the image of a new cluster. */
    public static ClusterImage empty(String clusterId) {
        return new ClusterImage(clusterId, 0, 0, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), ClientImage.NONE);
    }

    public String clusterId() {
        return clusterId;
    }

    /** Returns the number of log entries that are applied; in a cluster, the offset of the last one. */
    public long version() {
        return version;
    }

    /** Returns the lowest producer id that is not allocated. */
    public long nextProducerId() {
        return nextProducerId;
    }

    /** Returns the broker, or null if it has never registered. */
    public @Nullable BrokerImage broker(int id) {
        return brokers.get(id);
    }

    /** Returns the broker, or null if it is fenced or not registered. */
    public @Nullable BrokerImage liveBroker(int id) {
        BrokerImage broker = brokers.get(id);
        return broker == null || broker.isFenced() ? null : broker;
    }

    /** Returns the address of a registered broker's listener, or null. */
    public @Nullable Node address(int id, String listener) {
        BrokerImage broker = brokers.get(id);
        BrokerImage.Endpoint endpoint = broker == null ? null : broker.endpoint(listener);
        return endpoint == null ? null : new Node(id, endpoint.host(), endpoint.port());
    }

    public Collection<BrokerImage> brokers() {
        return List.copyOf(brokers.values());
    }

    /** Returns the topic, or null if it does not exist. */
    public @Nullable TopicImage topic(String name) {
        return topicsByName.get(name);
    }

    /** Returns the topic, or null if it does not exist. */
    public @Nullable TopicImage topic(Uuid id) {
        return topicsById.get(id);
    }

    /** Returns the leader of a partition; {@link PartitionImage#NO_LEADER} also if it does not exist. */
    public int leaderOf(String topicName, int number) {
        TopicImage topic = topic(topicName);
        PartitionImage partition = topic == null ? null : topic.partition(number);
        return partition == null ? PartitionImage.NO_LEADER : partition.leader();
    }

    /** Returns all topics, in no particular order. */
    public Collection<TopicImage> topics() {
        return Collections.unmodifiableCollection(topicsById.values());
    }

    /** Returns the configs set on a resource: a topic by name, a broker by id, or all brokers by the empty name. */
    public Map<String, String> configs(ConfigResource resource) {
        if (resource.type() == ConfigResource.Type.TOPIC) {
            TopicImage topic = topicsByName.get(resource.name());
            return topic == null ? Map.of() : topic.configs();
        }
        return configs.getOrDefault(resource, Map.of());
    }

    /** Returns the level of a feature; 0 if it is disabled. Until levels are recorded, those of a new cluster apply. */
    public short featureLevel(String feature) {
        return (features.isEmpty() ? ClusterFeatures.initialLevels() : features).getOrDefault(feature, (short) 0);
    }

    /** Returns the recorded levels, including 0; empty if none is recorded yet. */
    public Map<String, Short> features() {
        return features;
    }

    public ClientImage clients() {
        return clients;
    }

    /** Returns the names of the resources of a type that have configs. Not for topics. */
    public List<String> configured(ConfigResource.Type type) {
        return configs.keySet().stream()
                .filter(resource -> resource.type() == type)
                .map(ConfigResource::name)
                .sorted()
                .toList();
    }

    Map<Integer, BrokerImage> brokersById() {
        return brokers;
    }

    Map<String, TopicImage> topicsByName() {
        return topicsByName;
    }

    Map<Uuid, TopicImage> topicsById() {
        return topicsById;
    }

    Map<ConfigResource, Map<String, String>> configs() {
        return configs;
    }
}
