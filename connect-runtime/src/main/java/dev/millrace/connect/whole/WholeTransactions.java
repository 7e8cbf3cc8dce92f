package dev.millrace.connect.whole;

import static dev.millrace.connect.whole.SinkBuffers.BATCH_BYTES;

import dev.millrace.connect.whole.PartitionBuffer.Ends;
import dev.millrace.connect.whole.PartitionBuffer.Run;
import dev.millrace.rows.contract.problem.Code;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Decides which consumed records a sink gets next, so that each batch has whole {@link SourceBatch}es, in the order of their numbers. Only a source batch that
 * is too large for the memory is split. This class handles the topics without positions; {@link SinkSteps} handles the others.
 *
 * <p>As a rule, a source batch is written in one Kafka transaction, so a consumer sees its first record only after all its records are written. If the high
 * watermarks are looked up after that first record has arrived, the whole source batch therefore lies below them. A source batch is whole when each partition
 * that may have its records is read up to its watermark, or to a record of another source batch. This test does not depend on the numbers of the source batches
 * that were delivered before. So it still works after a seek, or when a mirror numbers its source batches from a lower value again.
 *
 * <p>A partition that is read far ahead of the others is parked: the consumer seeks to the partition's end, and seeks back when the records are needed. The
 * partition is not paused, because the consumer would keep a whole fetch in memory for each paused partition. Task's thread only.
 */
final class WholeTransactions {

    /**
     * A partition within this many offsets of its end counts as almost read. One poll of 500 records can span that many offsets, if each record is followed by
     * the commit marker of a Kafka transaction.
     */
    private static final int POLL_OFFSETS = 1_000;

    private final SinkBuffers buffers;
    private final SinkBuffers.Input input;
    private final HeldMemory memory;

    /** For each mirror, the last source batch that was too large for the memory, and is delivered in parts. */
    private final Map<String, SourceBatch> inParts = new HashMap<>();

    private Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new LinkedHashMap<>();
    private long batchBytes;

    /**
     * How many more times {@link #keepFetchesShort} may resume a parked partition. The count is refilled whenever records are released. Without this limit, the
     * task would park and resume partitions in a busy loop while a source batch waits for an open Kafka transaction.
     */
    private int readsAheadLeft;

    private long turn;
    private long askedTurn;
    private @Nullable Ends ends;

    WholeTransactions(SinkBuffers buffers) {
        this.buffers = buffers;
        this.input = buffers.input;
        this.memory = buffers.memory;
    }

    /** Returns whether the last batch was full, so that {@link #next} must be called again without a poll. */
    boolean hasMore() {
        return batchBytes >= BATCH_BYTES && buffers.hasPlainRecords();
    }

    /** Takes the records of a poll, and returns the next batch. */
    ConsumerRecords<byte[], byte[]> next(ConsumerRecords<byte[], byte[]> polled) {
        turn++;
        batchBytes = 0;
        polled.partitions().forEach(partition -> add(partition, polled.records(partition)));
        if (buffers.hasPlainRecords()) {
            buffers.plainPartitions().stream().filter(input::isPaused).toList().forEach(buffers::unread);
            while (batchBytes < BATCH_BYTES && releaseNext()) {
                readsAheadLeft = 2 * buffers.plain().size();
            }
            if (!hasMore()) {
                steer();
            }
        } else {
            buffers.reserve(0);
        }
        var released = new ConsumerRecords<>(batch, Map.of());
        batch = new LinkedHashMap<>();
        return released;
    }

