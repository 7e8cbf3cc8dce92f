package dev.millrace.broker.coordinator.group.classic;

import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;

/** Decides the timers of classic groups. A timer that is out of date decides nothing. */
record ClassicGroupTimerRules(Groups groups, GroupConfig config) {

    Decision<GroupEvent> decide(ExpireJoin timer, long nowMs) {
        ClassicGroupDecision draft = draft(timer.groupId(), nowMs);
        draft.expireJoin();
        return draft.decision();
    }

    Decision<GroupEvent> decide(ExpireSync timer, long nowMs) {
        ClassicGroupDecision draft = draft(timer.groupId(), nowMs);
        ClassicGroup group = draft.group();
        if (group.generation() == timer.generation() && !group.unsynced().isEmpty()) {
            draft.expireSync();
        }
        return draft.decision();
    }

    Decision<GroupEvent> decide(ExpireSession timer, long nowMs) {
        ClassicGroupDecision draft = draft(timer.groupId(), nowMs);
        String memberId = timer.memberId();
        Member member = draft.group().member(memberId);
        if (draft.group().isReserved(memberId)) {
            draft.remove(memberId);
            draft.maybeCompleteJoin();
        } else if (member != null && !member.isExemptFromHeartbeat()) {
            draft.remove(memberId);
            draft.rebalance("session of member " + memberId + " expired");
        }
        return draft.decision();
    }

    Decision<GroupEvent> decide(EnforceMaxSize timer, long nowMs) {
        ClassicGroupDecision draft = draft(timer.groupId(), nowMs);
        if (draft.group().isStable() && draft.group().size() > config.maxSize()) {
            draft.startRebalance("the group is larger than " + config.maxSize());
        }
        return draft.decision();
    }

    private ClassicGroupDecision draft(String groupId, long nowMs) {
        return new ClassicGroupDecision(ClassicGroup.orNew(groups, groupId), config, nowMs);
    }
}
