package dev.millrace.broker.coordinator.group.offset;

import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.ShardRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;

/**
 * Decides {@link CommitTransactionalOffsets}. The member's generation fences producers that act for former members
 * (KIP-447). The partition checks that the transaction is open, when the records are appended.
 */
record CommitTransactionalOffsetsRules(Groups groups, GroupConfig config) {

    Decision<GroupEvent> decide(CommitTransactionalOffsets command, long nowMs) {
        TxnOffsetCommitRequestData request = command.request();
        Errors error = check(command);
        if (error != Errors.NONE) {
            return Decision.answer(command.callback(), TxnOffsetCommitRequest.getErrorResponse(request, error));
        }
        Decision.Builder<GroupEvent> decision = Decision.builder();
        TxnOffsetCommitResponseData answer = new TxnOffsetCommitResponseData();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            TxnOffsetCommitResponseTopic topicAnswer = new TxnOffsetCommitResponseTopic().setName(topic.name());
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                boolean fits = config.hasRoomFor(partition.committedMetadata());
                if (fits) {
                    decision.event(committed(command, topic.name(), partition, nowMs));
                }
                topicAnswer
                        .partitions()
                        .add(new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode((fits ? Errors.NONE : Errors.OFFSET_METADATA_TOO_LARGE).code()));
            }
            answer.topics().add(topicAnswer);
        }
        return decision.answer(command.callback(), answer).build();
    }

    private Errors check(CommitTransactionalOffsets command) {
        TxnOffsetCommitRequestData request = command.request();
        if (request.groupId().isEmpty()) {
            return Errors.INVALID_GROUP_ID;
        }
        Group group = groups.get(request.groupId());
        if (group == null) {
            return request.generationId() < 0 ? Errors.NONE : Errors.ILLEGAL_GENERATION;
        }
        return group.checkTransactionalCommit(command.committer());
    }

    private static OffsetCommitted committed(
            CommitTransactionalOffsets command, String topic, TxnOffsetCommitRequestPartition partition, long nowMs) {
        TxnOffsetCommitRequestData request = command.request();
        String metadata = partition.committedMetadata() == null ? "" : partition.committedMetadata();
        CommittedOffset offset = new CommittedOffset(
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                metadata,
                nowMs,
                CommittedOffset.NEVER_EXPIRES,
                command.topicId(topic));
        return new OffsetCommitted(
                request.groupId(),
                new TopicPartition(topic, partition.partitionIndex()),
                offset,
                new ShardRecord.Producer(request.producerId(), request.producerEpoch()));
    }
}
