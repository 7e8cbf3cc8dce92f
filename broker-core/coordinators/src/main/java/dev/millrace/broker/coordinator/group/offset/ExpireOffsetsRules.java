package dev.millrace.broker.coordinator.group.offset;

import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Decides {@link ExpireOffsets}: removes offsets that were not in use for {@code offsets.retention.minutes}, and groups
 * that have neither offsets nor members (KIP-211).
 */
record ExpireOffsetsRules(Groups groups, GroupConfig config) {

    Decision<GroupEvent> decide(ExpireOffsets timer, long nowMs) {
        Decision.Builder<GroupEvent> decision = Decision.builder();
        for (Group group : groups.all()) {
            expire(group, nowMs, decision);
        }
        return decision.schedule(timer, nowMs + config.offsetsRetentionCheckIntervalMs())
                .build();
    }

    private void expire(Group group, long nowMs, Decision.Builder<GroupEvent> decision) {
        int[] kept = {0};
        Predicate<String> subscription = group.subscription();
        groups.offsets().forEach(group.id(), (partition, offset) -> {
            if (isExpired(group, subscription.test(partition.topic()), offset, nowMs)
                    && !groups.offsets().isPending(group.id(), partition)) {
                decision.event(new OffsetRemoved(group.id(), partition));
            } else {
                kept[0]++;
            }
        });
        if (kept[0] == 0 && group.isUnused() && !groups.offsets().hasOpenTransaction(group.id())) {
            group.deletion().forEach(decision::event);
        }
    }

    private boolean isExpired(Group group, boolean isSubscribed, CommittedOffset offset, long nowMs) {
        OptionalLong unusedSinceMs = group.unusedSinceMs(isSubscribed, offset);
        if (unusedSinceMs.isEmpty()) {
            return false;
        }
        if (offset.expiresAtMs() != CommittedOffset.NEVER_EXPIRES) {
            return nowMs >= offset.expiresAtMs();
        }
        return nowMs - unusedSinceMs.getAsLong() >= config.offsetsRetentionMs();
    }
}
