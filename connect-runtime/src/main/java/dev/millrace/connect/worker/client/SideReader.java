package dev.millrace.connect.worker.client;

import dev.millrace.connect.mirror.PartitionReader;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads partitions with a consumer without a group, which it creates at the first need. Task's thread only. */
public final class SideReader implements PartitionReader {

    private static final Duration POLL = Duration.ofMillis(100);

    private final Supplier<Consumer<byte[], byte[]>> newConsumer;
    private @Nullable Consumer<byte[], byte[]> consumer;
    private long position;

    public SideReader(Supplier<Consumer<byte[], byte[]>> newConsumer) {
        this.newConsumer = newConsumer;
    }

    @Override
    public long read(
            TopicPartition partition,
            long offset,
            long end,
            java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> records) {
        if (consumer == null) {
            consumer = newConsumer.get();
        }
        if (position != offset || !consumer.assignment().contains(partition)) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
        }
        ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
        polled.records(partition).stream()
                .filter(record -> record.offset() < end)
                .forEach(records);
        position = consumer.position(partition);
        return Math.min(position, end);
    }
}
