package dev.millrace.streams;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * A snapshot of one instance's counters since its start.
 *
 * @param consumed records polled from input and repartition topics
 * @param processed records processed by their tasks
 * @param produced records passed to the producer: results, repartitioned records and changelog records
 * @param droppedLate records dropped because their window was closed
 * @param droppedInvalid records dropped for a null key, a null value to be aggregated, or a negative timestamp
 * @param failed records dropped because they failed and the policy is to continue
 * @param deadLettered failed records written to the dead letter topic
 * @param commits commits with at least one change
 * @param restored changelog records restored
 * @param restoreRemaining estimated changelog records to restore before all tasks run
 * @param tasksRunning running tasks, out of {@code tasksAssigned}
 * @param tasksRebuilt tasks rebuilt from committed state after an error
 * @param threadsReplaced threads replaced after an error
 * @param committedOffsets the last offset that this instance committed, for each of its input partitions
 * @param droppedUnmatched records dropped because an inner join found no partner for them
 */
public record StreamsMetrics(
        long consumed,
        long processed,
        long produced,
        long droppedLate,
        long droppedInvalid,
        long failed,
        long deadLettered,
        long commits,
        long restored,
        long restoreRemaining,
        int tasksAssigned,
        int tasksRunning,
        long tasksRebuilt,
        long threadsReplaced,
        Map<TopicPartition, Long> committedOffsets,
        long droppedUnmatched) {

    /** Kept for programs built with earlier versions of the library. */
    public StreamsMetrics(
            long consumed,
            long processed,
            long produced,
            long droppedLate,
            long droppedInvalid,
            long failed,
            long deadLettered,
            long commits,
            long restored,
            long restoreRemaining,
            int tasksAssigned,
            int tasksRunning,
            long tasksRebuilt,
            long threadsReplaced,
            Map<TopicPartition, Long> committedOffsets) {
        this(
                consumed,
                processed,
                produced,
                droppedLate,
                droppedInvalid,
                failed,
                deadLettered,
                commits,
                restored,
                restoreRemaining,
                tasksAssigned,
                tasksRunning,
                tasksRebuilt,
                threadsReplaced,
                committedOffsets,
                0);
    }
}
