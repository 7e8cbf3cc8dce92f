package dev.millrace.connect.whole;

import dev.millrace.connect.mirror.PartitionReader;
import dev.millrace.connect.whole.PartitionBuffer.Ends;
import dev.millrace.connect.whole.PartitionBuffer.Run;
import dev.millrace.rows.consumer.FetchedBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which consumed records a sink gets next, so that each batch has only whole {@link SourceBatch}es, in the order of their numbers. This class handles
 * the topics without positions; {@link SinkSteps} handles the others.
 *
 * <p>As a rule, a source batch is written in one Kafka transaction, so a consumer sees its first record only after all its records are written. All its records
 * therefore lie below any high watermarks that are looked up afterwards. A source batch is whole when each partition has either been read up to its watermark,
 * or has delivered a record of another source batch. This test looks only at the buffered records, and remembers no earlier numbers. So it still works after a
 * seek, or when a mirror's numbers go back.
 *
 * <p>A partition that is read far ahead of the others is parked: the consumer seeks to the partition's end, and seeks back when the records are needed. The
 * partition is not paused, because the consumer would keep a whole fetch in memory for each paused partition. Task's thread only.
 */
public final class WholeTransactions {

    /** The sink's consumer and its brokers. */
    public interface Input extends PartitionReader {
        /** Returns a negative number if the position is not known yet. */
        long position(TopicPartition partition);

        void seek(TopicPartition partition, long offset);

        /** Returns polled records as a {@link FetchedBlock} if they are one, and else unchanged. */
        default List<ConsumerRecord<byte[], byte[]>> unwrap(
                TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
            return records;
        }

        /** Returns whether the connector has paused a partition. No source batch waits for it. */
        boolean isPaused(TopicPartition partition);

        /** Returns null if the brokers don't answer. */
        @Nullable
        Map<TopicPartition, Long> highWatermarks(Set<TopicPartition> partitions);
    }

    private static final Logger LOG = LoggerFactory.getLogger(WholeTransactions.class);

    /** The size at which the records for one call of the connector are enough. A {@link SourceBatch} is never cut, so the last one may exceed it. */
    static final long BATCH_BYTES = 2_000_000;

    /** The most offsets that one poll covers: 500 records, each followed by a commit marker. */
    private static final int POLL_OFFSETS = 1_000;

    private final Input input;
    private final HeldMemory memory;
    private final Corrections corrections;
    private final Map<TopicPartition, PartitionBuffer> buffers = new LinkedHashMap<>();
    private final SteppedBuffers stepped;

    /** For each mirror, the last source batch that was too large for the memory, and is delivered in parts. */
    private final Map<String, SourceBatch> inParts = new HashMap<>();

    private final Set<String> topics = new HashSet<>();

    private Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new LinkedHashMap<>();
    private long batchBytes;
    private long reservedBytes;
    private boolean hasPartitions;
    private boolean holding;

    /**
     * How many more times {@link #keepFetchesShort} may resume a partition before further records are released. Without this limit, the task would spin while a
     * source batch waits for an open Kafka transaction.
     */
    private int readsAheadLeft;

    private long turn;
    private long askedTurn;
    private @Nullable Ends ends;

    public WholeTransactions(Input input, HeldMemory memory) {
        this.input = input;
        this.memory = memory;
        this.corrections = new Corrections(input);
        this.stepped = new SteppedBuffers(input, memory, corrections, topics::add);
    }

    SteppedBuffers stepped() {
        return stepped;
    }

    public Corrections corrections() {
        return corrections;
    }

    /** Starts the search for a later version of a row that the target has refused. Returns false if none can help, as for a row that no mirror wrote. */
    public boolean awaitCorrection(TopicPartition partition, long offset) {
        PartitionBuffer buffer = buffers.get(partition);
        return (buffer == null ? stepped.get(partition) != null : buffer.mirror != null)
                && corrections.await(partition, offset);
    }

