package dev.millrace.connect.task.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.Stage;
import dev.millrace.connect.task.TaskCounters;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class DeadLetterQueueTest {
    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer());
    private final CompletableFuture<Void> report = new DeadLetterQueue(
                    producer, "dead", false, new TaskCounters(), text -> text)
            .report(new FailedRecord(
                    new TaskId("sink", 0),
                    Stage.TASK_PUT,
                    Object.class,
                    new IllegalArgumentException("odd"),
                    new ConsumerRecord<>("lines", 0, 3, null, null),
                    null));

    @Test
    void a_report_completes_when_the_broker_has_its_record() {
        assertThat(report).isNotDone();

        producer.completeNext();

        assertThat(report).isCompleted();
    }

    @Test
    void a_report_fails_when_the_broker_refuses_its_record() {
        var refusal = new KafkaException("queue is full");

        producer.errorNext(refusal);

        assertThatThrownBy(() -> report.getNow(null)).hasCause(refusal);
    }
}
