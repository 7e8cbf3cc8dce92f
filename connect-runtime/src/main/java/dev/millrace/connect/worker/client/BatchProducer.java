package dev.millrace.connect.worker.client;

import dev.millrace.rows.ClientInternals;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.producer.BlockAppender;
import dev.millrace.rows.producer.RecordBlock;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's producer, with its work for topic and transaction done once a batch. The first record of a batch takes the usual way: that
 * renews the metadata, reserves memory, adds the partition to the transaction and reports its failure. Later records join that batch
 * while it is open, one by one or as a {@link RecordBlock}. Sequences, retries, splits and the connection remain Kafka's.
 *
 * <p>One thread at a time may send.
 */
final class BatchProducer extends SourceProducer implements RecordBlock.Sender {

    private final Metadata cluster = ClientInternals.get(KafkaProducer.class, this, "metadata", Metadata.class);
    private final RecordAccumulator batches =
            ClientInternals.get(KafkaProducer.class, this, "accumulator", RecordAccumulator.class);
    private final BlockAppender appender = new BlockAppender();
    private final int batchBytes;
    private final Map<String, Topic> topics = new HashMap<>();
    private @Nullable Topic lastTopic;
    private @Nullable Cluster lastKnown;

    private static final class Topic {
        final String name;
        final @Nullable Partition[] partitions;

        /** The partition that takes the records without a key, and the bytes that it has taken. */
        int turn;

        long turnBytes;

        Topic(String name, int count) {
            this.name = name;
            this.partitions = new Partition[count];
            this.turn = ThreadLocalRandom.current().nextInt(Math.max(1, count));
        }

        /** Gives the turn to the next partition with a leader. */
        void moveOn(Cluster known) {
            turnBytes = 0;
            for (int tries = 0; tries < partitions.length; tries++) {
                turn = (turn + 1) % partitions.length;
                if (known.leaderFor(new TopicPartition(name, turn)) != null) {
                    return;
                }
            }
        }
    }

    /** @param queue the batches that the sender has not taken */
    private record Partition(TopicPartition id, Deque<ProducerBatch> queue) {

        /** Returns null if there is no open batch with room for the record. */
        @Nullable
        Future<RecordMetadata> join(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
            long nowMs = System.currentTimeMillis();
            long timestamp = record.timestamp() == null ? nowMs : record.timestamp();
            // A batch reports a failure without metadata, and callbacks expect the partition.
            Callback told = callback == null
                    ? null
                    : (metadata, error) -> callback.onCompletion(
                            metadata != null ? metadata : new RecordMetadata(id, -1, -1, -1, -1, -1), error);
            synchronized (queue) { // The sender takes or aborts a batch under this lock.
                ProducerBatch open = queue.peekLast();
                return open == null
                        ? null
                        : open.tryAppend(
                                timestamp,
                                record.key(),
                                record.value(),
                                record.headers().toArray(),
                                told,
                                nowMs);
            }
        }
    }

    BatchProducer(Map<String, Object> settings, Supplier<Admin> admins) {
        super(settings, admins);
        this.batchBytes = RecordClients.number(settings, ProducerConfig.BATCH_SIZE_CONFIG);
    }

    /** Returns whether no plugin has to see each record, and whether each record that fits a batch fits a request. */
    static boolean suits(Map<String, Object> settings) {
        return settings.keySet().stream()
                        .noneMatch(name -> name.startsWith("partitioner.") || name.startsWith("interceptor."))
                && RecordClients.number(settings, ProducerConfig.BATCH_SIZE_CONFIG)
                        < RecordClients.requestBytesMax(settings);
    }

    @Override
    Future<RecordMetadata> append(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        Topic topic = topic(record.topic());
        int count = topic.partitions.length;
        Integer given = record.partition();
        if (count == 0 || (given != null && given >= count)) {
            return super.append(record, callback);
        }
        if (given == null && count > 1 && record.key() == null) {
            return sendInTurn(topic, record, callback);
        }
        int index = given != null ? given : count == 1 ? 0 : BuiltInPartitioner.partitionForKey(record.key(), count);
        Future<RecordMetadata> joined = join(topic, index, record, callback);
        return joined != null ? joined : super.append(record, callback);
    }

