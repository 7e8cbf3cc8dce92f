package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.RecordOffset;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.TableSourceTask;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads its files one after the other. For finite files, {@link #read} returns nothing only when all records of all files have
 * been returned.
 *
 * <p>{@link #stop} may be called from any thread, all other methods from one.
 */
public abstract class FileSourceTask extends TableSourceTask {

    private static final Logger LOG = LoggerFactory.getLogger(FileSourceTask.class);

    /** Ends a batch, whatever batch.size allows. */
    private static final long BATCH_BYTES_MAX = 8 << 20;

    /** A worker stops a task only between two polls, so a long pause takes several. */
    private static final long POLL_WAIT_MS_MAX = 50;

    private final CountDownLatch stopped = new CountDownLatch(1);
    /** Keeps a stop from closing a file during a poll. */
    private final ReentrantLock reading = new ReentrantLock();

    private volatile @Nullable SourceConfig config;
    private @Nullable FileQueue queue;
    private @Nullable FileRecords current;
    private volatile boolean idle;

    /** Of a mirror, until its files are confirmed. */
    private volatile @Nullable WholeInput unconfirmed;

    private volatile long remainingRecords = -1;
    private long recordsRead;
    private long pauseLeftMs;
    private final AtomicBoolean offsetsCommitted = new AtomicBoolean();

    /** Reads the settings of the format. */
    protected abstract SourceFormat format(Map<String, String> settings);

    /**
     * Opens the files.
     *
     * @throws ConnectException when an input is missing or a setting is wrong
     */
    @Override
    public void start(Map<String, String> settings) {
        SourceFormat format = format(settings);
        config = format.config();
        FileQueue files = new FileQueue(
                format, Map.copyOf(settings), context.offsetStorageReader(), Clock.systemUTC(), contact());
        try {
            unconfirmed = Mirror.compares(settings, mirrorCluster())
                    ? new WholeInput(format, context.offsetStorageReader(), Clock.systemUTC())
                    : null;
            files.start();
        } catch (IOException | UncheckedIOException e) {
            throw failure(Text.format("the files of {input.path}"), e);
        }

        queue = files;
    }

    @Override
    public boolean isCaughtUp() {
        return idle && unconfirmed == null;
    }

    /** A task that moves or deletes its files returns true. */
    @Override
    public boolean wantsCommits() {
        return false;
    }

    @Override
    public long remainingRows() {
        return remainingRecords;
    }

    @Override
    public List<String> topics() {
        return config != null && config.isMirror() ? List.of(config.topic()) : List.of();
    }

    @Override
    public List<SourceEvent> read() throws InterruptedException {
        SourceConfig typed = Objects.requireNonNull(config, "the task has not been started");
        if (idle) {
            long waitMs = Math.min(pauseLeftMs, POLL_WAIT_MS_MAX);
            pauseLeftMs -= waitMs;
            if (!stopped.await(waitMs, TimeUnit.MILLISECONDS) && pauseLeftMs > 0) {
                return List.of();
            }
        }
        pauseLeftMs = typed.emptyPollWaitMs();
        var batch = new PolledRows();
        reading.lock();
        try {
            FileQueue files = Objects.requireNonNull(queue, "the task has not been started");
            if (files.hasFinishedFiles() && (offsetsCommitted.getAndSet(false) || idle)) {
                files.cleanUp();
            }
            fill(files, typed.batchSize(), batch);
            remainingRecords = files.remainingRecords(recordsRead, current);
            WholeInput whole = batch.isEmpty() ? unconfirmed : null;
            SourceEvent confirmation = whole == null ? null : whole.confirm();
            if (confirmation != null) {
                idle = false;
                unconfirmed = null;
                return List.of(confirmation);
            }
        } catch (IOException | UncheckedIOException e) {
            ConnectException failure =
                    failure(current == null ? "the next file" : current.path().toString(), e);
            if (!(failure instanceof RetriableException)) {
                throw failure;
            }
            if (batch.isEmpty() && !stopped.await(POLL_WAIT_MS_MAX, TimeUnit.MILLISECONDS)) {
                idle = false;
                throw failure;
            }
        } finally {
            reading.unlock();
        }
        idle = batch.isEmpty();
        return batch.events();
    }

    /** Has the next poll move or delete files: Connect may have one thread to commit the offsets of all tasks. */
    @Override
    public final void commit() {
        offsetsCommitted.set(true);
    }

    /**
     * Notes that a record needs no more care.
     *
     * @param metadata null for a record that was dropped
     */
    @Override
    public final void commitRecord(SourceRecord record, @Nullable RecordMetadata metadata) {
        if (wantsCommits() && record.sourceOffset() instanceof RecordOffset offset) {
            offset.settled(metadata != null);
        }
    }

    private static ConnectException failure(Object subject, Exception thrown) {
        Throwable cause = thrown instanceof UncheckedIOException ? thrown.getCause() : thrown;
        if (cause instanceof UnavailableException) {
            return new RetriableException(cause.getMessage(), cause);
        }
        return Problem.from(thrown)
                .withText("can't read ", subject, ": ", cause)
                .toException(thrown);
    }

    @Override
    public void stop() {
        stopped.countDown();
        if (!reading.tryLock()) {
            closeStores(); // The poll may wait for a store that does not answer.
            reading.lock();
        }
        try (FileRecords open = current) {
            current = null;
            FileQueue files = queue;
            if (files != null && files.hasFinishedFiles()) {
                files.cleanUp();
            }
        } catch (IOException e) {
            LOG.warn("can't close a file: error={}", e.toString());
        } catch (KafkaException e) {
            LOG.warn("Files that have been read will be moved or deleted after the next start: {}", e.toString());
        } finally {
            reading.unlock();
            closeStores();
        }
    }

    private void closeStores() {
        SourceConfig started = config;
        if (started != null) {
            started.stores().close();
        }
    }

    private void fill(FileQueue files, int batchSize, PolledRows batch) throws IOException {
        if (current == null) {
            files.lookForMore();
        }
        long batchBytes = 0;
        while (batch.size() < batchSize && batchBytes < BATCH_BYTES_MAX && stopped.getCount() > 0) {
            FileRecords records = current == null ? files.openNext() : current;
            current = records;
            if (records == null) {
                SourceRecord description = recordsRead == 0 ? files.describeEmptyInput() : null;
                if (description != null) {
                    batch.add(description);
                }
                return;
            }
            SourceRecord record;
            try {
                record = records.next();
            } catch (ConnectException e) {
                if (!batch.isEmpty()) {
                    // Records before the malformed row are returned first; the next poll has the same failure.
                    return;
                }
                if (!files.setsAside()) {
                    throw e;
                }
                current = null;
                files.fail(records, e);
                continue;
            }
            if (record == null) {
                current = null;
                files.close(records);
            } else {
                batch.add(record);
                recordsRead++;
                if (prefersBatches()) {
                    recordsRead += records.addBatch(batch, batchSize - batch.size(), BATCH_BYTES_MAX - batchBytes);
                }
                batchBytes += records.takeRecordBytes();
            }
        }
    }
}
