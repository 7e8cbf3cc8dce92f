package dev.millrace.broker.request.record;

import dev.millrace.broker.partition.Partition;
import dev.millrace.broker.request.ApiRequest;
import dev.millrace.broker.request.BrokerContext;
import dev.millrace.broker.request.CheckingHandler;
import dev.millrace.broker.request.Rights;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles OffsetForLeaderEpoch (key 23): returns the end offset of a leader epoch, with which clients detect log
 * truncation.
 */
record OffsetForLeaderEpochHandler(BrokerContext context)
        implements CheckingHandler<OffsetsForLeaderEpochRequest, OffsetForLeaderEpochResponseData> {

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_FOR_LEADER_EPOCH;
    }

    @Override
    public void handle(
            ApiRequest<OffsetsForLeaderEpochRequest> request,
            Rights rights,
            ResponseCallback<OffsetForLeaderEpochResponseData> callback) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        boolean broker = rights.allowsOnClusterQuietly(AclOperation.CLUSTER_ACTION);
        for (OffsetForLeaderTopic topic : request.body().data().topics()) {
            boolean allowed = broker || rights.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topic());
            OffsetForLeaderTopicResult answer = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            for (OffsetForLeaderPartition wanted : topic.partitions()) {
                answer.partitions().add(allowed ? find(topic.topic(), wanted) : refused(wanted));
            }
            response.topics().add(answer);
        }
        callback.answer(response);
    }

    private static EpochEndOffset refused(OffsetForLeaderPartition wanted) {
        return new EpochEndOffset()
                .setPartition(wanted.partition())
                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    private EpochEndOffset find(String topic, OffsetForLeaderPartition wanted) {
        EpochEndOffset answer = new EpochEndOffset().setPartition(wanted.partition());
        try {
            Partition partition = context.partition(context.topic(topic), wanted.partition());
            partition
                    .reads()
                    .endOffsetForEpoch(wanted.leaderEpoch(), wanted.currentLeaderEpoch())
                    .ifPresent(
                            found -> answer.setLeaderEpoch(found.leaderEpoch()).setEndOffset(found.endOffset()));
            return answer;
        } catch (ApiException e) {
            return answer.setErrorCode(Errors.forException(e).code());
        }
    }
}
