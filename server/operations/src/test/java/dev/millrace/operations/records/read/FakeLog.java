package dev.millrace.operations.records.read;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** A topic with holes, and its consumer. Polls return random amounts, and take random virtual time. */
final class FakeLog extends MockConsumer<byte[], byte[]> {

    static final String TOPIC = "t";

    private final Random random;
    private final List<NavigableMap<Long, ConsumerRecord<byte[], byte[]>>> logs = new ArrayList<>();
    private final long[] ends;
    private long nowMs;

    FakeLog(int partitions, Random random) {
        super("earliest");
        this.random = random;
        this.ends = new long[partitions];
        IntStream.range(0, partitions).forEach(partition -> logs.add(new TreeMap<>()));
        updatePartitions(
                TOPIC,
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new PartitionInfo(TOPIC, partition, null, null, null))
                        .toList());
    }

    ConsumerRecord<byte[], byte[]> append(int partition, long timestamp, byte[] value) {
        var record = new ConsumerRecord<byte[], byte[]>(
                TOPIC,
                partition,
                ends[partition]++,
                timestamp,
                TimestampType.CREATE_TIME,
                -1,
                value.length,
                null,
                value,
                new RecordHeaders(),
                Optional.empty());
        logs.get(partition).put(record.offset(), record);
        return record;
    }

    /** Leaves offsets without records, as markers, aborted transactions and compaction do. */
    void skip(int partition, long offsets) {
        ends[partition] += offsets;
    }

    long nowMs() {
        return nowMs;
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> 0L));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, each -> ends[each.partition()]));
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        nowMs += random.nextInt(10) == 0 ? random.nextInt(700) : random.nextInt(5);
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> fetched = new HashMap<>();
        for (TopicPartition partition : assignment()) {
            if (!paused().contains(partition) && random.nextInt(4) > 0) {
                int wanted = 1 + random.nextInt(80);
                List<ConsumerRecord<byte[], byte[]>> records =
                        logs.get(partition.partition()).tailMap(position(partition)).values().stream()
                                .limit(wanted)
                                .toList();
                seek(
                        partition,
                        records.size() < wanted
                                ? ends[partition.partition()]
                                : records.get(wanted - 1).offset() + 1);
                fetched.put(partition, records);
            }
        }
        return new ConsumerRecords<>(fetched, Map.of());
    }
}
