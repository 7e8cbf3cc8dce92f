package dev.millrace.broker.coordinator.group.offset;

import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;

/** Decides {@link CommitOffsets}. The group decides whether the client may commit. */
record CommitOffsetsRules(Groups groups, GroupConfig config) {

    Decision<GroupEvent> decide(CommitOffsets command, long nowMs) {
        OffsetCommitRequestData request = command.request();
        Errors error = check(command);
        if (error != Errors.NONE) {
            return Decision.answer(command.callback(), OffsetCommitRequest.getErrorResponse(request, error));
        }
        Decision.Builder<GroupEvent> decision = Decision.builder();
        Group group = groups.get(request.groupId());
        if (group != null) {
            group.onOffsetCommit(request.memberId(), nowMs).forEach(decision::timer);
        }
        OffsetCommitResponseData answer = new OffsetCommitResponseData();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitResponseTopic topicAnswer =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                boolean fits = config.hasRoomFor(partition.committedMetadata());
                if (fits) {
                    decision.event(committed(request, topic, partition, nowMs));
                }
                topicAnswer
                        .partitions()
                        .add(new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode((fits ? Errors.NONE : Errors.OFFSET_METADATA_TOO_LARGE).code()));
            }
            answer.topics().add(topicAnswer);
        }
        return decision.answer(command.callback(), answer).build();
    }

    private Errors check(CommitOffsets command) {
        Group group = groups.get(command.request().groupId());
        if (group != null) {
            return group.checkCommit(command.committer(), command.version());
        }
        if (command.committer().memberEpoch() < 0) {
            return Errors.NONE;
        }
        // Clients know GROUP_ID_NOT_FOUND since the version that added the consumer protocol (KIP-848).
        return command.version() >= 9 ? Errors.GROUP_ID_NOT_FOUND : Errors.ILLEGAL_GENERATION;
    }

    private static OffsetCommitted committed(
            OffsetCommitRequestData request,
            OffsetCommitRequestTopic topic,
            OffsetCommitRequestPartition partition,
            long nowMs) {
        String metadata = partition.committedMetadata() == null ? "" : partition.committedMetadata();
        boolean keepsDefault = request.retentionTimeMs() == OffsetCommitRequest.DEFAULT_RETENTION_TIME;
        CommittedOffset offset = new CommittedOffset(
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                metadata,
                nowMs,
                keepsDefault ? CommittedOffset.NEVER_EXPIRES : nowMs + request.retentionTimeMs(),
                topic.topicId());
        return new OffsetCommitted(
                request.groupId(), new TopicPartition(topic.name(), partition.partitionIndex()), offset, null);
    }
}
