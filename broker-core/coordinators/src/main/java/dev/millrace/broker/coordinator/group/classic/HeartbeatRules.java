package dev.millrace.broker.coordinator.group.classic;

import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Decides {@link Heartbeat}: extends the member's session. */
record HeartbeatRules(Groups groups, GroupConfig config) {

    Decision<GroupEvent> decide(Heartbeat command, long nowMs) {
        HeartbeatRequestData request = command.request();
        ClassicMemberHost host = groups.get(request.groupId(), ClassicMemberHost.class);
        if (host != null) {
            return host.classicRules(groups.topics(), config, nowMs).heartbeat(command);
        }
        ClassicGroup group = ClassicGroup.orNew(groups, request.groupId());
        Errors error = request.groupId().isEmpty()
                ? Errors.INVALID_GROUP_ID
                : MembershipCheck.check(group, request.memberId(), request.groupInstanceId(), request.generationId());
        ClassicGroupDecision draft = new ClassicGroupDecision(group, config, nowMs);
        Member member = group.member(request.memberId());
        if (error == Errors.NONE && member != null) {
            draft.extendSession(member);
            error = group.isPreparing() ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
        }
        draft.answer(command.callback(), new HeartbeatResponseData().setErrorCode(error.code()));
        return draft.decision();
    }
}
