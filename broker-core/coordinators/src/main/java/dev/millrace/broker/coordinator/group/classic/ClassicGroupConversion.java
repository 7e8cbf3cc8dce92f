package dev.millrace.broker.coordinator.group.classic;

import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.subscription.ConsumerSubscription;
import dev.millrace.broker.statemachine.Decision;
import java.util.List;

/**
 * Converts a group of another kind to a classic group, once all its members use the classic protocol.
 *
 * @param generation that the members are in
 * @param protocol that all members support
 * @param members in the order in which they joined; at least one
 */
public record ClassicGroupConversion(String groupId, int generation, String protocol, List<Member> members) {

    /**
     * @param rebalances false if each member already has its assignment
     * @param decision that deletes the other group
     */
    public void decide(GroupConfig config, boolean rebalances, long nowMs, Decision.Builder<GroupEvent> decision) {
        ClassicGroupDecision draft = new ClassicGroupDecision(new ClassicGroup(groupId), config, nowMs, decision);
        draft.record(new GroupStored(
                groupId,
                ConsumerSubscription.PROTOCOL_TYPE,
                generation,
                protocol,
                members.get(0).id(),
                nowMs,
                members.stream().map(this::stored).toList()));
        draft.group().members().forEach(draft::extendSession);
        if (rebalances) {
            draft.startRebalance("all members use the classic protocol");
        }
    }

    private GroupStored.StoredMember stored(Member member) {
        return new GroupStored.StoredMember(
                member.identity(), member.timeouts(), member.metadata(protocol), member.assignment());
    }
}
