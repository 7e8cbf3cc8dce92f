package dev.millrace.connect.whole;

import dev.millrace.rows.consumer.FetchedBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Owns a sink task's buffers, one for each assigned partition. They hold the records that the consumer has returned, until those are due for delivery.
 *
 * <p>A buffer is either <em>stepped</em> or <em>plain</em>. The stepped buffers belong to the topics that are delivered in steps: this class releases their
 * records up to the end offsets that {@link SinkSteps} has chosen. All other buffers are plain, and {@link WholeTransactions} decides when their records are
 * due. A buffer keeps its records when its topic gains or loses positions. Task's thread only.
 */
public final class SinkBuffers {

    /** The sink's consumer and its brokers. */
    public interface Input {
        /** Returns the offset that the consumer reads next; negative if that is not known yet. */
        long position(TopicPartition partition);

        void seek(TopicPartition partition, long offset);

        /** Returns the {@link FetchedBlock} that holds exactly these polled records; the given list if there is no such block. */
        default List<ConsumerRecord<byte[], byte[]>> unwrap(
                TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
            return records;
        }

        /** Returns whether the connector has paused a partition. A source batch is delivered without waiting for a paused partition. */
        boolean isPaused(TopicPartition partition);

        /** Returns the high watermark of each partition; null if the brokers don't answer. */
        @Nullable
        Map<TopicPartition, Long> highWatermarks(Set<TopicPartition> partitions);
    }

    /** The size at which a batch for the connector is full. A batch may be larger, for example to keep a {@link SourceBatch} whole. */
    static final long BATCH_BYTES = 2_000_000;

    final Input input;
    final HeldMemory memory;
    private final Corrections corrections;
    private final Map<TopicPartition, PartitionBuffer> plain = new LinkedHashMap<>();
    private final Map<TopicPartition, PartitionBuffer> stepped = new LinkedHashMap<>();
    private final Set<String> mirroredTopics = new HashSet<>();
    private long reservedBytes;
    private int allowances;

    public SinkBuffers(Input input, HeldMemory memory, Corrections corrections) {
        this.input = input;
        this.memory = memory;
        this.corrections = corrections;
    }

    /** Starts the search for a refused row's correction. Returns false if a search can't help, as in a plain partition whose last record no mirror wrote. */
    public boolean awaitCorrection(TopicPartition partition, long offset) {
        PartitionBuffer buffer = plain.get(partition);
        return (buffer == null ? stepped.containsKey(partition) : buffer.mirror != null)
                && corrections.await(partition, offset);
    }

