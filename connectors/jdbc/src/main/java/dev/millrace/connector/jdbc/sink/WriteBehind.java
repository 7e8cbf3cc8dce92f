package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.sink.row.SinkRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Under load, gathers batches for one transaction while the database works on the one before.
 *
 * <p>It handles success only. After any failure it keeps the batches that are not committed, and {@link #finish} has them
 * written one by one, as without load. Nothing else may write rows or reload offsets before that. Task's thread only.
 */
final class WriteBehind implements AutoCloseable {

    /** Larger transactions save the database little, and each collection of the young generation copies their rows. */
    static final int ROWS_MAX = 6_000;

    /** Two batches of this size in a row are load. */
    static final int LOAD_RECORDS = 250;

    /** Lets tasks that share a core fill their transactions too. */
    private static final long GATHER_MS_MAX = 500;

    /** Leaves room for the running transaction and the next one, and for a batch beyond the limit in each. */
    static final int TRANSACTIONS_PER_MEMORY = 3;

    /** The memory that all tasks of this worker hold. Beyond the limit, they gather nothing. */
    static final AtomicLong HELD_BYTES = new AtomicLong();

    private final SinkWriter writer;
    private final Partitions partitions;
    private final Sink.Host host;
    private final int rowsMax;

    /** The batches that are not committed: those of the running transaction, and then the gathered ones. */
    private final List<List<SinkRecord>> batches = new ArrayList<>();

    private @Nullable BooleanSupplier running;
    private int runningBatches;
    private long runningBytes;

    private List<SinkRow> gathered = new ArrayList<>();

    /** The last records of the gathered batches, for each partition. The marks move past these. */
    private final List<SinkRecord> gatheredEnds = new ArrayList<>();

    private long gatheredBytes;
    private long gatheredSinceMs;

    private boolean failed;
    private @Nullable JdbiException outage;
    private int lastSize;

    WriteBehind(SinkWriter writer, Partitions partitions, Sink.Host host, int rowsMax) {
        this.writer = writer;
        this.partitions = partitions;
        this.host = host;
        this.rowsMax = rowsMax;
    }

    /** Takes a batch under load. After false, the caller calls {@link #finish} and writes the batch. */
    boolean offer(List<SinkRecord> records) {
        // A small batch between large ones is the rest of a fetch.
        int size = batches.isEmpty() ? Math.min(lastSize, records.size()) : Math.max(lastSize, records.size());
        lastSize = records.size();
        List<SinkRecord> ends =
                failed || records.isEmpty() || size < LOAD_RECORDS ? null : partitions.continueWith(records);
        if (ends == null) {
            return false;
        }
        List<SinkRow> rows = writer.rowsOf(records);
        if (rows != null && gathered.size() + rows.size() > rowsMax) {
            startGathered();
        }
        if (rows == null || failed) {
            return false;
        }
        gather(records, rows);
        gatheredEnds.addAll(ends);
        if (isDue()) {
            startGathered();
        }
        if (runningBytes > host.heldBytesMax()) {
            awaitRunning(); // A mirror's large transaction leaves no memory for the next one.
        }
        return true;
    }

    private void gather(List<SinkRecord> records, List<SinkRow> rows) {
        if (gathered.isEmpty()) {
            gatheredSinceMs = host.clockMs().getAsLong();
        }
        long bytes = 0;
        for (SinkRow row : rows) {
            bytes += row.heapBytes();
        }
        batches.add(records);
        gathered.addAll(rows);
        gatheredBytes += bytes;
        HELD_BYTES.addAndGet(bytes);
    }

    private boolean isDue() {
        return gathered.size() >= rowsMax
                || gatheredBytes >= host.heldBytesMax() / TRANSACTIONS_PER_MEMORY
                || HELD_BYTES.get() >= host.heldBytesMax()
                || host.clockMs().getAsLong() - gatheredSinceMs >= GATHER_MS_MAX;
    }

    private void startGathered() {
        if (gathered.isEmpty()) {
            return;
        }
        awaitRunning();
        if (!failed) {
            running = writer.start(batches, gatheredEnds, gathered);
            runningBatches = batches.size();
            runningBytes = gatheredBytes;
            gathered = new ArrayList<>(gathered.size());
            gatheredEnds.clear();
            gatheredBytes = 0;
        }
    }

    private void awaitRunning() {
        BooleanSupplier transaction = running;
        if (transaction == null) {
            return;
        }
        running = null;
        failed = true;
        try {
            failed = !transaction.getAsBoolean();
        } catch (JdbiException e) {
            outage = e;
        } finally {
            HELD_BYTES.addAndGet(-runningBytes);
            runningBytes = 0;
            if (failed) {
                dropGathered();
            } else {
                batches.subList(0, runningBatches).clear();
            }
        }
    }

    private void dropGathered() {
        HELD_BYTES.addAndGet(-gatheredBytes);
        gatheredBytes = 0;
        gathered.clear();
        gatheredEnds.clear();
    }

    /** Tries to commit all batches. A failure is left to {@link #finish}. */
    private void commit() {
        startGathered();
        awaitRunning();
    }

    /**
     * Returns when no batch is left.
     *
     * @param write writes a batch whose transaction has failed; if it throws, the batch stays
     * @throws JdbiException when the database has failed
     */
    void finish(Consumer<List<SinkRecord>> write) {
        commit();
        JdbiException failure = outage;
        outage = null;
        if (failure != null) {
            throw failure;
        }
        while (!batches.isEmpty()) {
            write.accept(batches.get(0));
            batches.remove(0);
        }
        failed = false;
    }

    /** Commits if it can, and returns the offsets that the worker may commit: none beyond a record that is left. */
    Map<TopicPartition, OffsetAndMetadata> written(Map<TopicPartition, OffsetAndMetadata> delivered) {
        commit();
        Map<TopicPartition, OffsetAndMetadata> written = new HashMap<>(delivered);
        for (List<SinkRecord> batch : batches) {
            for (SinkRecord record : batch) {
                long left = record.originalKafkaOffset();
                written.computeIfPresent(
                        Progress.partition(record),
                        (partition, offset) -> left < offset.offset() ? new OffsetAndMetadata(left) : offset);
            }
        }
        return written;
    }

    /** Commits if it can, and forgets the records that are left of these partitions. */
    void release(Collection<TopicPartition> released) {
        commit();
        batches.replaceAll(batch -> batch.stream()
                .filter(record -> !released.contains(Progress.partition(record)))
                .toList());
    }

    @Override
    public void close() {
        HELD_BYTES.addAndGet(-runningBytes);
        runningBytes = 0;
        dropGathered();
    }
}
