package dev.millrace.streams.memory;

import dev.millrace.streams.plan.TaskId;
import dev.millrace.streams.process.StreamTask;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** An input partition with its reader's position and committed offset. It outlives its task. */
public final class MemoryInput {
    public final TaskId task;
    public final TopicPartition partition;

    /** Grows as records are written. */
    public final List<ConsumerRecord<byte[], byte[]>> records;

    private int position;
    private @Nullable OffsetAndMetadata committed;

    public MemoryInput(TaskId task, TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        this.task = task;
        this.partition = partition;
        this.records = records;
    }

    /**
     * Returns a queue for inputs with unread records, in which the earliest next record goes first. It is a heap, because tests written for
     * the driver of Kafka Streams depend on a heap's order among equal times.
     */
    public static Queue<MemoryInput> newQueue() {
        return new PriorityQueue<>(Comparator.comparingLong(
                input -> input.records.get(input.position).timestamp()));
    }

    public int lag() {
        return records.size() - position;
    }

    public List<ConsumerRecord<byte[], byte[]>> take(int count) {
        position += count;
        return List.copyOf(records.subList(position - count, position));
    }

    public @Nullable OffsetAndMetadata committed() {
        return committed;
    }

    /** Commits the records that the flushed task has processed. */
    public void commit(StreamTask reader) {
        committed = new OffsetAndMetadata(
                position - reader.buffered(partition),
                reader.graph().offsetMetadata().apply(reader.partitionTimeMs(partition)));
    }

    /** Goes back to a committed offset; for null, to the beginning. */
    public void rewind(@Nullable OffsetAndMetadata offset) {
        committed = offset;
        position = offset == null ? 0 : (int) offset.offset();
    }
}
