package dev.millrace.broker.coordinator.group.classic;

import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.Errors;

/** Decides {@link LeaveGroup}: removes the members and starts a rebalance. */
record LeaveGroupRules(Groups groups, GroupConfig config) {

    Decision<GroupEvent> decide(LeaveGroup command, long nowMs) {
        LeaveGroupRequestData request = command.request();
        if (request.groupId().isEmpty()) {
            return Decision.answer(
                    command.callback(), new LeaveGroupResponseData().setErrorCode(Errors.INVALID_GROUP_ID.code()));
        }
        ClassicMemberHost host = groups.get(request.groupId(), ClassicMemberHost.class);
        if (host != null) {
            return host.classicRules(groups.topics(), config, nowMs).leave(command);
        }
        ClassicGroupDecision draft =
                new ClassicGroupDecision(ClassicGroup.orNew(groups, request.groupId()), config, nowMs);
        List<MemberResponse> responses = new ArrayList<>();
        List<String> left = new ArrayList<>();
        for (MemberIdentity identity : request.members()) {
            boolean reserved = draft.group().isReserved(identity.memberId());
            Errors error = remove(draft, identity);
            responses.add(new MemberResponse()
                    .setMemberId(identity.memberId())
                    .setGroupInstanceId(identity.groupInstanceId())
                    .setErrorCode(error.code()));
            if (error == Errors.NONE && !reserved) {
                left.add(identity.memberId().isEmpty() ? identity.groupInstanceId() : identity.memberId());
            }
        }
        if (!left.isEmpty()) {
            draft.rebalance("members left: " + left);
        } else {
            // The other members may have been waiting only for the client of a reserved id.
            draft.maybeCompleteJoin();
        }
        draft.answer(command.callback(), new LeaveGroupResponseData().setMembers(responses));
        return draft.decision();
    }

    private static Errors remove(ClassicGroupDecision draft, MemberIdentity identity) {
        ClassicGroup group = draft.group();
        String memberId = identity.memberId();
        Errors error;
        if (memberId.isEmpty()) {
            String instanceId = identity.groupInstanceId();
            String current = instanceId == null ? null : group.memberIdOf(instanceId);
            error = current == null ? Errors.UNKNOWN_MEMBER_ID : Errors.NONE;
            memberId = current == null ? "" : current;
        } else if (group.isReserved(memberId)) {
            error = Errors.NONE;
        } else {
            error = MembershipCheck.check(group, memberId, identity.groupInstanceId());
        }
        if (error == Errors.NONE) {
            draft.remove(memberId);
        }
        return error;
    }
}
