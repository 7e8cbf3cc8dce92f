package dev.millrace.rows.producer;

import dev.millrace.rows.ClientInternals;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * Adds records to the open batches of Kafka's producer, which spares its work for topic and transaction. The first record of each batch must
 * take the usual way: that renews the metadata, reserves memory, adds the partition to the transaction and reports its failure. One thread at a time.
 */
public final class OpenBatches {

    private final Metadata metadata;
    private final RecordAccumulator batches;
    private final BlockAppender appender = new BlockAppender();
    private final Map<String, @Nullable Partition[]> topics = new HashMap<>();
    private @Nullable Cluster known;

    /** @param queue the batches that the sender has not taken. It takes or aborts them under the lock of this queue */
    private record Partition(TopicPartition id, Deque<ProducerBatch> queue) {}

    public OpenBatches(KafkaProducer<byte[], byte[]> producer) {
        metadata = ClientInternals.get(KafkaProducer.class, producer, "metadata", Metadata.class);
        batches = ClientInternals.get(KafkaProducer.class, producer, "accumulator", RecordAccumulator.class);
        LazyLz4.installIn(batches);
    }

    /** Returns null for a subclass, which may want to see each record, and for settings that don't {@linkplain #suit suit}. */
    public static @Nullable OpenBatches of(Producer<byte[], byte[]> producer) {
        return producer.getClass() == KafkaProducer.class
                        && suit(ClientInternals.get(
                                        KafkaProducer.class, producer, "producerConfig", ProducerConfig.class)
                                .originals())
                ? new OpenBatches((KafkaProducer<byte[], byte[]>) producer)
                : null;
    }

    /** Returns whether no plugin has to see each record, and whether each record that fits a batch fits a request. */
    public static boolean suit(Map<String, Object> settings) {
        return settings.keySet().stream()
                        .noneMatch(name -> name.startsWith("partitioner.") || name.startsWith("interceptor."))
                && number(settings, ProducerConfig.BATCH_SIZE_CONFIG)
                        < number(settings, ProducerConfig.MAX_REQUEST_SIZE_CONFIG);
    }

    /** Returns a producer's setting, or its default. */
    public static int number(Map<String, Object> settings, String name) {
        return (Integer) ConfigDef.parseType(
                name,
                settings.getOrDefault(
                        name, ProducerConfig.configDef().defaultValues().get(name)),
                ConfigDef.Type.INT);
    }

    /** Returns 0 for a topic that the producer does not know yet. */
    public int partitionCount(String topic) {
        return partitionsOf(topic).length;
    }

    public boolean hasLeader(TopicPartition partition) {
        return metadata.fetch().leaderFor(partition) != null;
    }

    /** Returns null if the record has to take the usual way, also if the producer is to choose its partition freely. */
    public @Nullable Future<RecordMetadata> append(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        if (record.partition() != null) {
            return append(record.partition(), record, callback);
        }
        int count = partitionCount(record.topic());
        if (count <= 1) {
            return append(0, record, callback);
        }
        return record.key() == null
                ? null
                : append(BuiltInPartitioner.partitionForKey(record.key(), count), record, callback);
    }

    /** Returns null if the partition has no open batch with room for the record. */
    public @Nullable Future<RecordMetadata> append(
            int index, ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        Partition partition = partition(record.topic(), index);
        if (partition == null) {
            return null;
        }
        long nowMs = System.currentTimeMillis();
        long timestamp = record.timestamp() == null ? nowMs : record.timestamp();
        // A batch reports a failure without metadata, and callbacks expect the partition.
        Callback told = callback == null
                ? null
                : (written, error) -> callback.onCompletion(
                        written != null ? written : new RecordMetadata(partition.id, -1, -1, -1, -1, -1), error);
        synchronized (partition.queue) {
            ProducerBatch open = partition.queue.peekLast();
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

    /**
     * Appends the rows of one partition, within a transaction.
     *
     * @param rows in ascending order
     * @param usualWay sends a record with a callback. It gets the first row of each batch; the last row, which reports the partition's end offset; and
     *     the block's largest row, which reports the error if rows exceed the topic's limit
     */
    public void appendAll(int index, RecordBlock block, int[] rows, Consumer<ProducerRecord<byte[], byte[]>> usualWay) {
        int largest = Arrays.binarySearch(rows, block.largest());
        for (int next = 0; next < rows.length; ) {
            int joined = append(index, block, rows, next, next <= largest ? largest : rows.length - 1);
            next += joined;
            if (joined == 0) {
                usualWay.accept(block.record(rows[next++], index));
            }
        }
    }

    /**
     * Appends some rows of a block without callbacks, and returns their number, which may be 0.
     *
     * @param rows has the wanted rows of the block from the index {@code from} to before {@code to}
     */
    private int append(int index, RecordBlock block, int[] rows, int from, int to) {
        Partition partition = partition(block.topic(), index);
        if (partition == null || from == to) {
            return 0;
        }
        synchronized (partition.queue) {
            ProducerBatch open = partition.queue.peekLast();
            return open == null ? 0 : appender.append(open, block, rows, from, to, System.currentTimeMillis());
        }
    }

    private @Nullable Partition partition(String topic, int index) {
        @Nullable Partition[] partitions = partitionsOf(topic);
        if (index >= partitions.length) {
            return null;
        }
        if (partitions[index] == null) {
            var id = new TopicPartition(topic, index);
            Deque<ProducerBatch> queue = batches.getDeque(id);
            partitions[index] = queue == null ? null : new Partition(id, queue);
        }
        return partitions[index];
    }

    @SuppressWarnings("ReferenceEquality") // Each version of the metadata is one object.
    private @Nullable Partition[] partitionsOf(String topic) {
        Cluster present = metadata.fetch();
        if (present != known) {
            known = present;
            topics.clear();
        }
        return topics.computeIfAbsent(
                topic, name -> new Partition[present.partitionsForTopic(name).size()]);
    }
}
