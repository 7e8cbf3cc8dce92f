package dev.millrace.broker.metadata.quorum;

import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.ReplayedBatch;
import dev.millrace.broker.log.batch.AppendOrigin;
import dev.millrace.broker.log.batch.BatchBuilder;
import dev.millrace.broker.log.config.CorruptionPolicy;
import dev.millrace.broker.log.config.LogConfig;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.DiskFullException;
import dev.millrace.broker.metadata.ClusterMetadata;
import dev.millrace.broker.metadata.MetadataEntry;
import dev.millrace.broker.metadata.MetadataLog;
import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.metadata.controller.ControllerSettings;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.statemachine.Loop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the metadata log of a standalone node. An entry counts as committed once it is flushed to disk; entries
 * that arrive during a flush share the next one. Metadata loop only; flushes run on the disk pool.
 */
public final class SingleNodeMetadataLog implements MetadataLog {

    private static final Logger LOG = LoggerFactory.getLogger(SingleNodeMetadataLog.class);

    /** The log's directory in metadata.log.dir; the same as in Kafka. */
    public static final String DIRECTORY = "__cluster_metadata-0";

    private static final int SEGMENT_BYTES = 64 << 20;
    private static final int ENTRY_BYTES_MAX = 32 << 20;
    private static final int BATCH_BYTES_MAX = 1 << 20;
    private static final int BATCH_OVERHEAD_BYTES_MAX = 1 << 10;

    /** An entry that waits for the next write. */
    private record Waiting(MetadataEntry entry, byte[] bytes) {}

    private final Loop loop;
    private final Executor diskPool;
    private final Disk disk;
    private final PartitionLog log;
    private final String description;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final List<MetadataEntry> unflushed = new ArrayList<>();
    private @Nullable Listener listener;
    private boolean closed;
    private int epoch;
    private @Nullable IOException failure;

    /** Set when the last write failed because the disk is full. Its entries are dropped; later ones may succeed. */
    private @Nullable DiskFullException full;

    private boolean fullDiskLogged;

    private SingleNodeMetadataLog(Loop loop, Executor diskPool, Disk disk, PartitionLog log) {
        this.loop = loop;
        this.diskPool = diskPool;
        this.disk = disk;
        this.log = log;
        this.description = disk.describe(DIRECTORY);
    }

    /**
     * Opens the log, or creates it. Blocks on disk I/O; any thread.
     *
     * @param disk metadata.log.dir
     * @throws IOException when the log can't be opened; names the directory
     */
    public static SingleNodeMetadataLog open(Disk disk, Loop loop, Executor diskPool) throws IOException {
        LogConfig config = LogConfig.unlimited(SEGMENT_BYTES, ENTRY_BYTES_MAX);
        PartitionLog log = PartitionLog.open(disk, DIRECTORY, config, loop.nowMs(), CorruptionPolicy.REFUSE);
        return new SingleNodeMetadataLog(loop, diskPool, disk, log);
    }

    /** Returns the image that the log leads to. Blocks on disk I/O; any thread. */
    public static ClusterImage readImage(Disk disk, String clusterId, Loop loop) throws IOException {
        try (SingleNodeMetadataLog log = open(disk, loop, Runnable::run)) {
            ClusterMetadata replayed = new ClusterMetadata(
                    loop,
                    log,
                    new Controller(ClusterImage.empty(clusterId), ControllerSettings.DEFAULT, () -> Uuid.ZERO_UUID));
            replayed.start(() -> {});
            return replayed.image();
        }
    }

