package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** Answers {@link DescribeConsumerGroups}. */
record DescribeConsumerGroupsRules(Groups groups, GroupConfig config) {

    /** Kafka's {@code MemberType}, in answers from version 1 on (KIP-1099). */
    private static final byte CLASSIC_MEMBER = 0;

    private static final byte CONSUMER_MEMBER = 1;

    Decision<GroupEvent> decide(DescribeConsumerGroups command) {
        return Decision.answer(
                command.callback(),
                command.groupIds().stream().map(this::describe).toList());
    }

    private DescribedGroup describe(String groupId) {
        ConsumerGroup group = groups.get(groupId, ConsumerGroup.class);
        DescribedGroup answer = new DescribedGroup().setGroupId(groupId);
        if (groupId.isEmpty()) {
            return answer.setErrorCode(Errors.INVALID_GROUP_ID.code());
        }
        if (group == null) {
            return answer.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                    .setErrorMessage(
                            groups.get(groupId) == null
                                    ? "Group " + groupId + " not found."
                                    : "Group " + groupId + " is not a consumer group.");
        }
        for (ConsumerMember member : group.members()) {
            answer.members().add(describe(group, member, groups.topics()));
        }
        return answer.setGroupState(group.state())
                .setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.targetEpoch())
                .setAssignorName(
                        TargetAssignment.assignor(group, config.consumer()).name());
    }

    private static org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member describe(
            ConsumerGroup group, ConsumerMember member, ClusterTopics topics) {
        CurrentAssignment current = group.current(member.id());
        SortedSet<PartitionId> target = group.target(member.id());
        // The member may still own the partitions that it has to revoke.
        SortedSet<PartitionId> assigned = new TreeSet<>(current.assigned().keySet());
        assigned.addAll(current.pendingRevocation().keySet());
        return new org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member()
                .setMemberId(member.id())
                .setInstanceId(member.instanceId())
                .setRackId(member.rackId())
                .setMemberEpoch(current.memberEpoch())
                .setClientId(member.identity().clientId())
                .setClientHost(member.identity().clientHost())
                .setSubscribedTopicNames(List.copyOf(member.topics()))
                .setSubscribedTopicRegex(member.topicRegex())
                .setAssignment(assignment(assigned, topics))
                .setTargetAssignment(assignment(target == null ? List.of() : target, topics))
                .setMemberType(member.isClassic() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
    }

    /** Leaves out deleted topics, which have no name. */
    private static Assignment assignment(Collection<PartitionId> assigned, ClusterTopics topics) {
        Assignment assignment = new Assignment();
        PartitionId.byTopic(assigned).forEach((topicId, partitions) -> {
            ClusterTopics.Topic topic = topics.withId(topicId);
            if (topic != null) {
                assignment
                        .topicPartitions()
                        .add(new TopicPartitions()
                                .setTopicId(topicId)
                                .setTopicName(topic.name())
                                .setPartitions(new ArrayList<>(partitions.stream()
                                        .map(PartitionId::partition)
                                        .toList())));
            }
        });
        return assignment;
    }
}
