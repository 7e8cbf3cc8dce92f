package dev.millrace.connect.worker.client;

import dev.millrace.connect.mirror.PartitionReader;
import dev.millrace.connect.mirror.TopicReader;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads a mirror's topics from the brokers. Task's thread only. */
public final class MirrorTopics implements TopicReader {
    private final ClusterAdmin cluster;
    private final PartitionReader reader;
    private int emptyPolls;

    public MirrorTopics(Admin admin, PartitionReader reader) {
        this.cluster = new ClusterAdmin(admin);
        this.reader = reader;
    }

    @Override
    public List<Long> ends(String topic) {
        return cluster.ends(partitionsOf(topic)).entrySet().stream()
                .sorted(Comparator.comparingInt(end -> end.getKey().partition()))
                .map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public boolean hasLostRecords(String topic) {
        return cluster.starts(partitionsOf(topic)).values().stream().anyMatch(start -> start > 0);
    }

    private Collection<TopicPartition> partitionsOf(String topic) {
        return ClusterAdmin.partitionsOf(cluster.describe(topic, UnknownTopicOrPartitionException.class).stream()
                .toList());
    }

    @Override
    public long read(
            TopicPartition partition, long offset, long end, Consumer<ConsumerRecord<byte[], byte[]>> records) {
        long next = reader.read(partition, offset, end, records);
        emptyPolls = next == offset ? emptyPolls + 1 : 0;
        if (emptyPolls > BoundedReader.EMPTY_POLLS_MAX) {
            emptyPolls = 0;
            throw new TimeoutException("No records arrive from " + partition + ": check the brokers");
        }
        return next;
    }
}
