package dev.millrace.broker.coordinator.group.shard;

import dev.millrace.broker.coordinator.group.CommittedOffset;
import dev.millrace.broker.coordinator.group.GroupCommand;
import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Reads the number of members and the committed offsets of all groups of one shard, for metrics. */
public record ReadPositions(ResponseCallback<List<GroupPositions>> callback) implements GroupCommand {

    /** @param positions in the order of topics and partitions */
    public record GroupPositions(String groupId, int members, List<Position> positions) {}

    public record Position(TopicPartition partition, CommittedOffset committed) {}
}
