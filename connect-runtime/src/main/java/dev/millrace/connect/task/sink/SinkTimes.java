package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.TaskCounters;
import dev.millrace.rows.position.Positions;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the source's time of the position that a sink task has written. The task's own thread does that, so the time stands still
 * while the task hangs. Task's thread only.
 */
final class SinkTimes {
    private static final long INTERVAL_MS = 500;
    private static final long INTERVAL_MS_PER_PARTITION = 1;

    /** An offset before all positions, for a partition of which nothing counts as written. */
    private static final long NOTHING = -1;

    private final SinkPolling input;
    private final @Nullable Positions positions;
    private final TaskCounters counters;
    private boolean isAssigned;
    private long nextMs;

    SinkTimes(SinkPolling input, @Nullable Positions positions, TaskCounters counters) {
        this.input = input;
        this.positions = positions;
        this.counters = counters;
    }

    /** Sets whether the task has its partitions. During a rebalance it has not, and the last published times stay. */
    void setAssigned(boolean hasItsPartitions) {
        isAssigned = hasItsPartitions;
    }

    void update(long nowMs) {
        if (positions == null || !isAssigned || nowMs < nextMs || input.batch.size() > 0) {
            return;
        }
        Map<TopicPartition, Long> written = written();
        counters.sourceTimes(positions.timesAt(written));
        nextMs = nowMs + Math.max(INTERVAL_MS, written.size() * INTERVAL_MS_PER_PARTITION);
    }

    /** See {@link dev.millrace.rows.contract.TableSinkContext#logPositions}. */
    Map<String, Map<String, String>> logPositions() {
        Map<TopicPartition, Long> written = written();
        written.putAll(input.steps.endsOfLastBatch());
        return positions == null ? Map.of() : positions.logPositionsAt(written);
    }

    private Map<TopicPartition, Long> written() {
        Map<TopicPartition, Long> written = new HashMap<>();
        input.offsets.partitions().forEach(partition -> written.put(partition, writtenUntil(partition)));
        return written;
    }

    private long writtenUntil(TopicPartition partition) {
        if (input.replaced.names().contains(partition.topic())) {
            return NOTHING;
        }
        Long startOfStep = input.steps.starts().get(partition);
        return startOfStep != null ? startOfStep : input.offsets.deliveredUntil(partition, NOTHING);
    }
}
