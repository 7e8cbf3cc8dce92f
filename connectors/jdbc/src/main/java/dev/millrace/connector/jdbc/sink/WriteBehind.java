package dev.millrace.connector.jdbc.sink;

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

    /** Rows in columns are few objects, so more of them can share the cost of a transaction. */
    static final int COLUMNAR_ROWS_MAX = 16_000;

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
    private final JdbcSinkConfig config;

    /** The batches that are not committed: those of the running transaction, and then the gathered ones. */
    private final List<List<SinkRecord>> batches = new ArrayList<>();

    private @Nullable BooleanSupplier running;
    private int runningBatches;
    private long runningBytes;

    private Chunk gathered = new Chunk();
    private long gatheredSinceMs;

    private boolean failed;
    private @Nullable JdbiException outage;
    private int lastSize;

    WriteBehind(SinkWriter writer, Partitions partitions, Sink.Host host, JdbcSinkConfig config) {
        this.writer = writer;
        this.partitions = partitions;
        this.host = host;
        this.config = config;
    }

    /** Takes a batch under load. After false, the caller calls {@link #finish} and writes the batch. */
    boolean offer(List<SinkRecord> records) {
        // A small batch between large ones is the rest of a fetch.
        int size = batches.isEmpty() ? Math.min(lastSize, records.size()) : Math.max(lastSize, records.size());
        lastSize = records.size();
        if (failed || records.isEmpty() || size < LOAD_RECORDS || !partitions.continueWith(records)) {
            return false;
        }
        Chunk rows = writer.chunkOf(records);
        if (rows != null && gathered.size() + rows.size() > config.gatheredRowsMax(gathered.staysColumnarWith(rows))) {
            startGathered();
        }
        if (rows == null || failed) {
            return false;
        }
        gather(records, rows);

        if (isDue()) {
            startGathered();
        }
        if (runningBytes > host.heldBytesMax()) {
            awaitRunning(); // A mirror's large transaction leaves no memory for the next one.
        }
        return true;
    }

    private void gather(List<SinkRecord> records, Chunk rows) {
        if (gathered.isEmpty()) {
            gatheredSinceMs = host.clockMs().getAsLong();
        }
        batches.add(records);
        gathered.add(rows);
        HELD_BYTES.addAndGet(rows.heapBytes());
    }

    private boolean isDue() {
        return gathered.size() >= config.gatheredRowsMax(gathered.isColumnar())
                || gathered.heapBytes() >= host.heldBytesMax() / TRANSACTIONS_PER_MEMORY
                || HELD_BYTES.get() >= host.heldBytesMax()
                || host.clockMs().getAsLong() - gatheredSinceMs >= GATHER_MS_MAX;
    }

    private void startGathered() {
        if (gathered.isEmpty()) {
            return;
        }
        awaitRunning();
        if (!failed) {
            running = writer.start(gathered);
            runningBatches = batches.size();
            runningBytes = gathered.heapBytes();
            gathered = new Chunk();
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
        HELD_BYTES.addAndGet(-gathered.heapBytes());
        gathered = new Chunk();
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
