package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.offset.CommitOffsets;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.MappedCallback;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Handles OffsetCommit (key 8). Offsets of unknown partitions are refused; the others are committed. */
record OffsetCommitHandler(GroupContext groups)
        implements CheckingHandler<OffsetCommitRequest, OffsetCommitResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_COMMIT;
    }

    @Override
    public void handle(
            ApiRequest<OffsetCommitRequest> request,
            Rights rights,
            ResponseCallback<OffsetCommitResponseData> callback) {
        rights.require(
                AclOperation.READ, ResourceType.GROUP, request.body().data().groupId());
        OffsetCommitResponse.Builder response =
                OffsetCommitResponse.newBuilder(OffsetCommitResponse.useTopicIds(request.version()));
        OffsetCommitRequestData known = request.body().data().duplicate().setTopics(known(request, rights, response));
        if (known.topics().isEmpty()) {
            callback.answer(response.build().data());
            return;
        }
        ResponseCallback<OffsetCommitResponseData> merged = new MappedCallback<>(
                callback, answer -> response.merge(answer).build().data());
        groups.host().submit(known.groupId(), merged, open -> new CommitOffsets(known, request.version(), open));
    }

    private List<OffsetCommitRequestTopic> known(
            ApiRequest<OffsetCommitRequest> request, Rights rights, OffsetCommitResponse.Builder response) {
        List<OffsetCommitRequestTopic> known = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.body().data().topics()) {
            TopicImage image = groups.topic(topic.name(), topic.topicId());
            Errors error;
            if (image == null && OffsetCommitResponse.useTopicIds(request.version())) {
                error = Errors.UNKNOWN_TOPIC_ID;
            } else if (!rights.allows(
                    AclOperation.READ, ResourceType.TOPIC, image == null ? topic.name() : image.name())) {
                error = Errors.TOPIC_AUTHORIZATION_FAILED;
            } else {
                error = image == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE;
            }
            if (image == null || error != Errors.NONE) {
                response.addPartitions(
                        topic.topicId(),
                        topic.name(),
                        topic.partitions(),
                        OffsetCommitRequestPartition::partitionIndex,
                        error);
            } else {
                OffsetCommitRequestTopic knownTopic = known(topic, image, response);
                if (!knownTopic.partitions().isEmpty()) {
                    known.add(knownTopic);
                }
            }
        }
        return known;
    }

    private static OffsetCommitRequestTopic known(
            OffsetCommitRequestTopic topic, TopicImage image, OffsetCommitResponse.Builder response) {
        OffsetCommitRequestTopic known =
                new OffsetCommitRequestTopic().setName(image.name()).setTopicId(image.id());
        for (OffsetCommitRequestPartition partition : topic.partitions()) {
            if (image.partition(partition.partitionIndex()) == null) {
                response.addPartition(
                        image.id(), image.name(), partition.partitionIndex(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else {
                known.partitions().add(partition);
            }
        }
        return known;
    }
}
