package dev.millrace.connector.jdbc;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.jdbc.database.Database;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records before {@link #put} returns, so that the worker commits offsets of durable rows only. With {@code
 * exactly.once} the offsets in the database decide where a partition continues.
 */
public final class JdbcSinkTask extends SinkTask {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcSinkTask.class);

    /** The start of messages for failures that are not a record's fault. */
    static final String FAILED = "the database failed: ";

    /** The state between start and stop. */
    private record Running(
            JdbcSinkConfig config,
            Database database,
            Progress progress,
            @Nullable SinkOffsets offsets,
            SinkWriter writer) {}

    private @Nullable Running running;
    private int failures;

    @Override
    public String version() {
        return JdbcSinkConnector.VERSION;
    }

    /**
     * Connects to the database.
     *
     * @throws ConnectException in one line, when the database can't be used with these settings
     */
    @Override
    public void start(Map<String, String> settings) {
        JdbcSinkConfig config = new JdbcSinkConfig(settings);
        Database database = Database.connect(config.connection(), config.idleTimeoutMs());
        try {
            SinkOffsets offsets = config.exactlyOnce() ? new SinkOffsets(database, config) : null;
            if (offsets != null) {
                database.attempt(FAILED, offsets::createTable);
            }
            Progress progress = new Progress(
                    partition -> offsets == null ? null : offsets.mark(partition),
                    config.connector(),
                    config.insertMode() != JdbcSinkConfig.InsertMode.INSERT);
            SinkWriter writer = new SinkWriter(database, config, offsets, progress, context.errantRecordReporter());
            running = new Running(config, database, progress, offsets, writer);
        } finally {
            if (running == null) {
                database.close();
            }
        }
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        Running task = running();
        if (task.offsets() == null) {
            return;
        }
        endIdleTransactions(task);
        for (TopicPartition partition : partitions) {
            task.database().attempt(FAILED, () -> task.progress().open(partition));
            Mark mark = task.progress().mark(partition);
            if (mark != null) {
                context.offset(partition, mark.readFrom());
            }
        }
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        Running task = running;
        if (task != null) {
            partitions.forEach(task.progress()::close);
        }
    }

    /**
     * Writes a batch.
     *
     * @throws RetriableException when a retry may help
     */
    @Override
    public void put(Collection<SinkRecord> records) {
        if (records.isEmpty()) {
            return;
        }
        Running task = running();
        long startNs = System.nanoTime();
        try {
            task.writer().write(records);
            startOver(task);
            failures = 0;
        } catch (JdbiException e) {
            task.writer().forget();
            retry(task, records, e, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        }
    }

    private void retry(Running task, Collection<SinkRecord> records, JdbiException failure, long tookMs) {
        Database database = task.database();
        if (!database.isTransient(failure)) {
            throw database.failed(FAILED, failure);
        }
        int retries = task.config().maxRetries();
        if (++failures > retries) {
            throw database.failed("given up after " + retries + " retries (max.retries): ", failure);
        }
        // The database knows whether a commit succeeded before the connection broke.
        boolean unlocked = reload(task, records) && endIdleTransactions(task);
        String reason = database.explain(failure);
        LOG.warn("tries again: failures={} error={}", failures, reason);
        // Another task may have ended the transaction that this one has waited for.
        boolean waited = failures == 1 && tookMs >= task.config().retryBackoffMs();
        context.timeout(unlocked || waited ? 1 : task.config().retryBackoffMs());
        throw new RetriableException(reason, database.shown(failure));
    }

    @Override
    public void stop() {
        Running task = running;
        running = null;
        if (task != null) {
            task.database().close();
        }
    }

    /** Starts a recreated topic from its beginning. Upserts replace the rows of the old one. */
    private void startOver(Running task) {
        if (task.offsets() == null) {
            return;
        }
        for (TopicPartition partition : task.progress().recreated()) {
            LOG.warn(
                    "the topic was deleted and created again, and is written from its beginning: partition={}",
                    partition);
            task.offsets().alter(Collections.singletonMap(partition, null));
            task.progress().close(partition);
            context.offset(partition, 0);
        }
    }

    /** Returns whether the database has answered with offsets. */
    private static boolean reload(Running task, Collection<SinkRecord> records) {
        if (task.offsets() == null) {
            return false;
        }
        try {
            records.stream().map(Progress::partition).distinct().forEach(task.progress()::reload);
            return true;
        } catch (JdbiException e) {
            // There is still no connection. The next batch finds the stale offset when it tries to move it.
            LOG.debug("offsets not reloaded", e);
            return false;
        }
    }

    private static boolean endIdleTransactions(Running task) {
        try {
            boolean ended = requireNonNull(task.offsets()).endIdleTransactions();
            if (ended) {
                LOG.warn(
                        "an idle transaction has locked the offsets, and is rolled back: connector={}",
                        task.config().connector());
            }
            return ended;
        } catch (JdbiException e) {
            LOG.warn("idle transactions not checked: error={}", task.database().explain(e));
            return false;
        }
    }

    private Running running() {
        Running task = running;
        if (task == null) {
            throw new IllegalStateException("the task is not running");
        }
        return task;
    }
}
