package dev.millrace.streams.process;

import dev.millrace.streams.operator.MemoryAccount;
import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.plan.WatermarkPlan;
import dev.millrace.streams.state.table.Tables;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The surroundings of a new task.
 *
 * @param committed the offset of each input partition; null for one without
 */
public record TaskSetup(
        TaskId id,
        Map<TopicPartition, @Nullable OffsetAndMetadata> committed,
        RecordCollector collector,
        Counters counters,
        Tables tables,
        WatermarkPlan watermarks,
        LocalExchange exchange,
        MemoryAccount memory) {

    /** Creates the surroundings of a task whose clocks move with each record, which writes all its topics, and which never spills. */
    public TaskSetup(
            TaskId id,
            Map<TopicPartition, @Nullable OffsetAndMetadata> committed,
            RecordCollector collector,
            Counters counters,
            Tables tables) {
        this(
                id,
                committed,
                collector,
                counters,
                tables,
                WatermarkPlan.NONE,
                LocalExchange.NONE,
                MemoryAccount.unlimited());
    }

    /** Creates the surroundings of a task whose tables are in memory. */
    public TaskSetup(
            TaskId id,
            Map<TopicPartition, @Nullable OffsetAndMetadata> committed,
            RecordCollector collector,
            Counters counters) {
        this(id, committed, collector, counters, Tables.IN_MEMORY);
    }
}
