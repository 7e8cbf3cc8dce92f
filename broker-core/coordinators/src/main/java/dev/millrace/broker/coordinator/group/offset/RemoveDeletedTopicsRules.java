package dev.millrace.broker.coordinator.group.offset;

import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.statemachine.Decision;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Decides {@link RemoveDeletedTopics}. The offsets of a new topic with the same name stay. */
record RemoveDeletedTopicsRules(Groups groups) {

    Decision<GroupEvent> decide(RemoveDeletedTopics command) {
        Map<String, Set<TopicPartition>> removed = new HashMap<>();
        Decision.Builder<GroupEvent> decision = Decision.builder();
        for (RemoveDeletedTopics.DeletedTopic topic : command.topics()) {
            groups.offsets().forEachOfTopic(topic.name(), (groupId, partition, offset) -> {
                if (offset.isOf(topic.id())
                        && removed.computeIfAbsent(groupId, id -> new HashSet<>())
                                .add(partition)) {
                    decision.event(new OffsetRemoved(groupId, partition));
                }
            });
        }
        return decision.build();
    }
}
