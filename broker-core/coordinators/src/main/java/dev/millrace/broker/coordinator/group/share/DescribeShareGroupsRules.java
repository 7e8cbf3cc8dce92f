package dev.millrace.broker.coordinator.group.share;

import dev.millrace.broker.coordinator.group.ClusterTopics;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.assignor.PartitionId;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** Answers {@link ShareGroupCommand.Describe}. */
record DescribeShareGroupsRules(Groups groups) {

    Decision<GroupEvent> decide(ShareGroupCommand.Describe command) {
        return Decision.answer(command.callback(), describe(command.groupId()));
    }

    private DescribedGroup describe(String groupId) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);

        if (!(groups.get(groupId) instanceof ShareGroup group)) {
            return described
                    .setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                    .setErrorMessage(ShareGroupDecision.notFound(groupId, groups.get(groupId))
                            .getMessage());
        }
        group.members()
                .forEach((id, member) -> described
                        .members()
                        .add(describe(member, group.assignment(id)).setMemberId(id)));
        return described
                .setGroupState(group.state())
                .setGroupEpoch(group.epoch().number())
                .setAssignmentEpoch(group.targetEpoch().number())
                .setAssignorName(ShareAssignor.NAME);
    }

    private Member describe(ShareMember member, ShareMember.Assignment assignment) {
        List<TopicPartitions> assigned = new ArrayList<>();
        PartitionId.byTopic(assignment.partitions()).forEach((topicId, partitions) -> {
            ClusterTopics.Topic topic = groups.topics().withId(topicId);
            if (topic != null) {
                assigned.add(new TopicPartitions()
                        .setTopicId(topicId)
                        .setTopicName(topic.name())
                        .setPartitions(
                                partitions.stream().map(PartitionId::partition).toList()));
            }
        });
        return new Member()
                .setRackId(member.rackId())
                .setMemberEpoch(assignment.epoch())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setSubscribedTopicNames(List.copyOf(member.topics()))
                .setAssignment(new Assignment().setTopicPartitions(assigned));
    }
}