    /** Adds a buffer for each partition. The buffers are plain until the next call of {@link #setStepped}. */
    public void onAssigned(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> plain.put(partition, new PartitionBuffer(partition)));
        forgetWatermarks();
    }

    /** Call it after adding plain buffers, since the high watermarks that were looked up so far lack their partitions. */
    private void forgetWatermarks() {
        plain.values().forEach(buffer -> buffer.runs.forEach(run -> run.ends = null));
    }

    public void onRevoked(Collection<TopicPartition> partitions) {
        partitions.forEach(plain::remove);
        partitions.forEach(stepped::remove);
        corrections.onRevoked(partitions);
        reserve(0);
        setAllowances(0);
    }

    /**
     * Returns how many bytes each buffer in {@code kind} may read ahead. The plain buffers share one allowance of the worker's {@link HeldMemory}, and the
     * stepped buffers share another. The task claims its allowances in this method, so that a sink that does not use its buffers claims none.
     */
    long shareOf(Collection<PartitionBuffer> kind) {
        setAllowances((plain.isEmpty() ? 0 : 1) + (stepped.isEmpty() ? 0 : 1));
        return memory.shareOf(kind);
    }

    private void setAllowances(int count) {
        memory.addAllowances(count - allowances);
        allowances = count;
    }

    /** Sets how much of the shared memory this task takes for the source batches that it delivers next. */
    void reserve(long bytes) {
        memory.add(bytes - reservedBytes);
        reservedBytes = bytes;
    }

    /** Makes the buffers of the matching topics stepped, and all other buffers plain. */
    void setStepped(Predicate<String> isStepped) {
        move(plain, stepped, isStepped);
        int plainBefore = plain.size();
        move(stepped, plain, isStepped.negate());
        if (plain.size() > plainBefore) {
            forgetWatermarks();
        }
    }

    private static void move(
            Map<TopicPartition, PartitionBuffer> from,
            Map<TopicPartition, PartitionBuffer> to,
            Predicate<String> topics) {
        for (PartitionBuffer buffer : List.copyOf(from.values())) {
            if (topics.test(buffer.partition.topic())) {
                from.remove(buffer.partition);
                to.put(buffer.partition, buffer);
            }
        }
    }

    /** Drops a partition's buffered records. Call it when the task has made the consumer seek in that partition. */
    public void onSeek(TopicPartition partition) {
        plain.replace(partition, new PartitionBuffer(partition));
        stepped.replace(partition, new PartitionBuffer(partition));
    }

    /** Moves the consumer back to a partition's first buffered record, and empties its buffer. Returns whether it had any records. */
    public boolean unread(TopicPartition partition) {
        long first = firstHeld(partition);
        if (first >= 0) {
            input.seek(partition, first);
            onSeek(partition);
        }
        return first >= 0;
    }

    /** Moves the consumer back to the first records of a poll, so that the next poll returns them again. */
    public void unread(ConsumerRecords<byte[], byte[]> polled) {
        polled.partitions()
                .forEach(each -> input.seek(each, polled.records(each).get(0).offset()));
    }

    /** Returns the first offset of a partition that is buffered, or was dropped by parking; negative if there is none. */
    public long firstHeld(TopicPartition partition) {
        PartitionBuffer buffer = plain.getOrDefault(partition, stepped.get(partition));
        return buffer == null ? PartitionBuffer.NONE : buffer.firstOffset();
    }

    /** Returns a live view of the topics in which a mirror's source batches have been seen. */
    public Set<String> mirroredTopics() {
        return Collections.unmodifiableSet(mirroredTopics);
    }

    public boolean hasRecords() {
        return hasPlainRecords() || hasSteppedRecords();
    }

    // The plain buffers.

    Collection<PartitionBuffer> plain() {
        return plain.values();
    }

    Set<TopicPartition> plainPartitions() {
        return plain.keySet();
    }

    PartitionBuffer plainBufferOf(TopicPartition partition) {
        return plain.computeIfAbsent(partition, PartitionBuffer::new);
    }

    boolean hasPlainRecords() {
        return plain.values().stream().anyMatch(buffer -> buffer.firstOffset() >= 0);
    }

    void addPlain(PartitionBuffer buffer, List<ConsumerRecord<byte[], byte[]>> records) {
        records.forEach(record -> buffer.add(record, corrections));
        if (buffer.mirror != null) {
            mirroredTopics.add(buffer.partition.topic());
        }
    }

    /** Returns the high watermarks of the plain partitions; an empty map if the brokers don't answer. */
    Map<TopicPartition, Long> plainEnds() {
        return Objects.requireNonNullElse(plain.isEmpty() ? null : input.highWatermarks(plain.keySet()), Map.of());
    }

    /** Returns whether the consumer has yet to reach one of these ends in a plain partition. */
    boolean isPlainBefore(Map<TopicPartition, Long> ends) {
        return plain.values().stream().anyMatch(buffer -> buffer.position(input) < buffer.endIn(ends));
    }

    // The stepped buffers. The methods below ignore the plain ones.

    Set<TopicPartition> steppedPartitions() {
        return stepped.keySet();
    }

    public Set<String> steppedTopics() {
        return stepped.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    long steppedBytes() {
        return stepped.values().stream().mapToLong(buffer -> buffer.bytes).sum();
    }

    boolean hasSteppedRecords() {
        return stepped.values().stream().anyMatch(buffer -> buffer.firstOffset() >= 0);
    }

    /**
     * Buffers the polled records of the partitions that are delivered in steps, and returns the records of all other partitions. Records for a parked buffer
     * are dropped. Records for an empty buffer go straight into {@code batch} if they all lie before {@code ends}.
     */
    ConsumerRecords<byte[], byte[]> take(
            ConsumerRecords<byte[], byte[]> polled,
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> others = new LinkedHashMap<>();
        for (TopicPartition partition : polled.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> records = polled.records(partition);
            PartitionBuffer buffer = stepped.get(partition);
            if (buffer == null) {
                others.put(partition, records);
            } else if (!buffer.isParked()) {
                buffer.mirror = SourceBatch.mirrorOf(records.get(records.size() - 1));
                if (buffer.mirror != null && SourceBatch.hasNumbers(input.unwrap(partition, records))) {
                    mirroredTopics.add(partition.topic());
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

    /** Returns whether the consumer has read each stepped partition up to its offset in {@code ends}. */
    boolean areRead(Map<TopicPartition, Long> ends) {
        return stepped.values().stream().allMatch(buffer -> Math.max(0, buffer.position(input)) >= buffer.endIn(ends));
    }

    /**
     * Returns the given end offsets, but with 0 in place of each end that lies beyond its partition's high watermark, so that no step waits for that end. Such
     * an end occurs when a topic is recreated while its writer is stopped.
     */
    Map<TopicPartition, Long> reachable(Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> watermarks = Objects.requireNonNullElse(input.highWatermarks(stepped.keySet()), ends);
        Map<TopicPartition, Long> kept = new HashMap<>(ends);
        kept.replaceAll((partition, end) -> watermarks.getOrDefault(partition, end) < end ? 0 : end);
        return kept;
    }

    boolean areReleased(Map<TopicPartition, Long> ends) {
        return bytesBefore(ends) == 0 && areRead(ends);
    }

    /** Returns the total bytes of the buffers that hold at least one record before their partition's offset in {@code ends}. */
    long bytesBefore(Map<TopicPartition, Long> ends) {
        return stepped.values().stream()
                .filter(buffer -> buffer.hasRecordBefore(buffer.endIn(ends)))
                .mapToLong(buffer -> buffer.bytes)
                .sum();
    }

    /** Returns whether a partition has an end above 0 in {@code ends}, but the consumer is still at offset 0 there, or at an unknown offset. */
    boolean lacksFirstRecord(Map<TopicPartition, Long> ends) {
        return stepped.values().stream().anyMatch(buffer -> buffer.endIn(ends) > 0 && buffer.position(input) <= 0);
    }

    /**
     * Moves buffered records that lie before {@code ends} into a batch, until the batch is full. The first batch of a step gets at least one record from each
     * partition that has such a record, even if the batch is already full.
     */
    void release(
            Map<TopicPartition, Long> ends,
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch,
            boolean isFirst) {
        long roomBytes = BATCH_BYTES;
        for (PartitionBuffer buffer : stepped.values()) {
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
        long share = shareOf(stepped.values());
        for (PartitionBuffer buffer : stepped.values()) {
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
