package dev.millrace.streams.runtime;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The published status of a thread.
 *
 * @param joined whether the group has assigned its tasks, possibly none, and the topics have been checked since
 * @param committed the last committed offset of each of its input partitions
 */
public record ThreadStatus(
        boolean joined,
        int tasksAssigned,
        int tasksRunning,
        long restoreRemaining,
        Map<TopicPartition, Long> committed) {

    static final ThreadStatus NEW = new ThreadStatus(false, 0, 0, 0, Map.of());

    public boolean allRunning() {
        return joined && tasksRunning == tasksAssigned;
    }
}
