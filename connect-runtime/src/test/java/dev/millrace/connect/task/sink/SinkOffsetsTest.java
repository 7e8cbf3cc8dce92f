package dev.millrace.connect.task.sink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.whole.Corrections;
import dev.millrace.connect.whole.HeldMemory;
import dev.millrace.connect.whole.SinkBuffers;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SinkOffsetsTest {

    private static final TopicPartition NUMBERS = new TopicPartition("numbers", 0);
    private static final ConsumerRecord<byte[], byte[]> BAD = new ConsumerRecord<>("numbers", 0, 3, null, null);

    /** The answer of a connector whose first file is still open. */
    private static final Map<TopicPartition, OffsetAndMetadata> UNMOVED = Map.of(NUMBERS, new OffsetAndMetadata(0));

    private final RecordingConsumer consumer = new RecordingConsumer();
    private final DeadOffsets dead = new DeadOffsets();
    private final SinkBuffers buffers = new SinkBuffers(
            new SinkInput(consumer, new PausedPartitions(consumer), MirrorSinkTaskTest.withoutMirror(consumer)),
            HeldMemory.HEAP,
            new Corrections((partition, offset, end, records) -> end));
    private final SinkOffsets offsets = new SinkOffsets(
            new TaskId("sink", 0),
            consumer,
            dead,
            new ConnectorLedger(),
            buffers,
            MirrorSinkTaskTest.withoutFilter(consumer),
            false);

    @BeforeEach
    void giveUpRecord() {
        consumer.assign(List.of(NUMBERS));
        offsets.add(Map.of(NUMBERS, 0L));
        offsets.read(BAD);
        dead.add(BAD);
        offsets.deliver();
    }

    @Test
    void commits_a_dead_letter_although_the_offset_stays() {
        offsets.commitNow(UNMOVED);

        var afterRestart = new DeadOffsets();
        afterRestart.restore(NUMBERS, consumer.committed.get(NUMBERS));
        assertThat(afterRestart.isDeadLetter(NUMBERS, BAD)).isTrue();
    }

    @Test
    void repeats_no_commit() {
        offsets.commitNow(UNMOVED);
        consumer.committed.clear();

        offsets.commitNow(UNMOVED);

        assertThat(consumer.committed).isEmpty();
    }
}
