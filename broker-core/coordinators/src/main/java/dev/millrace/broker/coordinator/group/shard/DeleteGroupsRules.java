package dev.millrace.broker.coordinator.group.shard;

import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.offset.OffsetRemoved;
import dev.millrace.broker.statemachine.Decision;
import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.protocol.Errors;

/** Decides {@link DeleteGroups}. */
record DeleteGroupsRules(Groups groups) {

    Decision<GroupEvent> decide(DeleteGroups command) {
        Decision.Builder<GroupEvent> decision = Decision.builder();
        List<DeletableGroupResult> results = command.groupIds().stream()
                .map(groupId -> new DeletableGroupResult()
                        .setGroupId(groupId)
                        .setErrorCode(delete(groupId, decision).code()))
                .toList();
        return decision.answer(command.callback(), results).build();
    }

    private Errors delete(String groupId, Decision.Builder<GroupEvent> decision) {
        Group group = groups.get(groupId);
        if (group == null) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        if (!group.isEmpty()) {
            return Errors.NON_EMPTY_GROUP;
        }
        groups.offsets()
                .partitions(groupId)
                .forEach(partition -> decision.event(new OffsetRemoved(groupId, partition)));
        group.deletion().forEach(decision::event);
        return Errors.NONE;
    }
}
