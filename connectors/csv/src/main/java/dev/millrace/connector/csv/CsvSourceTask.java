package dev.millrace.connector.csv;

import dev.millrace.connector.csv.source.FileQueue;
import dev.millrace.connector.csv.source.FileRecords;
import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.config.Settings;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads its files one after the other. For finite files, {@link #poll} returns null only when all records of all files have
 * been returned.
 *
 * <p>{@link #stop} may be called from any thread, all other methods from one.
 */
public class CsvSourceTask extends SourceTask {

    private static final Logger LOG = LoggerFactory.getLogger(CsvSourceTask.class);

    /** Ends a batch, whatever batch.size allows. */
    private static final long BATCH_BYTES_MAX = 8 << 20;

    /** A worker stops a task only between two polls, so a long pause takes several. */
    private static final long POLL_WAIT_MS_MAX = 50;

    private final CountDownLatch stopped = new CountDownLatch(1);
    /** Keeps a stop from closing a file during a poll. */
    private final ReentrantLock reading = new ReentrantLock();

    private @Nullable CsvSourceConfig config;
    private @Nullable FileQueue queue;
    private @Nullable FileRecords current;
    private volatile boolean idle;
    private volatile long remainingRecords = -1;
    private long recordsRead;
    private long pauseLeftMs;
    private final AtomicBoolean offsetsCommitted = new AtomicBoolean();

    @Override
    public String version() {
        return CsvSourceConnector.VERSION;
    }

    /**
     * Opens the files.
     *
     * @throws ConnectException when an input is missing or a setting is wrong
     */
    @Override
    public void start(Map<String, String> settings) {
        CsvSourceConfig typed = new CsvSourceConfig(settings);
        FileQueue files = new FileQueue(typed, Map.copyOf(settings), context.offsetStorageReader(), Clock.systemUTC());
        try {
            files.start();
        } catch (IOException e) {
            throw new ConnectException("can't read the files of " + Settings.INPUT_PATH + ": " + e, e);
        }
        config = typed;
        queue = files;
        registerMetrics();
    }

    private void registerMetrics() {
        try {
            PluginMetrics metrics = context.pluginMetrics();
            if (metrics != null) {
                metrics.addMetric(
                        metrics.metricName(
                                "caught-up", "1 when all files are read to their end, else 0.", new LinkedHashMap<>()),
                        (Gauge<Integer>) (metric, nowMs) -> idle ? 1 : 0);
                metrics.addMetric(
                        metrics.metricName(
                                "records-remaining",
                                "An estimate of the unread records, or -1.",
                                new LinkedHashMap<>()),
                        (Gauge<Long>) (metric, nowMs) -> remainingRecords);
            }
        } catch (NoSuchMethodError | NoClassDefFoundError e) {
            LOG.debug("Workers before Kafka 4.1 have no metrics for plugins");
        }
    }

    @Override
    public @Nullable List<SourceRecord> poll() throws InterruptedException {
        CsvSourceConfig typed = started(config);
        if (idle) {
            long waitMs = Math.min(pauseLeftMs, POLL_WAIT_MS_MAX);
            pauseLeftMs -= waitMs;
            if (!stopped.await(waitMs, TimeUnit.MILLISECONDS) && pauseLeftMs > 0) {
                return null;
            }
        }
        pauseLeftMs = typed.emptyPollWaitMs();
        List<SourceRecord> batch = new ArrayList<>(typed.batchSize());
        reading.lock();
        try {
            FileQueue files = started(queue);
            if (files.hasFinishedFiles() && (offsetsCommitted.getAndSet(false) || idle)) {
                files.cleanUp();
            }
            read(files, typed.batchSize(), batch);
            recordsRead += batch.size();
            remainingRecords = files.remainingRecords(recordsRead, current);
        } catch (IOException e) {
            throw new ConnectException(
                    "can't read " + (current == null ? "the next file" : current.path()) + ": " + e, e);
        } finally {
            reading.unlock();
        }
        idle = batch.isEmpty();
        return idle ? null : batch;
    }

    /** Has the next poll move or delete files: Connect may have one thread to commit the offsets of all tasks. */
    void onOffsetsCommitted() {
        offsetsCommitted.set(true);
    }

    @Override
    public void stop() {
        stopped.countDown();
        reading.lock();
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
        }
    }

    private void read(FileQueue files, int batchSize, List<SourceRecord> batch) throws IOException {
        if (current == null) {
            files.lookForMore();
        }
        long batchBytes = 0;
        while (batch.size() < batchSize && batchBytes < BATCH_BYTES_MAX && stopped.getCount() > 0) {
            FileRecords records = current == null ? files.openNext() : current;
            current = records;
            if (records == null) {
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
                batchBytes += records.takeRecordBytes();
            }
        }
    }

    private static <T> T started(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the task has not been started");
        }
        return part;
    }
}
