package dev.millrace.connector.jdbc.sink;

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
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running task: its connection, partitions and retries. With {@code exactly.once} the offsets in the database decide
 * where a partition continues. Task's thread only.
 */
public final class Sink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Sink.class);

    /** The start of messages for failures that are not a record's fault. */
    private static final String FAILED = "the database failed: ";

    private final JdbcSinkConfig config;
    private final SinkTaskContext context;
    private final Database database;
    private final @Nullable SinkOffsets offsets;
    private final Progress progress;
    private final SinkWriter writer;
    private int failures;

    private Sink(JdbcSinkConfig config, SinkTaskContext context, Database database) {
        SinkOffsets stored = config.exactlyOnce() ? new SinkOffsets(database, config) : null;
        if (stored != null) {
            database.attempt(FAILED, stored::createTable);
        }
        this.config = config;
        this.context = context;
        this.database = database;
        this.offsets = stored;
        this.progress = new Progress(
                partition -> stored == null ? null : stored.mark(partition),
                config.connector(),
                config.insertMode() != JdbcSinkConfig.InsertMode.INSERT);
        this.writer = new SinkWriter(database, config, stored, progress, context.errantRecordReporter());
    }

    /**
     * Connects to the database.
     *
     * @throws ConnectException in one line, when the database can't be used with these settings
     */
    public static Sink start(JdbcSinkConfig config, SinkTaskContext context) {
        Database database = Database.connect(config.connection(), config.idleTimeoutMs());
        try {
            return new Sink(config, context, database);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Changes the offsets in the database, which override the worker's. */
    public static void alterOffsets(JdbcSinkConfig config, Map<TopicPartition, Long> offsets) {
        if (config.exactlyOnce()) {
            try (Database database = Database.connect(config.connection())) {
                SinkOffsets stored = new SinkOffsets(database, config);
                database.attempt(FAILED, () -> {
                    stored.createTable();
                    stored.alter(offsets);
                });
            }
        }
    }

    public void open(Collection<TopicPartition> partitions) {
        if (offsets == null) {
            return;
        }
        endIdleTransactions();
        for (TopicPartition partition : partitions) {
            database.attempt(FAILED, () -> progress.open(partition));
            Mark mark = progress.mark(partition);
            if (mark != null) {
                context.offset(partition, mark.readFrom());
            }
        }
    }

    public void close(Collection<TopicPartition> partitions) {
        partitions.forEach(progress::close);
    }

    /**
     * Writes a batch.
     *
     * @throws RetriableException when a retry may help
     */
    public void put(Collection<SinkRecord> records) {
        if (records.isEmpty()) {
            return;
        }
        long startNs = System.nanoTime();
        try {
            writer.write(records);
            startOver();
            failures = 0;
        } catch (JdbiException e) {
            writer.forget();
            retry(records, e, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        }
    }

    private void retry(Collection<SinkRecord> records, JdbiException failure, long tookMs) {
        if (!database.isTransient(failure)) {
            throw database.failed(FAILED, failure);
        }
        int retries = config.maxRetries();
        if (++failures > retries) {
            throw database.failed("given up after " + retries + " retries (max.retries): ", failure);
        }
        // The database knows whether a commit succeeded before the connection broke.
        boolean unlocked = reload(records) && endIdleTransactions();
        String reason = database.explain(failure);
        LOG.warn("tries again: failures={} error={}", failures, reason);
        // Another task may have ended the transaction that this one has waited for.
        boolean waited = failures == 1 && tookMs >= config.retryBackoffMs();
        context.timeout(unlocked || waited ? 1 : config.retryBackoffMs());
        throw new RetriableException(reason, database.shown(failure));
    }

    @Override
    public void close() {
        database.close();
    }

    /** Starts a recreated topic from its beginning. Upserts replace the rows of the old one. */
    private void startOver() {
        if (offsets == null) {
            return;
        }
        for (TopicPartition partition : progress.recreated()) {
            LOG.warn(
                    "the topic was deleted and created again, and is written from its beginning: partition={}",
                    partition);
            offsets.alter(Collections.singletonMap(partition, null));
            progress.close(partition);
            context.offset(partition, 0);
        }
    }

    /** Returns whether the database has answered with offsets. */
    private boolean reload(Collection<SinkRecord> records) {
        if (offsets == null) {
            return false;
        }
        try {
            records.stream().map(Progress::partition).distinct().forEach(progress::reload);
            return true;
        } catch (JdbiException e) {
            // There is still no connection. The next batch finds the stale offset when it tries to move it.
            LOG.debug("offsets not reloaded", e);
            return false;
        }
    }

    private boolean endIdleTransactions() {
        try {
            boolean ended = requireNonNull(offsets).endIdleTransactions();
            if (ended) {
                LOG.warn(
                        "an idle transaction has locked the offsets, and is rolled back: connector={}",
                        config.connector());
            }
            return ended;
        } catch (JdbiException e) {
            LOG.warn("idle transactions not checked: error={}", database.explain(e));
            return false;
        }
    }
}
