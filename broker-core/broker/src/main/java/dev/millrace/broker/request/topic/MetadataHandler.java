package dev.millrace.broker.request.topic;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.AccessRule;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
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
final class MetadataHandler implements ApiHandler<MetadataRequest, MetadataResponseData> {

    private final BrokerContext context;
    private final AutoTopicCreation creation;

    MetadataHandler(BrokerContext context, AutoTopicCreation creation) {
        this.context = context;
        this.creation = creation;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.METADATA;
    }

    @Override
    public AccessRule<MetadataRequest, MetadataResponseData> rule() {
        return AccessRule.cluster(AclOperation.CLUSTER_ACTION);
    }

    @Override
    public void handle(ApiRequest<MetadataRequest> request, ResponseCallback<MetadataResponseData> callback) {
        checkIds(request);
        Set<String> missing = missing(request.body());
        if (missing.isEmpty() || !creation.isEnabled() || !request.body().allowAutoTopicCreation()) {
            callback.answer(answer(request, Collections.emptySet(), Map.of()));
        } else {
            creation.create(missing, new MappedCallback<>(callback, errors -> answer(request, missing, errors)));
        }
    }

    private static void checkIds(ApiRequest<MetadataRequest> request) {
        List<MetadataRequestTopic> topics = request.body().data().topics();
        if (topics != null && (request.version() == 10 || request.version() == 11)) {
            for (MetadataRequestTopic topic : topics) {
                if (topic.name() == null || !topic.topicId().equals(Uuid.ZERO_UUID)) {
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
    private static Set<MetadataRequestTopic> wanted(MetadataRequest request) {
        Set<MetadataRequestTopic> wanted = new LinkedHashSet<>(request.data().topics());
        if (wanted.stream().anyMatch(topic -> !topic.topicId().equals(Uuid.ZERO_UUID))) {
            wanted.removeIf(topic -> topic.topicId().equals(Uuid.ZERO_UUID));
        }
        return wanted;
    }

    private Set<String> missing(MetadataRequest request) {
        Set<String> missing = new LinkedHashSet<>();
        if (!request.isAllTopics()) {
            ClusterImage image = context.image();
            for (MetadataRequestTopic topic : wanted(request)) {
                if (!isById(topic) && image.topic(topic.name()) == null) {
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

    /**
     * @param missing the topics created by this request. As in Kafka, the response reports them as unknown, and the
     *     client finds them with its next request.
     */
    private MetadataResponseData answer(
            ApiRequest<MetadataRequest> request, Set<String> missing, Map<String, ApiException> errors) {
        ClusterImage image = context.image();
        String listener = request.peer().listener();
        boolean withOperations = request.body().data().includeTopicAuthorizedOperations();
        MetadataResponseData response =
                new MetadataResponseData().setClusterId(image.clusterId()).setControllerId(context.nodeId());
        if (request.body().data().includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(Rights.ALL.operations(ResourceType.CLUSTER, ""));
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
        if (request.body().isAllTopics()) {
            for (TopicImage topic : image.topics()) {
                response.topics().add(describe(topic, image, listener, withOperations));
            }
        } else {
            for (MetadataRequestTopic wanted : wanted(request.body())) {
                TopicImage topic = isById(wanted) ? image.topic(wanted.topicId()) : image.topic(wanted.name());
                response.topics()
                        .add(
                                topic == null || missing.contains(wanted.name())
                                        ? unknown(wanted, errors)
                                        : describe(topic, image, listener, withOperations));
            }
        }
        return response;
    }

    private static MetadataResponseTopic unknown(MetadataRequestTopic wanted, Map<String, ApiException> errors) {
        MetadataResponseTopic topic = new MetadataResponseTopic().setTopicId(wanted.topicId());
        if (isById(wanted)) {
            return topic.setName(null).setErrorCode(Errors.UNKNOWN_TOPIC_ID.code());
        }
        topic.setName(wanted.name());
        ApiException error = errors.get(wanted.name());
        if (error != null) {
            return topic.setErrorCode(Errors.forException(error).code());
        }
        try {
            Topic.validate(wanted.name());
        } catch (InvalidTopicException e) {
            return topic.setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code());
        }
        return topic.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private MetadataResponseTopic describe(
            TopicImage topic, ClusterImage image, String listener, boolean withOperations) {
        MetadataResponseTopic answer = new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(topic.isInternal());
        if (withOperations) {
            answer.setTopicAuthorizedOperations(Rights.ALL.operations(ResourceType.TOPIC, ""));
        }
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
