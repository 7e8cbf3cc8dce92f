package dev.millrace.streams.runtime.task;

import dev.millrace.streams.plan.TaskId;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * A task as other threads see it. The maps follow the task's progress, and lack the partitions without an offset.
 *
 * @param changelogs empty until the task is built
 * @param running whether its stores are restored
 * @param lastFetched the offset of the newest record that the task has received
 */
public record AssignedTask(
        TaskId id,
        Set<TopicPartition> partitions,
        Set<TopicPartition> changelogs,
        boolean running,
        Map<TopicPartition, Long> committed,
        Map<TopicPartition, Long> lastFetched) {}
