package dev.millrace.connect.whole;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Holds the records of the partitions that are delivered in steps, and releases them up to given ends. Task's thread only. */
final class SteppedBuffers {
    private final Map<TopicPartition, PartitionBuffer> buffers = new LinkedHashMap<>();
    private final WholeTransactions.Input input;
    private final HeldMemory memory;
    private final Corrections corrections;
    private final Consumer<String> onChanges;

    /** @param onChanges is called with each topic whose records belong to a mirror's source batches */
    SteppedBuffers(
            WholeTransactions.Input input, HeldMemory memory, Corrections corrections, Consumer<String> onChanges) {
        this.input = input;
        this.memory = memory;
        this.corrections = corrections;
        this.onChanges = onChanges;
    }

    /** Moves the buffers of stepped topics here from {@code plain}, and those of other topics back. Returns whether any buffer has moved. */
    boolean exchange(Map<TopicPartition, PartitionBuffer> plain, Predicate<String> isStepped) {
        boolean hasMoved = false;
        for (PartitionBuffer buffer : Stream.concat(plain.values().stream(), buffers.values().stream())
                .toList()) {
            boolean steps = isStepped.test(buffer.partition.topic());
            if ((steps ? plain : buffers).remove(buffer.partition) != null) {
                (steps ? buffers : plain).put(buffer.partition, buffer);
                hasMoved = true;
            }
        }
        return hasMoved;
    }

    Set<TopicPartition> partitions() {
        return buffers.keySet();
    }

    @Nullable
    PartitionBuffer get(TopicPartition partition) {
        return buffers.get(partition);
    }

    void onSeek(TopicPartition partition) {
        buffers.replace(partition, new PartitionBuffer(partition));
    }

    long bytes() {
        return buffers.values().stream().mapToLong(buffer -> buffer.bytes).sum();
    }

    boolean isHolding() {
        return buffers.values().stream().anyMatch(buffer -> buffer.firstOffset() >= 0);
    }

    /**
     * Buffers the polled records of the partitions that are delivered in steps, and returns the records of all other partitions. If a partition's buffer is
     * empty, and its polled records all lie before {@code ends}, they go straight into {@code batch} instead.
     */
    ConsumerRecords<byte[], byte[]> take(
            ConsumerRecords<byte[], byte[]> polled,
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> others = new LinkedHashMap<>();
        for (TopicPartition partition : polled.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> records = polled.records(partition);
            PartitionBuffer buffer = buffers.get(partition);
            if (buffer == null) {
                others.put(partition, records);
            } else if (!buffer.isParked()) {
                buffer.mirror = SourceBatch.mirrorOf(records.get(records.size() - 1));
                if (buffer.mirror != null && SourceBatch.hasNumbers(input.unwrap(partition, records))) {
                    onChanges.accept(partition.topic());
                }
                if (buffer.runs.isEmpty() && records.get(records.size() - 1).offset() < buffer.endIn(ends)) {
                    batch.put(partition, records);
                } else {
                    records.forEach(record -> buffer.add(record, corrections));
                }
            }
        }
        return new ConsumerRecords<>(others, Map.of());
    }

    /** Returns whether all records before the ends are held or released. */
    boolean areRead(Map<TopicPartition, Long> ends) {
        return buffers.values().stream().allMatch(buffer -> Math.max(0, buffer.position(input)) >= buffer.endIn(ends));
    }

    /**
     * Returns the given end offsets, but with 0 in place of each end that lies beyond its partition's high watermark, so that no step waits for that end. Such
     * an end occurs when a topic is recreated while its writer is stopped.
     */
    Map<TopicPartition, Long> reachable(Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> watermarks = Objects.requireNonNullElse(input.highWatermarks(buffers.keySet()), ends);
        Map<TopicPartition, Long> kept = new HashMap<>(ends);
        kept.replaceAll((partition, end) -> watermarks.getOrDefault(partition, end) < end ? 0 : end);
        return kept;
    }

    boolean areReleased(Map<TopicPartition, Long> ends) {
        return bytesBefore(ends) == 0 && areRead(ends);
    }

    /** Returns the total bytes of the buffers that hold at least one record before their partition's offset in {@code ends}. */
    long bytesBefore(Map<TopicPartition, Long> ends) {
        return buffers.values().stream()
                .filter(buffer -> buffer.hasRecordBefore(buffer.endIn(ends)))
                .mapToLong(buffer -> buffer.bytes)
                .sum();
    }

    /** Returns whether the consumer has yet to read the first record of a partition that has records in this step. */
    boolean lacksFirstRecord(Map<TopicPartition, Long> ends) {
        return buffers.values().stream().anyMatch(buffer -> buffer.endIn(ends) > 0 && buffer.position(input) <= 0);
    }

    /**
     * Moves buffered records that lie before {@code ends} into a batch, until the batch is full. The first batch of a step gets at least one record from each
     * partition that has such a record, even if the batch is already full.
     */
    void release(
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch,
            boolean isFirst) {
        long roomBytes = WholeTransactions.BATCH_BYTES;
        for (PartitionBuffer buffer : buffers.values()) {
            long end = buffer.endIn(ends);
            roomBytes = isFirst ? Math.max(1, roomBytes) : roomBytes;
            while (roomBytes > 0 && buffer.hasRecordBefore(end)) {
                roomBytes -= buffer.release(
                        batch.computeIfAbsent(buffer.partition, absent -> new ArrayList<>()), roomBytes, end);
            }
        }
    }

    /**
     * Decides which partitions the consumer reads on. It resumes a partition whose buffer is empty or has records before {@code ends}. It parks any other
     * partition whose buffer exceeds its share of the memory: the consumer seeks to that partition's end, and so fetches none of its backlog.
     */
    void steer(Map<TopicPartition, Long> ends) {
        long share = memory.shareOf(buffers.values());
        for (PartitionBuffer buffer : buffers.values()) {
            if (buffer.runs.isEmpty() || buffer.hasRecordBefore(buffer.endIn(ends))) {
                buffer.resume(input);
            } else if (buffer.bytes > share) {
                Map<TopicPartition, Long> watermarks =
                        buffer.isParked() ? null : input.highWatermarks(Set.of(buffer.partition));
                buffer.park(share / 2);
                if (watermarks != null) {
                    watermarks.forEach(input::seek);
                }
            }
        }
    }
}
