package dev.millrace.connect.worker.client;

import dev.millrace.connect.mirror.TopicReader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Reads a mirror's topics from the brokers. Task's thread only. */
public final class MirrorTopics implements TopicReader, AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int EMPTY_POLLS_MAX = 300;

    private final Admin admin;
    private final Supplier<Consumer<byte[], byte[]>> newConsumer;
    private @Nullable Consumer<byte[], byte[]> consumer;
    private @Nullable TopicPartition partition;
    private int emptyPolls;

    public MirrorTopics(Admin admin, Supplier<Consumer<byte[], byte[]>> newConsumer) {
        this.admin = admin;
        this.newConsumer = newConsumer;
    }

    @Override
    public List<Long> ends(String topic) {
        int count = AdminAnswers.topic(admin, topic, UnknownTopicOrPartitionException.class)
                .map(found -> found.partitions().size())
                .orElse(0);
        List<TopicPartition> partitions = IntStream.range(0, count)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        ListOffsetsResult ends = admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest())));
        return partitions.stream()
                .map(each -> AdminAnswers.get(ends.partitionResult(each), "Cannot find the end of " + each)
                        .offset())
                .toList();
    }

    @Override
    public void seek(TopicPartition next, long offset) {
        partition = next;
        emptyPolls = 0;
        consumer().assign(List.of(next));
        consumer().seek(next, offset);
    }

    @Override
    public List<ConsumerRecord<byte[], byte[]>> poll() {
        ConsumerRecords<byte[], byte[]> records = consumer().poll(POLL);
        emptyPolls = records.nextOffsets().isEmpty() ? emptyPolls + 1 : 0;
        if (emptyPolls > EMPTY_POLLS_MAX) {
            throw new TimeoutException("No records arrive from " + partition + ": check the brokers");
        }
        return records.records(Objects.requireNonNull(partition));
    }

    @Override
    public long position() {
        return consumer().position(Objects.requireNonNull(partition));
    }

    private Consumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = newConsumer.get();
        }
        return consumer;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
    }
}
