package dev.millrace.broker.request.topic;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles DescribeTopicPartitions (key 75, KIP-966): describes topics in alphabetical order, with a limited number of
 * partitions per response.
 */
record DescribeTopicPartitionsHandler(BrokerContext context)
        implements CheckingHandler<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponseData> {

    /** max.request.partition.size.limit */
    private static final int PARTITIONS_MAX = 2000;

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeTopicPartitionsRequest> request,
            Rights rights,
            ResponseCallback<DescribeTopicPartitionsResponseData> callback) {
        DescribeTopicPartitionsRequestData wanted = request.body().data();
        ClusterImage image = context.image();
        String from = wanted.cursor() == null ? "" : wanted.cursor().topicName();
        int fromPartition = wanted.cursor() == null ? 0 : wanted.cursor().partitionIndex();
        if (fromPartition < 0) {
            throw new InvalidRequestException("The cursor's partition " + fromPartition + " is negative.");
        }
        int room = Math.max(1, Math.min(wanted.responsePartitionLimit(), PARTITIONS_MAX));

        TreeSet<String> names = new TreeSet<>();
        if (wanted.topics().isEmpty()) {
            image.topics().forEach(topic -> names.add(topic.name()));
        } else {
            wanted.topics().forEach(topic -> names.add(topic.name()));
        }
        if (wanted.cursor() != null && !wanted.topics().isEmpty() && !names.contains(from)) {
            throw new InvalidRequestException("The cursor's topic " + from + " is not among the requested topics.");
        }
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        List<String> visible = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (String name : names.tailSet(from)) {
            if (!wanted.topics().isEmpty()) {
                (rights.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name) ? visible : refused).add(name);
            } else if (rights.allowsQuietly(AclOperation.DESCRIBE, ResourceType.TOPIC, name)) {
                visible.add(name);
            }
        }
        for (String name : visible) {
            TopicImage topic = image.topic(name);
            if (topic == null) {
                // In a request for all topics, the topic was deleted since the previous page. In a request for named
                // topics, it is an error.
                if (!wanted.topics().isEmpty()) {
                    response.topics().add(unknown(name));
                }
                continue;
            }
            int first = name.equals(from)
                    ? Math.max(0, Math.min(fromPartition, topic.partitions().size()))
                    : 0;
            int last = Math.min(topic.partitions().size(), first + room);
            if (room == 0) {
                response.setNextCursor(cursor(name, first));
                break;
            }
            response.topics().add(describe(topic, image, request.peer().listener(), first, last));
            room -= Math.max(0, last - first);
            if (last < topic.partitions().size()) {
                response.setNextCursor(cursor(name, last));
                break;
            }
        }
        response.topics()
                .forEach(topic ->
                        topic.setTopicAuthorizedOperations(rights.operations(ResourceType.TOPIC, topic.name())));
        for (String name : refused) {
            response.topics()
                    .add(new DescribeTopicPartitionsResponseTopic()
                            .setName(name)
                            .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
        }
        callback.answer(response);
    }

    private static DescribeTopicPartitionsResponseData.Cursor cursor(String topic, int partition) {
        return new DescribeTopicPartitionsResponseData.Cursor()
                .setTopicName(topic)
                .setPartitionIndex(partition);
    }

    private static DescribeTopicPartitionsResponseTopic unknown(String name) {
        DescribeTopicPartitionsResponseTopic topic = new DescribeTopicPartitionsResponseTopic().setName(name);
        Errors error = Topic.isValid(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION;
        return topic.setErrorCode(error.code());
    }

    private DescribeTopicPartitionsResponseTopic describe(
            TopicImage topic, ClusterImage image, String listener, int first, int last) {
        DescribeTopicPartitionsResponseTopic answer = new DescribeTopicPartitionsResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(topic.isInternal());
        for (PartitionImage known : topic.partitions().subList(Math.min(first, last), last)) {
            PartitionImage partition = context.visible(topic, known);
            // The last in-sync replicas can lead again without data loss (KIP-966).
            PartitionImage.Recovery recovery =
                    partition.isr().isEmpty() && !known.isr().isEmpty()
                            ? new PartitionImage.Recovery(known.isr(), known.isr(), false)
                            : known.recovery();
            answer.partitions()
                    .add(new DescribeTopicPartitionsResponsePartition()
                            .setErrorCode(MetadataHandler.leaderError(partition, image, listener)
                                    .code())
                            .setPartitionIndex(partition.partition())
                            .setLeaderId(partition.leader())
                            .setLeaderEpoch(partition.leaderEpoch())
                            .setReplicaNodes(partition.replicas())
                            .setIsrNodes(partition.isr())
                            .setEligibleLeaderReplicas(recovery.eligible())
                            .setLastKnownElr(recovery.lastKnownEligible())
                            .setOfflineReplicas(context.offlineReplicas(topic, known, image)));
        }
        return answer;
    }
}
