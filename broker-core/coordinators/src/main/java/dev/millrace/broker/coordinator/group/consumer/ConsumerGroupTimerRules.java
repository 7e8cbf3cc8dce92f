package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Decides the timers of consumer groups. Each removes a member that was too slow; a timer that is out of date does
 * nothing.
 */
record ConsumerGroupTimerRules(Groups groups, GroupConfig config) {

    Decision<GroupEvent> decide(ExpireConsumerSession timer, long nowMs) {
        return remove(timer.groupId(), timer.memberId(), nowMs, (group, member) -> true, "the session expired");
    }

    Decision<GroupEvent> decide(ExpireRevocation timer, long nowMs) {
        return remove(
                timer.groupId(),
                timer.memberId(),
                nowMs,
                (group, member) -> group.current(member.id()).state() == CurrentAssignment.State.UNREVOKED_PARTITIONS,
                "the member did not revoke its partitions in time");
    }

    Decision<GroupEvent> decide(ExpireRejoin timer, long nowMs) {
        return remove(
                timer.groupId(),
                timer.memberId(),
                nowMs,
                (group, member) -> group.isRejoinPending(member.id()),
                "the member did not rejoin in time");
    }

    Decision<GroupEvent> decide(ExpireClassicSync timer, long nowMs) {
        return remove(
                timer.groupId(),
                timer.memberId(),
                nowMs,
                (group, member) -> member.isClassic(),
                "the member did not sync in time");
    }

    private Decision<GroupEvent> remove(
            String groupId,
            String memberId,
            long nowMs,
            BiPredicate<ConsumerGroup, ConsumerMember> isDue,
            String reason) {
        ConsumerGroup group = groups.get(groupId, ConsumerGroup.class);
        ConsumerMember member = group == null ? null : group.member(memberId);
        if (group == null || member == null || !isDue.test(group, member)) {
            return Decision.none();
        }
        ConsumerGroupDecision draft = new ConsumerGroupDecision(group, groups.topics(), config, nowMs);
        draft.remove(List.of(member), reason);
        return draft.decision();
    }
}
