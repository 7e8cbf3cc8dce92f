package dev.millrace.broker.request.topic;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles Metadata (key 3): returns the brokers, and the partitions with their leaders. Creates missing topics if both
 * the client and the configs allow it.
 */
record MetadataHandler(BrokerContext context, AutoTopicCreation creation)
        implements CheckingHandler<MetadataRequest, MetadataResponseData> {

    private static final int REFUSED_TOPICS_MAX = 1_000;

    @Override
    public ApiKeys key() {
        return ApiKeys.METADATA;
    }

    @Override
    public void handle(
            ApiRequest<MetadataRequest> request, Rights rights, ResponseCallback<MetadataResponseData> callback) {
        checkIds(request);
        Predicate<String> describable = rights.permitted(AclOperation.DESCRIBE, ResourceType.TOPIC);
        Set<String> missing = creation.isEnabled() && request.body().allowAutoTopicCreation()
                ? missing(request.body(), describable)
                : Set.of();
        Set<String> creatable = creatable(missing, rights);
        Function<Map<String, ApiException>, MetadataResponseData> answer =
                errors -> answer(request, rights, describable, new Creation(missing, creatable, errors));
        if (creatable.isEmpty()) {
            callback.answer(answer.apply(Map.of()));
        } else {
            creation.create(creatable, request, new MappedCallback<>(callback, answer));
        }
    }

    /**
     * The automatic creation of a request's topics. As in Kafka, the response reports new topics as unknown, and the
     * client finds them with its next request.
     *
     * @param missing the topics to be created
     * @param allowed those of them that the sender may create
     */
    private record Creation(Set<String> missing, Set<String> allowed, Map<String, ApiException> errors) {}

    private static Set<String> creatable(Set<String> missing, Rights rights) {
        if (missing.isEmpty() || rights.allowsOnClusterQuietly(AclOperation.CREATE)) {
            return missing;
        }
        Set<String> creatable = new LinkedHashSet<>(missing);
        creatable.removeIf(name -> !rights.allows(AclOperation.CREATE, ResourceType.TOPIC, name));
        return creatable;
    }

    private static void checkIds(ApiRequest<MetadataRequest> request) {
        List<MetadataRequestTopic> topics = request.body().data().topics();
        if (topics != null && (request.version() == 10 || request.version() == 11)) {
            for (MetadataRequestTopic topic : topics) {
                if (topic.name() == null || !topic.topicId().equals(Uuid.ZERO_UUID)) {
                    // The error response lists each topic under its name, and equal names take cubic time.
                    request.body().data().setTopics(topics.subList(0, Math.min(topics.size(), REFUSED_TOPICS_MAX)));
                    throw new InvalidRequestException(
                            "Topic IDs are not supported in requests for version " + request.version());
                }
            }
        }
    }

    /**
     * Returns the requested topics without duplicates. If any topic is requested by id, those requested by name are
     * ignored.
     */
    private static Collection<MetadataRequestTopic> wanted(MetadataRequest request) {
        Map<Object, MetadataRequestTopic> distinct = new LinkedHashMap<>();
        for (MetadataRequestTopic topic : request.data().topics()) {
            distinct.putIfAbsent(isById(topic) ? topic.topicId() : topic.name(), topic);
        }
        Collection<MetadataRequestTopic> wanted = distinct.values();
        if (wanted.stream().anyMatch(topic -> !topic.topicId().equals(Uuid.ZERO_UUID))) {
            wanted.removeIf(topic -> topic.topicId().equals(Uuid.ZERO_UUID));
        }
        return wanted;
    }

    private Set<String> missing(MetadataRequest request, Predicate<String> describable) {
        Set<String> missing = new LinkedHashSet<>();
        if (!request.isAllTopics()) {
            ClusterImage image = context.image();
            for (MetadataRequestTopic topic : wanted(request)) {
                if (!isById(topic) && image.topic(topic.name()) == null && describable.test(topic.name())) {
                    missing.add(topic.name());
                }
            }
        }
        return missing;
    }

    /** Some consumers that request a topic by id send an empty name instead of null. */
    private static boolean isById(MetadataRequestTopic topic) {
        return topic.name() == null || !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    private MetadataResponseData answer(
            ApiRequest<MetadataRequest> request, Rights rights, Predicate<String> describable, Creation created) {
        ClusterImage image = context.image();
        String listener = request.peer().listener();
        boolean withOperations = request.body().data().includeTopicAuthorizedOperations();
        MetadataResponseData response =
                new MetadataResponseData().setClusterId(image.clusterId()).setControllerId(context.nodeId());
        if (request.body().data().includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(rights.clusterOperations());
        }
        for (BrokerImage broker : image.brokers()) {
            BrokerImage.Endpoint endpoint = broker.endpoint(listener);
            if (endpoint != null && !broker.isFenced()) {
                response.brokers()
                        .add(new MetadataResponseBroker()
                                .setNodeId(broker.id())
                                .setHost(endpoint.host())
                                .setPort(endpoint.port())
                                .setRack(broker.rack()));
            }
        }
        UnaryOperator<MetadataResponseTopic> visible = topic -> withOperations
                ? topic.setTopicAuthorizedOperations(rights.operations(ResourceType.TOPIC, topic.name()))
                : topic;
        if (request.body().isAllTopics()) {
            for (TopicImage topic : image.topics()) {
                if (rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name())) {
                    response.topics().add(visible.apply(describe(topic, image, listener)));
                }
            }
            return response;
        }
        for (MetadataRequestTopic wanted : wanted(request.body())) {
            TopicImage topic = isById(wanted) ? image.topic(wanted.topicId()) : image.topic(wanted.name());
            String name = topic == null ? wanted.name() : topic.name();
            MetadataResponseTopic answer;
            if (topic == null && isById(wanted)) {
                answer = failed(wanted, Errors.UNKNOWN_TOPIC_ID);
            } else if (!describable.test(name)
                    || (created.missing().contains(name) && !created.allowed().contains(name))) {
                answer = failed(wanted, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (topic == null || created.missing().contains(name)) {
                answer = visible.apply(failed(wanted, whyUnknown(name, created.errors())));
            } else {
                answer = visible.apply(describe(topic, image, listener));
            }
            response.topics().add(answer);
        }
        return response;
    }

    /** Repeats the name or the id of the request, and reveals nothing else about the topic. */
    private static MetadataResponseTopic failed(MetadataRequestTopic wanted, Errors error) {
        return (isById(wanted) ? new NamelessTopic() : new MetadataResponseTopic())
                .setTopicId(wanted.topicId())
                .setName(isById(wanted) ? null : wanted.name())
                .setErrorCode(error.code());
    }

    /** The response's table hashes topics by name. Many without one would take cubic time. */
    private static final class NamelessTopic extends MetadataResponseTopic {
        @Override
        public int hashCode() {
            return topicId().hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof NamelessTopic && super.equals(other);
        }
    }

    private static Errors whyUnknown(String name, Map<String, ApiException> errors) {
        ApiException error = errors.get(name);
        if (error != null) {
            return Errors.forException(error);
        }
        return Topic.isValid(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION;
    }

    private MetadataResponseTopic describe(TopicImage topic, ClusterImage image, String listener) {
        MetadataResponseTopic answer = new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(topic.isInternal());

        for (PartitionImage known : topic.partitions()) {
            PartitionImage partition = context.visible(topic, known);
            answer.partitions()
                    .add(new MetadataResponsePartition()
                            .setErrorCode(
                                    leaderError(partition, image, listener).code())
                            .setPartitionIndex(partition.partition())
                            .setLeaderId(partition.leader())
                            .setLeaderEpoch(partition.leaderEpoch())
                            .setReplicaNodes(partition.replicas())
                            .setIsrNodes(partition.isr())
                            .setOfflineReplicas(context.offlineReplicas(topic, known, image)));
        }
        return answer;
    }

    /** Returns an error if clients of {@code listener} can't reach the leader. */
    static Errors leaderError(PartitionImage partition, ClusterImage image, String listener) {
        BrokerImage leader = image.broker(partition.leader());
        if (leader == null) {
            return Errors.LEADER_NOT_AVAILABLE;
        }
        return leader.endpoint(listener) == null ? Errors.LISTENER_NOT_FOUND : Errors.NONE;
    }
}
