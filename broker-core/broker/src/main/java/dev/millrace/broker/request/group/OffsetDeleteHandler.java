package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.offset.DeleteOffsets;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Repeats;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetDeleteRequest;
import org.apache.kafka.common.requests.OffsetDeleteResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Handles OffsetDelete (key 47). Offsets of unknown partitions are refused; the others are deleted. */
record OffsetDeleteHandler(GroupContext groups)
        implements CheckingHandler<OffsetDeleteRequest, OffsetDeleteResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_DELETE;
    }

    @Override
    public void handle(
            ApiRequest<OffsetDeleteRequest> request,
            Rights rights,
            ResponseCallback<OffsetDeleteResponseData> callback) {
        rights.require(
                AclOperation.DELETE, ResourceType.GROUP, request.body().data().groupId());
        // The response merges the entries of a topic into one table, where equal numbers take cubic time.
        Repeats.requireFew(
                request.body().data().topics().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(partition -> partition.partitionIndex() + " " + topic.name())),
                "partitions");
        OffsetDeleteResponse.Builder response = new OffsetDeleteResponse.Builder();
        OffsetDeleteRequestTopicCollection topics = new OffsetDeleteRequestTopicCollection();
        for (OffsetDeleteRequestTopic topic : request.body().data().topics()) {
            if (!rights.allows(AclOperation.READ, ResourceType.TOPIC, topic.name())) {
                response.addPartitions(
                        topic.name(),
                        topic.partitions(),
                        OffsetDeleteRequestPartition::partitionIndex,
                        Errors.TOPIC_AUTHORIZATION_FAILED);
                continue;
            }
            OffsetDeleteRequestTopic known = known(topic, response);
            if (!known.partitions().isEmpty()) {
                topics.add(known);
            }
        }
        OffsetDeleteRequestData known = new OffsetDeleteRequestData()
                .setGroupId(request.body().data().groupId())
                .setTopics(topics);
        ResponseCallback<OffsetDeleteResponseData> merged = new MappedCallback<>(
                callback, answer -> response.merge(answer).build().data());
        groups.host().submit(known.groupId(), merged, open -> new DeleteOffsets(known, open));
    }

    private OffsetDeleteRequestTopic known(OffsetDeleteRequestTopic topic, OffsetDeleteResponse.Builder response) {
        TopicImage image = groups.topic(topic.name(), Uuid.ZERO_UUID);
        OffsetDeleteRequestTopic known = new OffsetDeleteRequestTopic().setName(topic.name());
        for (OffsetDeleteRequestPartition partition : topic.partitions()) {
            if (image == null || image.partition(partition.partitionIndex()) == null) {
                response.addPartition(topic.name(), partition.partitionIndex(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else {
                known.partitions().add(partition);
            }
        }
        return known;
    }
}
