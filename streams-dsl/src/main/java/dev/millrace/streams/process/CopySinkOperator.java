package dev.millrace.streams.process;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Writes the task's current record to a topic, with the bytes and headers that it came with. */
final class CopySinkOperator extends Operator {

    private final TaskContext task;
    private final String topic;

    CopySinkOperator(OperatorSetup setup, TaskContext task, String topic) {
        super(setup);
        this.task = task;
        this.topic = topic;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        ConsumerRecord<byte[], byte[]> read = task.record();
        task.write(topic, read.key(), read.value(), timestampMs, new RecordHeaders(read.headers()));
    }
}
