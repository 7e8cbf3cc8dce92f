package dev.millrace.connect.worker.client;

import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.producer.OpenBatches;
import dev.millrace.rows.producer.RecordBlock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Kafka's producer, which adds records and blocks to its {@link OpenBatches}. Sequences, retries, splits and the connection remain Kafka's. One thread at a time may send. */
final class BatchProducer extends SourceProducer implements RecordBlock.Sender {

    private final OpenBatches batches = new OpenBatches(this);
    private final int batchBytes;
    private final Map<String, Turn> turns = new HashMap<>();

    /** The partition that takes a topic's records without a key. Kafka's partitioner would not see those that join a batch. */
    private final class Turn {
        private final String topic;
        private int partition;
        private long bytes;

        Turn(String topic) {
            this.topic = topic;
            this.partition = ThreadLocalRandom.current().nextInt(Math.max(1, batches.partitionCount(topic)));
        }

        /** Moves to the next partition with a leader, once the present one has had a batch's worth of bytes. */
        void maybeMoveOn(int count) {
            if (bytes < batchBytes && partition < count) {
                return;
            }
            bytes = 0;
            for (int tries = 0; tries < count; tries++) {
                partition = (partition + 1) % count;
                if (batches.hasLeader(new TopicPartition(topic, partition))) {
                    return;
                }
            }
        }
    }

    BatchProducer(Map<String, Object> settings, Supplier<Admin> admins) {
        super(settings, admins);
        this.batchBytes = OpenBatches.number(settings, ProducerConfig.BATCH_SIZE_CONFIG);
    }

    @Override
    Future<RecordMetadata> append(ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
        int choices = record.partition() == null && record.key() == null ? batches.partitionCount(record.topic()) : 0;
        if (choices > 1) {
            return sendInTurn(record, choices, callback);
        }
        Future<RecordMetadata> joined = batches.append(record, callback);
        return joined != null ? joined : super.append(record, callback);
    }

    @Override
    public void send(RecordBlock block, Callback callback) {
        int count = batches.partitionCount(block.topic());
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
            Turn turn = turns.computeIfAbsent(block.topic(), Turn::new);
            turn.maybeMoveOn(count);
            turn.bytes += block.bytes();
            send(block, rows, turn.partition, callback);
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

    private void send(RecordBlock block, int[] rows, int partition, Callback callback) {
        batches.appendAll(partition, block, rows, record -> {
            var unused = super.append(record, callback);
        });
    }

    private Future<RecordMetadata> sendInTurn(
            ProducerRecord<byte[], byte[]> record, int count, @Nullable Callback callback) {
        Turn turn = turns.computeIfAbsent(record.topic(), Turn::new);
        turn.bytes += record.value() == null ? 1 : record.value().length;
        Future<RecordMetadata> joined = batches.append(turn.partition, record, callback);
        if (joined != null) {
            return joined;
        }
        turn.maybeMoveOn(count);
        return super.append(
                new ProducerRecord<>(
                        record.topic(), turn.partition, record.timestamp(), null, record.value(), record.headers()),
                callback);
    }
}
