package dev.millrace.broker.request.group;

import dev.millrace.broker.coordinator.group.offset.CommitTransactionalOffsets;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.apache.kafka.common.resource.ResourceType;

/** Handles TxnOffsetCommit (key 28). Offsets of unknown partitions are refused; the others are committed. */
record TxnOffsetCommitHandler(GroupContext groups, TxnOffsetCommitVerifier offsetCommitVerifier)
        implements CheckingHandler<TxnOffsetCommitRequest, TxnOffsetCommitResponseData> {

    /** Older producers may crash on COORDINATOR_LOAD_IN_PROGRESS (KAFKA-7296). */
    private static final short KNOWS_LOADING = 2;

    @Override
    public ApiKeys key() {
        return ApiKeys.TXN_OFFSET_COMMIT;
    }

    @Override
    public void handle(
            ApiRequest<TxnOffsetCommitRequest> request,
            Rights rights,
            ResponseCallback<TxnOffsetCommitResponseData> callback) {
        rights.require(
                AclOperation.WRITE,
                ResourceType.TRANSACTIONAL_ID,
                request.body().data().transactionalId());
        rights.require(
                AclOperation.READ, ResourceType.GROUP, request.body().data().groupId());
        TxnOffsetCommitResponse.Builder response = new TxnOffsetCommitResponse.Builder();
        TxnOffsetCommitRequestData known = request.body().data().duplicate();
        Map<String, Uuid> topicIds = new HashMap<>();
        known.setTopics(known(known.topics(), rights, topicIds, response));
        if (known.topics().isEmpty()) {
            callback.answer(response.build().data());
            return;
        }
        ResponseCallback<TxnOffsetCommitResponseData> merged = ResponseCallback.of(
                answer -> callback.answer(response.merge(answer).build().data()),
                error -> callback.fail(knownTo(request.version(), error)));
        if (known.groupId().isEmpty()) {
            merged.answer(TxnOffsetCommitRequest.getErrorResponse(known, Errors.INVALID_GROUP_ID));
            return;
        }
        offsetCommitVerifier.verify(
                known,
                request.version(),
                () -> groups.host()
                        .submit(known.groupId(), merged, open -> new CommitTransactionalOffsets(known, topicIds, open)),
                merged::fail);
    }

    private List<TxnOffsetCommitRequestTopic> known(
            List<TxnOffsetCommitRequestTopic> topics,
            Rights rights,
            Map<String, Uuid> topicIds,
            TxnOffsetCommitResponse.Builder response) {
        List<TxnOffsetCommitRequestTopic> known = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : topics) {
            if (!rights.allows(AclOperation.READ, ResourceType.TOPIC, topic.name())) {
                response.addPartitions(
                        topic.name(),
                        topic.partitions(),
                        TxnOffsetCommitRequestPartition::partitionIndex,
                        Errors.TOPIC_AUTHORIZATION_FAILED);
                continue;
            }
            TopicImage image = groups.topic(topic.name(), Uuid.ZERO_UUID);
            TxnOffsetCommitRequestTopic knownTopic = new TxnOffsetCommitRequestTopic().setName(topic.name());
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                if (image == null || image.partition(partition.partitionIndex()) == null) {
                    response.addPartition(topic.name(), partition.partitionIndex(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
                } else {
                    knownTopic.partitions().add(partition);
                }
            }
            if (image != null && !knownTopic.partitions().isEmpty()) {
                topicIds.put(image.name(), image.id());
                known.add(knownTopic);
            }
        }
        return known;
    }

    private static ApiException knownTo(short version, ApiException error) {
        return error instanceof CoordinatorLoadInProgressException && version < KNOWS_LOADING
                ? new CoordinatorNotAvailableException(error.getMessage())
                : error;
    }
}
