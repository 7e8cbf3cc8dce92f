package dev.millrace.broker.coordinator.group.offset;

import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Answers {@link FetchOffsets}. */
record FetchOffsetsRules(Groups groups) {

    Decision<GroupEvent> decide(FetchOffsets command) {
        OffsetFetchRequestGroup request = command.request();
        OffsetFetchResponseGroup answer = new OffsetFetchResponseGroup().setGroupId(request.groupId());
        Group group = groups.get(request.groupId());
        Errors error = group == null ? Errors.NONE : group.checkFetch(request.memberId(), request.memberEpoch());
        if (error != Errors.NONE) {
            return Decision.answer(command.callback(), answer.setErrorCode(error.code()));
        }
        return Decision.answer(
                command.callback(),
                answer.setTopics(
                        request.topics() == null
                                ? all(request.groupId(), command.requireStable())
                                : named(request, command.requireStable())));
    }

    private List<OffsetFetchResponseTopics> named(OffsetFetchRequestGroup request, boolean requireStable) {
        List<OffsetFetchResponseTopics> topics = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : request.topics()) {
            OffsetFetchResponseTopics answer =
                    new OffsetFetchResponseTopics().setName(topic.name()).setTopicId(topic.topicId());
            for (int index : topic.partitionIndexes()) {
                TopicPartition partition = new TopicPartition(topic.name(), index);
                CommittedOffset offset = groups.offsets().get(request.groupId(), partition);
                boolean known = offset != null && offset.isOf(topic.topicId());
                answer.partitions().add(answer(request.groupId(), partition, known ? offset : null, requireStable));
            }
            topics.add(answer);
        }
        return topics;
    }

    private List<OffsetFetchResponseTopics> all(String groupId, boolean requireStable) {
        Map<String, OffsetFetchResponseTopics> topics = new LinkedHashMap<>();
        groups.offsets()
                .forEach(
                        groupId,
                        (partition, offset) -> topics.computeIfAbsent(
                                        partition.topic(),
                                        name -> new OffsetFetchResponseTopics()
                                                .setName(name)
                                                .setTopicId(Uuid.ZERO_UUID))
                                .partitions()
                                .add(answer(groupId, partition, offset, requireStable)));
        return List.copyOf(topics.values());
    }

    private OffsetFetchResponsePartitions answer(
            String groupId, TopicPartition partition, @Nullable CommittedOffset offset, boolean requireStable) {
        OffsetFetchResponsePartitions answer =
                new OffsetFetchResponsePartitions().setPartitionIndex(partition.partition());
        if (requireStable && groups.offsets().isPending(groupId, partition)) {
            return answer.setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code())
                    .setCommittedOffset(-1)
                    .setMetadata("");
        }
        if (offset == null) {
            return answer.setCommittedOffset(-1).setMetadata("");
        }
        return answer.setCommittedOffset(offset.offset())
                .setCommittedLeaderEpoch(offset.leaderEpoch())
                .setMetadata(offset.metadata());
    }
}
