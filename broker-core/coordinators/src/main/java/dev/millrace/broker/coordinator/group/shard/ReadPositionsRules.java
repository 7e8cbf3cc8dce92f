package dev.millrace.broker.coordinator.group.shard;

import dev.millrace.broker.coordinator.group.Group;
import dev.millrace.broker.coordinator.group.GroupEvent;
import dev.millrace.broker.coordinator.group.Groups;
import dev.millrace.broker.coordinator.group.shard.ReadPositions.GroupPositions;
import dev.millrace.broker.coordinator.group.shard.ReadPositions.Position;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.List;

/** Answers {@link ReadPositions}. */
record ReadPositionsRules(Groups groups) {

    Decision<GroupEvent> decide(ReadPositions command) {
        return Decision.answer(
                command.callback(), groups.all().stream().map(this::positionsOf).toList());
    }

    private GroupPositions positionsOf(Group group) {
        List<Position> positions = new ArrayList<>();
        groups.offsets().forEach(group.id(), (partition, offset) -> positions.add(new Position(partition, offset)));
        return new GroupPositions(group.id(), group.size(), positions);
    }
}
