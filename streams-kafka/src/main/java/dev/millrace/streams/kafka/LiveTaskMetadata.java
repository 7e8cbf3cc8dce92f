package dev.millrace.streams.kafka;

import dev.millrace.streams.runtime.task.AssignedTask;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.TaskMetadataImpl;

/** Describes a task with its offsets at the time of each call; -1 stands for none. Any thread. */
final class LiveTaskMetadata extends TaskMetadataImpl {

    private final AssignedTask task;

    LiveTaskMetadata(AssignedTask task) {
        super(
                new TaskId(task.id().subTopology(), task.id().partition()),
                task.partitions(),
                Map.of(),
                Map.of(),
                Optional.empty());
        this.task = task;
    }

    @Override
    public Map<TopicPartition, Long> committedOffsets() {
        return ofAllPartitions(task.committed());
    }

    @Override
    public Map<TopicPartition, Long> endOffsets() {
        return ofAllPartitions(task.lastFetched());
    }

    private Map<TopicPartition, Long> ofAllPartitions(Map<TopicPartition, Long> offsets) {
        return task.partitions().stream()
                .collect(Collectors.toUnmodifiableMap(
                        partition -> partition, partition -> offsets.getOrDefault(partition, -1L)));
    }
}
