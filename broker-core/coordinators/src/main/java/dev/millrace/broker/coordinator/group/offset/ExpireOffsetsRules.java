package dev.millrace.broker.coordinator.group.offset;

import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupConfig;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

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
        groups.offsets().forEach(group.id(), (partition, offset) -> {
            if (isExpired(group, partition, offset, nowMs) && !groups.offsets().isPending(group.id(), partition)) {
                decision.event(new OffsetRemoved(group.id(), partition));
            } else {
                kept[0]++;
            }
        });
        if (kept[0] == 0 && group.isUnused() && !groups.offsets().hasOpenTransaction(group.id())) {
            group.deletion().forEach(decision::event);
        }
    }

    private boolean isExpired(Group group, TopicPartition partition, CommittedOffset offset, long nowMs) {
        OptionalLong unusedSinceMs = group.unusedSinceMs(partition.topic(), offset);
        if (unusedSinceMs.isEmpty()) {
            return false;
        }
        if (offset.expiresAtMs() != CommittedOffset.NEVER_EXPIRES) {
            return nowMs >= offset.expiresAtMs();
        }
        return nowMs - unusedSinceMs.getAsLong() >= config.offsetsRetentionMs();
    }
}
