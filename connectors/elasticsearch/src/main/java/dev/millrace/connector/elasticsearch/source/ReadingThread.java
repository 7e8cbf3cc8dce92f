package dev.millrace.connector.elasticsearch.source;

import dev.millrace.connector.elasticsearch.cluster.ConnectionConfig;
import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import dev.millrace.connector.elasticsearch.cluster.TooLargeException;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the shards of a task in turn, one page ahead of the task. Requests run on this thread, so that the task can always answer
 * its worker, whatever the cluster does.
 */
public final class ReadingThread implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReadingThread.class);
    private static final long CLOSE_MS = 2_000;

    private final List<ShardReader> readers;
    private final ConnectionConfig.Retries retries;
    private final Consumer<Problem> warnings;
    private final Contact contact;
    private final BlockingQueue<Page> pages = new ArrayBlockingQueue<>(1);
    private final Map<ShardReader, Integer> failures = new HashMap<>();
    private final Thread thread;

    private volatile boolean isCaughtUp;
    private volatile boolean isClosed;
    private volatile @Nullable Throwable failure;

    public ReadingThread(
            String name,
            List<ShardReader> readers,
            ConnectionConfig.Retries retries,
            Consumer<Problem> warnings,
            Contact contact) {
        this.contact = contact;
        this.readers = readers;
        this.retries = retries;
        this.warnings = warnings;
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /**
     * Returns the next page; null if there is none within the time.
     *
     * @throws ConnectException when a shard can't be read
     */
    public @Nullable Page poll(long waitMs) throws InterruptedException {
        Page page = pages.poll(waitMs, TimeUnit.MILLISECONDS);
        Throwable failed = failure;
        if (page == null && failed != null) {
            throw new ConnectException(
                    failed instanceof ConnectException ? failed.getMessage() : failed.toString(), failed);
        }
        return page;
    }

    /** Returns whether all documents that the last searches found have been returned. */
    public boolean isCaughtUp() {
        return isCaughtUp && pages.isEmpty();
    }

    private void run() {
        try {
            while (true) {
                for (ShardReader reader : readers) {
                    if (reader.dueAtMs() <= System.currentTimeMillis()) {
                        read(reader);
                    }
                }
                isCaughtUp = readers.stream().allMatch(ShardReader::isCaughtUp);
                long dueAtMs =
                        readers.stream().mapToLong(ShardReader::dueAtMs).min().orElse(Long.MAX_VALUE);
                Thread.sleep(Math.max(0, dueAtMs - System.currentTimeMillis()));
            }
        } catch (InterruptedException e) {
            // The task has stopped.
        } catch (RuntimeException | Error e) {
            if (!isClosed) { // The client throws one when its thread is interrupted.
                failure = e;
            }
        }
    }

    private void read(ShardReader reader) throws InterruptedException {
        contact.onRequest(this);
        try {
            reader.read(System::currentTimeMillis, page -> {
                isCaughtUp = false;
                onSuccess(reader);
                contact.onRequestEnd(this);
                pages.put(page);
                contact.onRequest(this);
            });
            onSuccess(reader);
        } catch (IOException e) {
            retry(reader, e);
        } finally {
            contact.onRequestEnd(this);
        }
    }

    private void onSuccess(ShardReader reader) {
        failures.remove(reader);
        contact.onSuccess(reader);
    }

    private void retry(ShardReader reader, IOException error) {
        String index = reader.shard().index();
        if (error instanceof RefusedException refused && refused.isForMissingIndex()) {
            warnings.accept(
                    Code.MISSING_TABLE.of("Index {} is deleted or closed, so nothing more is read from it", index));
            onSuccess(reader);
            reader.suspend(System.currentTimeMillis());
            return;
        }
        if (error instanceof RefusedException refused && refused.mentions("disable_sequence_numbers")) {
            throw Code.TABLE_MISMATCH
                    .of(
                            "index {} has no sequence numbers, by which documents are read; exclude it in {index.names}, and set"
                                    + " index.disable_sequence_numbers=false in the template of new indexes",
                            index)
                    .toException(error);
        }
        if (error instanceof TooLargeException) {
            throw new ConnectException("index " + index + " can't be read: " + error.getMessage(), error);
        }
        if (error instanceof RefusedException refused && !refused.isTemporary()) {
            String cause = "index " + index + " can't be read: " + error.getMessage();
            throw refused.isForMissingRights()
                    ? Code.ACCESS_DENIED
                            .of(
                                    "{}; check {connection.username} and {connection.password}, and the rights read and view_index_metadata",
                                    cause)
                            .toException(error)
                    : new ConnectException(cause, error);
        }
        int count = failures.merge(reader, 1, Integer::sum);
        if (count > retries.max()) {
            throw Code.UNREACHABLE
                    .of("index {}: given up after {} retries ({max.retries}): {}", index, retries.max(), error)
                    .toException(error);
        }
        long pauseMs = retries.pauseMs(count, ThreadLocalRandom.current().nextDouble());
        contact.onRetry(reader, "index " + index + " can't be read: " + error);
        LOG.info(
                "Reading again: index={} shard={} failures={} pauseMs={} error={}",
                index,
                reader.shard().number(),
                count,
                pauseMs,
                error.toString());
        reader.retryAt(System.currentTimeMillis() + pauseMs);
    }

    /** Ends the thread, also during a request. */
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            thread.join(CLOSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