    @Override
    public void send(RecordBlock block, Callback callback) {
        Topic topic = topic(block.topic());
        int count = topic.partitions.length;
        Integer given = block.partition();
        ColumnVector keys = block.keys();
        int[] rows = IntStream.range(0, block.size()).toArray();
        if (count == 0
                || (given != null && given >= count)
                || maybeFlushBefore(block.record(block.largest(), null))
                || maybeFlushBefore(block.record(block.smallest(), null))) {
            for (int row : rows) {
                var unused = send(block.record(row, given), callback);
            }
        } else if (given != null || count == 1) {
            send(block, rows, given == null ? 0 : given, callback);
        } else if (keys == null) {
            if (topic.turnBytes >= batchBytes) {
                topic.moveOn(cluster.fetch());
            }
            topic.turnBytes += block.bytes();
            send(block, rows, topic.turn, callback);
        } else {
            Map<Integer, IntStream.Builder> byPartition = new HashMap<>();
            for (int row : rows) {
                byPartition
                        .computeIfAbsent(
                                BuiltInPartitioner.partitionForKey(keys.copyOfBytes(row), count),
                                first -> IntStream.builder())
                        .add(row);
            }
            byPartition.forEach((partition, own) -> send(block, own.build().toArray(), partition, callback));
        }
    }

    /**
     * Sends the rows of one partition. The last row and the block's largest row are sent as single records, to get callbacks. The last one reports
     * the partition's end offset, and the largest one reports the error if rows exceed the topic's limit.
     */
    private void send(RecordBlock block, int[] rows, int partition, Callback callback) {
        var id = new TopicPartition(block.topic(), partition);
        int largest = Arrays.binarySearch(rows, block.largest());
        for (int next = 0; next < rows.length; ) {
            int end = next <= largest ? largest : rows.length - 1;
            Deque<ProducerBatch> queue = batches.getDeque(id);
            int joined = 0;
            if (queue != null && next < end) {
                synchronized (queue) {
                    ProducerBatch open = queue.peekLast();
                    joined = open == null
                            ? 0
                            : appender.append(open, block, rows, next, end, System.currentTimeMillis());
                }
            }
            next += joined;
            if (joined == 0) {
                var unused = super.append(block.record(rows[next++], partition), callback);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each version of the metadata is one object.
    private Topic topic(String name) {
        Topic topic = lastTopic != null && lastTopic.name.equals(name) ? lastTopic : topics.get(name);
        Cluster known = cluster.fetch();
        if (topic != null && topic == lastTopic && known == lastKnown) {
            return topic;
        }
        int count = known.partitionsForTopic(name).size();
        if (topic == null || topic.partitions.length != count) {
            topic = new Topic(name, count);
            topics.put(name, topic);
        }
        lastKnown = known;
        lastTopic = topic;
        return topic;
    }

    /** Moves on with a new batch, once the partition has had a batch's worth of bytes. Kafka's partitioner would not see those that join a batch. */
    private Future<RecordMetadata> sendInTurn(
            Topic topic, ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        topic.turnBytes += record.value() == null ? 1 : record.value().length;
        Future<RecordMetadata> joined = join(topic, topic.turn, record, callback);
        if (joined != null) {
            return joined;
        }
        if (topic.turnBytes >= batchBytes) {
            topic.moveOn(cluster.fetch());
        }
        return super.append(
                new ProducerRecord<>(
                        topic.name, topic.turn, record.timestamp(), null, record.value(), record.headers()),
                callback);
    }

    private @Nullable Future<RecordMetadata> join(
            Topic topic, int index, ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        Partition partition = topic.partitions[index];
        if (partition == null) {
            var id = new TopicPartition(topic.name, index);
            Deque<ProducerBatch> queue = batches.getDeque(id);
            if (queue == null) {
                return null;
            }
            partition = new Partition(id, queue);
            topic.partitions[index] = partition;
        }
        return partition.join(record, callback);
    }
}
