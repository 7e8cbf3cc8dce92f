package dev.millrace.streams.process;

import dev.millrace.streams.operator.Message;
import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Writes {@link Message}s to a topic. The receiver's state depends on each of them, so a refused one always fails the task. */
final class MessageSinkOperator extends Operator {

    private final TaskContext task;
    private final String topic;

    MessageSinkOperator(OperatorSetup setup, TaskContext task, String topic) {
        super(setup);
        this.task = task;
        this.topic = topic;
    }

    @Override
    public void process(Object key, Object value, long timestampMs) {
        var message = (Message) value;
        int partition = Objects.requireNonNullElse(message.partition(), RecordCollector.BY_KEY);
        Headers read = task.headers();
        Headers headers = read == null ? null : new RecordHeaders(read);
        task.collector.send(topic, partition, (byte[]) key, message.toBytes(), timestampMs, headers);
    }
}
