package dev.millrace.streams.kafka.node;

import dev.millrace.streams.process.count.DroppedRecords;
import java.util.List;
import org.apache.kafka.common.metrics.CompoundStat;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.streams.processor.internals.ProcessorNode;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;

/**
 * Attributes dropped records to the current node. Kafka's processors report them only to the task's sensor, without the record or the
 * reason, so this is a statistic of that sensor. The task's thread only.
 */
record DropListener(NodeContext context, DroppedRecords dropped) implements CompoundStat {

    @Override
    public List<NamedMeasurable> stats() {
        return List.of();
    }

    @Override
    public void record(MetricConfig config, double value, long nowMs) {
        ProcessorNode<?, ?, ?, ?> node = context.currentNode();
        ProcessorRecordContext record = context.recordContext();
        if (node != null && record != null) {
            var position = record.topic() == null
                    ? null
                    : new DroppedRecords.Position(record.topic(), record.partition(), record.offset());
            var sample = new DroppedRecords.Sample(null, null, record.timestamp(), position);
            dropped.add(new DroppedRecords.Tally(node.name(), DroppedRecords.Reason.UNKNOWN, 1, List.of(sample)));
        }
    }
}
