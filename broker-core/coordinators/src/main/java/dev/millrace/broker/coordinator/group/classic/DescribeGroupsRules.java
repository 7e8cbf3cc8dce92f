package dev.millrace.broker.coordinator.group.classic;

import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;

/** Answers {@link DescribeGroups}. */
record DescribeGroupsRules(Groups groups) {

    Decision<GroupEvent> decide(DescribeGroups command) {
        return Decision.answer(
                command.callback(),
                command.groupIds().stream()
                        .map(groupId -> describe(groupId, command.version()))
                        .toList());
    }

    private DescribedGroup describe(String groupId, short version) {
        ClassicGroup group = groups.get(groupId, ClassicGroup.class);
        if (group == null) {
            return missing(groupId, version);
        }
        DescribedGroup answer = new DescribedGroup()
                .setGroupId(groupId)
                .setGroupState(group.state())
                .setProtocolType(group.protocolType() == null ? "" : group.protocolType());
        String protocol = group.protocol();
        boolean agreed = group.isStable() && protocol != null;
        if (agreed) {
            answer.setProtocolData(protocol);
        }
        for (Member member : group.members()) {
            DescribedGroupMember described = member.described();
            if (agreed) {
                described.setMemberMetadata(member.metadata(protocol).value());
            }
            answer.members().add(described);
        }
        return answer;
    }

    /** Clients before version 6 expect a missing group to be in state Dead, without an error (KIP-1043). */
    private DescribedGroup missing(String groupId, short version) {
        DescribedGroup answer = new DescribedGroup().setGroupId(groupId).setGroupState("Dead");
        return version < 6
                ? answer
                : answer.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                        .setErrorMessage(
                                groups.get(groupId) == null
                                        ? "Group " + groupId + " not found."
                                        : "Group " + groupId + " is not a classic group.");
    }
}