    public void onAssigned(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> buffers.put(partition, new PartitionBuffer(partition)));
        buffers.values().forEach(buffer -> buffer.runs.forEach(run -> run.ends = null));
        countAsSink();
    }

    public void onRevoked(Collection<TopicPartition> partitions) {
        partitions.forEach(buffers::remove);
        partitions.forEach(stepped.partitions()::remove);
        corrections.onRevoked(partitions);
        reserve(0);
        countAsSink();
    }

    private void countAsSink() {
        boolean hadPartitions = hasPartitions;
        hasPartitions = !buffers.isEmpty() || !stepped.partitions().isEmpty();
        if (hasPartitions != hadPartitions) {
            memory.addSinks(hasPartitions ? 1 : -1);
        }
    }

    /** Drops the records of a partition in which the task has moved the consumer. */
    public void onSeek(TopicPartition partition) {
        buffers.replace(partition, new PartitionBuffer(partition));
        stepped.onSeek(partition);
    }

    /**
     * Moves the buffers of topics that have gained positions to {@link #stepped}, and takes back the buffers of topics that have lost them. Returns the topics
     * that are now delivered in steps.
     */
    Set<String> sortBuffers(Predicate<String> isStepped) {
        holding |= stepped.exchange(buffers, isStepped);
        return steppedTopics();
    }

    public Set<String> steppedTopics() {
        return stepped.partitions().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    }

    Set<TopicPartition> plainPartitions() {
        return buffers.keySet();
    }

    /** Returns the high watermarks of the partitions that are not delivered in steps; an empty map if the brokers don't answer. */
    Map<TopicPartition, Long> plainEnds() {
        return Objects.requireNonNullElse(buffers.isEmpty() ? null : input.highWatermarks(buffers.keySet()), Map.of());
    }

    boolean isBefore(Map<TopicPartition, Long> plainEnds) {
        return buffers.values().stream().anyMatch(buffer -> buffer.position(input) < buffer.endIn(plainEnds));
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

    /** Returns the first offset that is read and not released; negative if there is none. */
    public long firstHeld(TopicPartition partition) {
        PartitionBuffer buffer = buffers.getOrDefault(partition, stepped.get(partition));
        return buffer == null ? PartitionBuffer.NONE : buffer.firstOffset();
    }

    /** Returns a live view of the topics in which a mirror's source batches have been seen. */
    public Set<String> topics() {
        return Collections.unmodifiableSet(topics);
    }

    long heldBytes() {
        return buffers.values().stream().mapToLong(buffer -> buffer.bytes).sum();
    }

    public boolean isHolding() {
        return holding || stepped.isHolding();
    }

    /** Returns whether the last batch was full, so that {@link #next} must be called again without a poll. */
    public boolean hasMore() {
        return holding && batchBytes >= BATCH_BYTES;
    }

    /** Takes the records of a poll, and returns the next batch. */
    public ConsumerRecords<byte[], byte[]> next(ConsumerRecords<byte[], byte[]> polled) {
        turn++;
        batchBytes = 0;
        polled.partitions().forEach(partition -> add(partition, polled.records(partition)));
        if (holding) {
            buffers.keySet().stream().filter(input::isPaused).toList().forEach(this::unread);
            while (batchBytes < BATCH_BYTES && releaseNext()) {
                readsAheadLeft = 2 * buffers.size();
            }
            if (!hasMore()) {
                steer();
            }
            holding = buffers.values().stream().anyMatch(buffer -> buffer.firstOffset() >= 0);
        } else {
            reserve(0);
        }
        var released = new ConsumerRecords<>(batch, Map.of());
        batch = new LinkedHashMap<>();
        return released;
    }

    private void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        PartitionBuffer buffer = buffers.computeIfAbsent(partition, PartitionBuffer::new);
        if (buffer.isParked()) {
            return;
        }
        buffer.mirror = SourceBatch.mirrorOf(records.get(records.size() - 1));
        buffer.arrivalTurn = turn;
        if (buffer.runs.isEmpty() && !SourceBatch.hasNumbers(input.unwrap(partition, records))) {
            batch.put(partition, records);
        } else {
            records.forEach(record -> buffer.add(record, corrections));
            if (buffer.mirror != null) {
                topics.add(partition.topic());
            }
            holding = true;
        }
    }

    /** Adds the next records that are ready to the batch. Returns false if none are ready. */
    private boolean releaseNext() {
        if (release(null, BATCH_BYTES)) {
            return true;
        }
        Collection<SourceBatch> next = nextSourceBatches();
        reserve(batchBytes + next.stream().mapToLong(this::bytesOf).sum());
        for (SourceBatch sourceBatch : next) {
            if (sourceBatch.equals(inParts.get(sourceBatch.mirror()))) {
                return release(sourceBatch, BATCH_BYTES);
            }
            if (isWhole(sourceBatch)) {
                return release(sourceBatch, Long.MAX_VALUE);
            }
            if (batchBytes == 0 && memory.refuses(bytesOf(sourceBatch))) {
                LOG.warn(
                        "A transaction of {} is too large for the memory, so readers of the target see it arrive in parts; raise MILLRACE_HEAP if they must not.",
                        sourceBatch.mirror());
                inParts.put(sourceBatch.mirror(), sourceBatch);
                return true;
            }
        }
        return false;
    }

    private boolean release(@Nullable SourceBatch sourceBatch, long batchBytesMax) {
        long before = batchBytes;
        for (PartitionBuffer buffer : buffers.values()) {
            if (buffer.startsWith(sourceBatch) && batchBytes < batchBytesMax) {
                batchBytes += buffer.release(
                        batch.computeIfAbsent(buffer.partition, absent -> new ArrayList<>()),
                        batchBytesMax - batchBytes,
                        Long.MAX_VALUE);
            }
        }
        return batchBytes > before;
    }

    /**
     * Returns the source batch to deliver next for each mirror. That is the one with the lowest number among the source batches at the heads of the buffers.
     */
    private Collection<SourceBatch> nextSourceBatches() {
        Map<String, SourceBatch> next = new LinkedHashMap<>();
        for (PartitionBuffer buffer : buffers.values()) {
            SourceBatch sourceBatch = buffer.runs.isEmpty() ? null : buffer.runs.getFirst().sourceBatch;
            if (sourceBatch != null) {
                next.merge(
                        sourceBatch.mirror(),
                        sourceBatch,
                        (one, other) -> one.number() <= other.number() ? one : other);
            }
        }
        return next.values();
    }

    private List<Run> runsOf(SourceBatch sourceBatch) {
        return buffers.values().stream()
                .filter(buffer -> buffer.startsWith(sourceBatch))
                .map(buffer -> buffer.runs.getFirst())
                .toList();
    }

    private long bytesOf(SourceBatch sourceBatch) {
        return runsOf(sourceBatch).stream().mapToLong(run -> run.bytes).sum();
    }

    private void reserve(long bytes) {
        memory.add(bytes - reservedBytes);
        reservedBytes = bytes;
    }

    private boolean isWhole(SourceBatch sourceBatch) {
        Ends limits = runsOf(sourceBatch).stream()
                .map(run -> run.ends)
                .filter(Objects::nonNull)
                .min(Comparator.comparingLong(Ends::turn))
                .orElseGet(this::currentEnds);
        return limits != null
                && buffers.values().stream()
                        .noneMatch(buffer ->
                                mayContinue(buffer, sourceBatch, limits) && buffer.position(input) < limits.of(buffer));
    }

    private boolean mayContinue(PartitionBuffer buffer, SourceBatch sourceBatch, Ends limits) {
        if (!buffer.runs.isEmpty()) {
            return buffer.runs.size() == 1 && buffer.startsWith(sourceBatch);
        }
        // An empty buffer may still get records of this source batch if the same mirror wrote its last record. If no
        // mirror wrote that record, the topic's source may have become a mirror since. So only a record that arrived in
        // or after the turn of the watermarks' lookup rules the partition out.
        return !input.isPaused(buffer.partition)
                && (buffer.mirror == null
                        ? buffer.arrivalTurn < limits.turn()
                        : buffer.mirror.equals(sourceBatch.mirror()));
    }

    /** Returns the high watermarks, or null if the brokers don't answer. It asks them at most once in a turn of the task's loop. */
    private @Nullable Ends currentEnds() {
        if (askedTurn != turn) {
            askedTurn = turn;
            Map<TopicPartition, Long> offsets = input.highWatermarks(buffers.keySet());
            ends = offsets == null ? null : new Ends(turn, offsets);
            for (PartitionBuffer buffer : buffers.values()) {
                buffer.runs.forEach(run -> run.ends = run.ends == null ? ends : run.ends);
            }
        }
        return ends;
    }

    /** Parks the buffers that are far ahead, and reads on in those that the next source batches need. */
    private void steer() {
        Collection<SourceBatch> next = nextSourceBatches();
        long share = memory.shareOf(buffers.values());
        for (PartitionBuffer buffer : buffers.values()) {
            Run first = buffer.runs.peekFirst();
            long needed = first != null && next.contains(first.sourceBatch) ? first.bytes : 0;
            long ahead = buffer.bytes - needed;
            if (ahead == 0) {
                buffer.resume(input);
            } else if (ahead > (buffer.arrivalTurn == turn ? share : 2 * share)) {
                Ends current = buffer.isParked() ? null : currentEnds();
                buffer.park(needed + share * 3 / 2);
                if (current != null) {
                    input.seek(buffer.partition, current.of(buffer));
                }
            }
        }
        keepFetchesShort();
    }

    /**
     * Resumes one parked partition when all unparked partitions are read almost to their ends. The consumer's next fetch would otherwise find no records, and
     * the task would lose time until that fetch times out.
     */
    private void keepFetchesShort() {
        Ends known = ends;
        if (known == null) {
            return;
        }
        PartitionBuffer parked = buffers.values().stream()
                .filter(PartitionBuffer::isParked)
                .max(Comparator.comparingLong(buffer -> known.of(buffer) - buffer.parkedAt))
                .orElse(null);
        if (readsAheadLeft > 0
                && parked != null
                && buffers.values().stream()
                        .allMatch(buffer ->
                                buffer.isParked() || known.of(buffer) - buffer.position(input) <= POLL_OFFSETS)) {
            readsAheadLeft--;
            parked.resume(input);
        }
    }
}