    private void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        PartitionBuffer buffer = buffers.plainBufferOf(partition);
        if (buffer.isParked()) {
            return;
        }
        buffer.mirror = SourceBatch.mirrorOf(records.get(records.size() - 1));
        buffer.arrivalTurn = turn;
        if (buffer.runs.isEmpty() && !SourceBatch.hasNumbers(input.unwrap(partition, records))) {
            batch.put(partition, records);
        } else {
            buffers.addPlain(buffer, records);
        }
    }

    /** Adds the next records that are ready to the batch. Returns false if none are ready. */
    private boolean releaseNext() {
        if (release(null, BATCH_BYTES)) {
            return true;
        }
        Collection<SourceBatch> next = nextSourceBatches();
        buffers.reserve(batchBytes + next.stream().mapToLong(this::bytesOf).sum());
        for (SourceBatch sourceBatch : next) {
            if (sourceBatch.equals(inParts.get(sourceBatch.mirror()))) {
                return release(sourceBatch, BATCH_BYTES);
            }
            if (isWhole(sourceBatch)) {
                return release(sourceBatch, Long.MAX_VALUE);
            }
            if (batchBytes == 0 && memory.refuses(bytesOf(sourceBatch))) {
                Code.INCOMPLETE_TARGET.warn(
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
        for (PartitionBuffer buffer : buffers.plain()) {
            if (buffer.startsWith(sourceBatch) && batchBytes < batchBytesMax) {
                batchBytes += buffer.release(
                        batch.computeIfAbsent(buffer.partition, absent -> new ArrayList<>()),
                        batchBytesMax - batchBytes,
                        Long.MAX_VALUE);
            }
        }
        return batchBytes > before;
    }

    /** Returns the next source batch of each mirror: the one with the lowest number among those at the heads of the buffers. */
    private Collection<SourceBatch> nextSourceBatches() {
        Map<String, SourceBatch> next = new LinkedHashMap<>();
        for (PartitionBuffer buffer : buffers.plain()) {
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
        return buffers.plain().stream()
                .filter(buffer -> buffer.startsWith(sourceBatch))
                .map(buffer -> buffer.runs.getFirst())
                .toList();
    }

    private long bytesOf(SourceBatch sourceBatch) {
        return runsOf(sourceBatch).stream().mapToLong(run -> run.bytes).sum();
    }

    private boolean isWhole(SourceBatch sourceBatch) {
        Ends limits = runsOf(sourceBatch).stream()
                .map(run -> run.ends)
                .filter(Objects::nonNull)
                .min(Comparator.comparingLong(Ends::turn))
                .orElseGet(this::currentEnds);
        return limits != null
                && buffers.plain().stream()
                        .noneMatch(buffer ->
                                mayContinue(buffer, sourceBatch, limits) && buffer.position(input) < limits.of(buffer));
    }

    private boolean mayContinue(PartitionBuffer buffer, SourceBatch sourceBatch, Ends limits) {
        if (!buffer.runs.isEmpty()) {
            return buffer.runs.size() == 1 && buffer.startsWith(sourceBatch);
        }
        // The buffer is empty, so judge by the partition's last polled record. If no mirror wrote that record, the
        // topic's source may have become a mirror since, so the partition may continue the source batch. This is ruled
        // out if the record arrived in the turn that looked up the watermarks, or later. If a mirror wrote the record,
        // the partition may continue a source batch of that mirror.
        return !input.isPaused(buffer.partition)
                && (buffer.mirror == null
                        ? buffer.arrivalTurn < limits.turn()
                        : buffer.mirror.equals(sourceBatch.mirror()));
    }

    /** Returns the high watermarks, or null if the brokers don't answer. It asks them at most once in a turn of the task's loop. */
    private @Nullable Ends currentEnds() {
        if (askedTurn != turn) {
            askedTurn = turn;
            Map<TopicPartition, Long> offsets = input.highWatermarks(buffers.plainPartitions());
            ends = offsets == null ? null : new Ends(turn, offsets);
            for (PartitionBuffer buffer : buffers.plain()) {
                buffer.runs.forEach(run -> run.ends = run.ends == null ? ends : run.ends);
            }
        }
        return ends;
    }

    /**
     * Limits reading ahead. A partition's buffered records are ahead unless they belong to a source batch that is due next. A partition is parked if such
     * records exceed its share of the memory, or twice its share if this poll has brought it none. It is resumed when it has no such records left.
     */
    private void steer() {
        Collection<SourceBatch> next = nextSourceBatches();
        long share = buffers.shareOf(buffers.plain());
        for (PartitionBuffer buffer : buffers.plain()) {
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
        PartitionBuffer parked = buffers.plain().stream()
                .filter(PartitionBuffer::isParked)
                .max(Comparator.comparingLong(buffer -> known.of(buffer) - buffer.parkedAt))
                .orElse(null);
        if (readsAheadLeft > 0
                && parked != null
                && buffers.plain().stream()
                        .allMatch(buffer ->
                                buffer.isParked() || known.of(buffer) - buffer.position(input) <= POLL_OFFSETS)) {
            readsAheadLeft--;
            parked.resume(input);
        }
    }
}