    @Override
    public void start(Listener newListener) throws IOException {
        listener = newListener;
        try {
            log.replay(log.logStartOffset(), batch -> deliver(newListener, batch));
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        epoch = log.latestEpoch().orElse(-1) + 1;
        newListener.onLeading(epoch);
    }

    private void deliver(Listener to, ReplayedBatch batch) {
        for (ReplayedBatch.KeyValue record : batch.records()) {
            to.onCommitted(decode(record));
        }
        if (batch.marker() != null) {
            throw unreadable(new IOException("it was not written by Millrace"));
        }
    }

    private MetadataEntry decode(ReplayedBatch.KeyValue record) {
        try {
            ByteBuffer value = record.value();
            if (value == null) {
                throw new IOException("the record at offset " + record.offset() + " is empty");
            }
            return MetadataEventCodec.decode(value.slice());
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private UncheckedIOException unreadable(IOException cause) {
        return new UncheckedIOException(new IOException(
                "The metadata log in " + description + " can't be read: " + cause.getMessage()
                        + ". Point log.dirs at another directory, or restore this one.",
                cause));
    }

    @Override
    public void append(MetadataEntry entry) {
        if (failure != null || closed) {
            throw unavailable();
        }
        byte[] bytes = MetadataEventCodec.encode(entry);
        if (bytes.length > ENTRY_BYTES_MAX - BATCH_OVERHEAD_BYTES_MAX) {
            throw new RecordTooLargeException(
                    "The change takes " + bytes.length + " bytes in the metadata log, which allows "
                            + (ENTRY_BYTES_MAX >> 20) + " MiB: split the request.");
        }
        waiting.addLast(new Waiting(entry, bytes));
        maybeWrite();
        if (failure != null) {
            throw unavailable();
        }
        DiskFullException diskFull = full;
        if (diskFull != null) {
            full = null;
            throw new KafkaStorageException(
                    "The disk of the metadata log in " + description + " is full: " + diskFull.getMessage(), diskFull);
        }
    }

    private ApiException unavailable() {
        return new KafkaStorageException("The metadata log in " + description + " is not available.", failure);
    }

    /**
     * Writes one batch at a time. A crash can then damage only the last batch, so damage before it always has another
     * cause.
     */
    private void maybeWrite() {
        if (!unflushed.isEmpty() || waiting.isEmpty()) {
            return;
        }
        int term = waiting.getFirst().entry.controllerEpoch();
        List<BatchBuilder.KeyValue> records = new ArrayList<>();
        for (long bytes = 0; !waiting.isEmpty(); ) {
            Waiting next = waiting.getFirst();
            bytes += next.bytes.length;
            if (next.entry.controllerEpoch() != term || (bytes > BATCH_BYTES_MAX && !records.isEmpty())) {
                break;
            }
            records.add(new BatchBuilder.KeyValue(null, next.bytes));
            unflushed.add(waiting.removeFirst().entry);
        }
        try {
            log.append(BatchBuilder.batch(records, loop.nowMs()), AppendOrigin.COORDINATOR, term, loop.nowMs());
        } catch (DiskFullException e) {
            unflushed.clear();
            waiting.clear();
            full = e;
            logFullDisk(e);
            return;
        } catch (IOException e) {
            fail(e);
            return;
        }
        if (fullDiskLogged) {
            fullDiskLogged = false;
            LOG.info("disk has space again directory={}", description);
        }
        diskPool.execute(() -> {
            try {
                flush();
                loop.execute(this::onFlushed);
            } catch (IOException e) {
                loop.execute(() -> fail(e));
            }
        });
    }

    private void flush() throws IOException {
        try {
            log.flush();
        } catch (DiskFullException e) {
            // The disk is too full for the checkpoint, but the entries are flushed.
            LOG.debug("no space for a checkpoint directory={}", description, e);
        }
        if (!disk.exists(DIRECTORY)) {
            // Open files survive the deletion of their directory, but flushed data is lost when the process ends.
            throw new IOException(description + " is gone");
        }
    }

    private void logFullDisk(DiskFullException cause) {
        if (!fullDiskLogged) {
            fullDiskLogged = true;
            LOG.warn(
                    "disk full directory={} error={} action=refuse metadata changes until there is space",
                    description,
                    cause.getMessage());
        }
    }

    private void onFlushed() {
        List<MetadataEntry> flushed = List.copyOf(unflushed);
        unflushed.clear();
        for (MetadataEntry entry : flushed) {
            if (failure == null) {
                Objects.requireNonNull(listener).onCommitted(entry);
            }
        }
        if (failure == null) {
            maybeWrite();
            if (full != null) {
                restartTerm();
            }
        }
    }

    /**
     * Starts a new controller epoch, so that decisions based on the dropped entries are reverted as after a lost
     * election.
     */
    private void restartTerm() {
        full = null;
        Listener current = Objects.requireNonNull(listener);
        current.onResigned();
        epoch++;
        current.onLeading(epoch);
    }

    private void fail(IOException cause) {
        if (failure == null) {
            failure = cause;
            unflushed.clear();
            waiting.clear();
            Objects.requireNonNull(listener).onFailed(cause);
        }
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            try {
                log.close();
            } catch (DiskFullException e) {
                LOG.warn(
                        "metadata log closed without a checkpoint: disk full directory={} error={} action=recover the log"
                                + " at the next start",
                        description,
                        e.getMessage());
            }
        }
    }
}
