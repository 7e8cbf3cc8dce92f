package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.history.Histories;
import dev.millrace.connector.jdbc.sink.offset.KeyLogs;
import dev.millrace.connector.jdbc.sink.offset.Partitions;
import dev.millrace.connector.jdbc.sink.offset.SinkOffsets;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.table.DescribedTables;
import dev.millrace.connector.jdbc.sink.verify.ForeignChanges;
import dev.millrace.connector.jdbc.sink.verify.TableReports;
import dev.millrace.connector.jdbc.sink.waiting.WaitingRows;
import dev.millrace.connector.jdbc.sink.write.BadRecords;
import dev.millrace.connector.jdbc.sink.write.PutSteps;
import dev.millrace.connector.jdbc.sink.write.SinkParts;
import dev.millrace.connector.jdbc.sink.write.StepAttempts;
import dev.millrace.connector.jdbc.sink.write.StepWriter;
import dev.millrace.connector.jdbc.sink.write.WaitingRetries;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.SinkStep;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TableWriter;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Text;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one task of the JDBC sink. It owns the task's database connection, retries after failures, and tells the worker how to deliver records. It lets the
 * worker commit a record's offset only when the record's row is durable. Task's thread only.
 */
public final class Sink implements TableWriter {

    /**
     * The clock and the memory that a task may use.
     *
     * @param clockMs a time that never goes back
     * @param heldBytesMax the memory limit for the waiting rows of one connector, and also for the write buffers of all connectors together
     */
    public record Host(LongSupplier clockMs, long heldBytesMax) {

        public static final Host JVM = new Host(
                () -> System.nanoTime() / 1_000_000, Runtime.getRuntime().maxMemory() / 8);
    }

    private static final Logger LOG = LoggerFactory.getLogger(Sink.class);

    /**
     * The time between two runs of {@link #check}. The database may lose commits, as in a failover. In a partition without new records, no write would reveal
     * the loss, so the check has to find it.
     */
    private static final long CHECK_INTERVAL_MS = 5_000;

    private static final long WAITING_INTERVAL_MS = 100;

    /** If no batch comes for this long, the gathered batches are committed. */
    private static final long LOAD_PAUSE_MS = 10;

    private static final long FIRST_START_MS = System.currentTimeMillis();

    private final FileTurns turns = new FileTurns(FIRST_START_MS, System.currentTimeMillis());
    private final JdbcSinkConfig config;
    private final SinkTaskContext context;
    private final LongSupplier clockMs;
    private final Database database;
    private final @Nullable SinkOffsets offsets;
    private final SinkParts parts;
    private final WaitingRows waiting;
    private final Partitions partitions;
    private final StepWriter writer;
    private final StepAttempts steps;
    private final PutSteps puts;
    private final DescribedTables described;
    private final @Nullable TableReports reports;

    /**
     * The topics whose partition 0 is assigned to this task, so that each topic has one owner. The owner reports on the topic's tables, and adds the source's
     * indexes and constraints to them.
     */
    private final Set<String> ownTopics = new HashSet<>();

    /**
     * Whether the worker has delivered records of a step that is not committed yet. While this is true, an empty batch does not reset {@link #failures}: the
     * batch writes nothing, so its success does not show that the database has recovered.
     */
    private boolean isStepDue;

    private int failures;
    private long checkedMs;

    private Sink(JdbcSinkConfig config, SinkTaskContext context, Host host, Database database) {
        SinkOffsets stored = config.exactlyOnce() ? new SinkOffsets(database, config) : null;
        if (stored != null) {
            database.attempt(Database.FAILED, stored::createTable);
        }
        this.config = config;
        this.context = context;
        this.clockMs = host.clockMs();
        this.database = database;
        this.offsets = stored;
        this.described = SinkParts.describedTables(config, database, stored);
        Set<String> mirrored = TableSinkContext.of(context).requestWholeTransactions();
        // When a mirror's source narrows a column's type, the sink may narrow the target's column too. A history table
        // must keep the wider type for its old versions. So a sink that keeps a history treats no topic as mirrored.
        Tables tables =
                new Tables(database, config.tableRules(), described, config.keepsHistory() ? Set.of() : mirrored);
        this.parts = SinkParts.of(
                database, config, clockMs, host.heldBytesMax(), tables, stored, new BadRecords(context, config));
        this.waiting = parts.waiting();
        this.partitions = parts.partitions();
        this.writer = new StepWriter(parts);
        this.steps = new StepAttempts(parts, writer, this::positioning);
        this.puts = new PutSteps(parts, writer, steps);
        var changes = new ForeignChanges(parts, described, this::hasAllRows);
        this.reports = stored == null
                ? null
                : new TableReports(database, config, stored, TableSinkContext.of(context), changes, clockMs);
        this.checkedMs = clockMs.getAsLong();
        // The worker's blocks of columnar records can't be split, so ask for them only if a whole block fits a batch.
        if (config.batchSize() >= ColumnarSinkRecords.SIZE_MAX) {
            TableSinkContext.of(context).preferBatches();
        }
    }

    /**
     * Returns whether a topic's table must have all rows of its source, in which case the sink reports missing rows. That holds for the topics that come from
     * mirrors, unless the sink keeps a history, where users may delete old versions.
     */
    private boolean hasAllRows(String topic) {
        return !config.keepsHistory()
                && TableSinkContext.of(context).steppedTopics().contains(topic);
    }

    private @Nullable HandleConsumer<SQLException> positioning(Set<String> topics) {
        return reports == null ? null : reports.positioning(topics);
    }

    /**
     * Connects to the database.
     *
     * @throws ConnectException with a one-line message, if the database can't be used with these settings
     */
    public static Sink start(JdbcSinkConfig config, SinkTaskContext context, Contact contact, Host host) {
        Database database = Database.connect(config.connection(), config.idleTimeoutMs(), contact);
        try {
            return new Sink(config, context, host, database);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Changes the offsets that an exactly-once sink stores in the database. The sink's tasks resume from the stored offsets, not from those in Kafka. */
    public static void alterOffsets(JdbcSinkConfig config, Map<TopicPartition, Long> offsets) {
        if (config.exactlyOnce()) {
            try (Database database = Database.connect(config.connection())) {
                SinkOffsets stored = new SinkOffsets(database, config);
                database.attempt(Database.FAILED, () -> {
                    stored.createTable();
                    stored.alter(offsets);
                    KeyLogs logs = stored.keyLogs();
                    // The key logs list the rows that each partition has written, so that a reload can delete those
                    // rows. Forget the logs of the changed partitions, so that a later reload keeps the rows written so
                    // far.
                    if (logs != null) {
                        logs.forget(log -> offsets.containsKey(log.origin().topicPartition()));
                    }
                });
            }
        }
    }

    @Override
    public Map<TopicPartition, Long> prepare(Collection<TopicPartition> assigned) {
        TableSinkContext worker = TableSinkContext.of(context);
        Map<TopicPartition, Long> stored = new HashMap<>();
        steps.rollBack();
        puts.release(assigned);
        parts.rows().onOpened();
        parts.badRecords().onOpened();
        endIdleTransactions();
        Map<String, String> topicIds = offsets == null ? Map.of() : worker.topicIdsOf(assigned);
        Set<String> topics = assigned.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        ownTopics.addAll(topicsOfFirst(assigned));
        database.attempt(Database.FAILED, () -> {
            if (offsets != null) {
                if (config.keepsHistory()) {
                    offsets.rewindNewTopics(assigned, topicIds);
                }
                described.renewIds();
                parts.replacement().prepare(worker);
                described
                        .emptied()
                        .find(topics, topic -> offsets.hasOffset(topic, topicIds.get(topic)), offsets::rewind);
            }
            stored.putAll(partitions.open(assigned, topicIds, worker));
            Optional.ofNullable(parts.histories()).ifPresent(histories -> histories.prepare(ownTopics, worker));
        });
        return stored;
    }

    private static Set<String> topicsOfFirst(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .filter(partition -> partition.partition() == 0)
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
    }

    @Override
    public void release(Collection<TopicPartition> revoked) {
        steps.rollBack();
        puts.release(revoked);
        revoked.forEach(partitions::close);
        ownTopics.removeAll(topicsOfFirst(revoked));
    }

    /**
     * Writes a batch, and then does the periodic work that is due. Under load, this call may only add the batch to a larger transaction; see {@link PutSteps}.
     * A later call then commits the batch, or throws if the batch has failed.
     *
     * @throws RetriableException when a retry may help
     */
    @Override
    public void write(Collection<SinkRecord> records) {
        List<SinkRecord> batch = batchOf(records);
        if (batch.isEmpty() || !database.sharesFile()) {
            writeBatch(batch);
            return;
        }
        database.setLoading(batch.size() >= PutSteps.LOAD_RECORDS);
        long pauseMs = steps.isOpen() ? 0 : turns.takePauseMs(System.currentTimeMillis());
        if (pauseMs > 0) {
            database.leaveFile(pauseMs);
        }
        writeBatch(batch);
        turns.onWritten(batch, System.currentTimeMillis());
    }

    private List<SinkRecord> batchOf(Collection<SinkRecord> records) {
        Histories histories = parts.histories();
        if (histories != null) {
            return histories.versionsOf(records);
        }
        return records instanceof ColumnarSinkRecords columns && !Mirror.isKeyless(columns.get(0))
                ? columns
                : records.stream().map(KeylessRows::withoutKey).toList();
    }

    private void writeBatch(List<SinkRecord> batch) {
        long startMs = clockMs.getAsLong();
        boolean checks = startMs - checkedMs >= CHECK_INTERVAL_MS;

        described.completion().onRecords(batch.size());
        SinkStep step = TableSinkContext.of(context).step();
        if (step == null) {
            steps.rollBack();
        }
        isStepDue = step != null || (isStepDue && batch.isEmpty());
        if (step == null && !checks && !parts.replacement().isActive() && puts.gather(batch)) {
            waiting.noteActivity();
            context.timeout(LOAD_PAUSE_MS);
            return;
        }
        try {
            puts.finish();
            if (step == null) {
                parts.replacement().discard();
                puts.write(batch);
            } else if (steps.write(step, batch, TableSinkContext.of(context).completed())) {
                isStepDue = false;
                waiting.noteActivity();
            } else {
                (steps.isOpen() ? partitions.takeSeeks() : partitions.endBatch()).forEach(context::offset);
                return;
            }
            new WaitingRetries(parts).run();
            if (checks) {
                check();
            }
            stampOwnChanges();
            partitions.endBatch().forEach(context::offset);
            failures = isStepDue ? failures : 0;
        } catch (JdbiException e) {
            parts.rows().forget();
            throw retry(e, clockMs.getAsLong() - startMs);
        } finally {
            database.contact().onCallEnd();
        }
        if (!waiting.isEmpty() || offsets != null || config.usesDescriptions()) {
            // Ask for an earlier call: Kafka's worker calls an idle task only once a minute.
            context.timeout(waiting.isEmpty() ? CHECK_INTERVAL_MS : WAITING_INTERVAL_MS);
        }
    }

    /** Writes all remaining records at the end of the input, checks for lost commits, and completes the tables with their indexes and constraints. */
    @Override
    public void finish() {
        checkedMs = clockMs.getAsLong() - CHECK_INTERVAL_MS;
        write(List.of());
        partitions.onEndOfInput();
        try {
            described.completion().onEndOfInput(ownTopics);
            stampOwnChanges();
        } catch (JdbiException e) {
            throw retry(e, 0);
        } finally {
            database.contact().onCallEnd();
        }
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> commit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        return partitions.written(puts.written(delivered));
    }

    @Override
    public void close() {
        writer.rollBack();
        waiting.close();
        try (database) {
            if (failures == 0) {
                described.completion().onStop();
            }
        } catch (JdbiException e) {
            Code.INCOMPLETE_TARGET.warn(
                    "The target's sequences may be behind its rows; run again before you insert there: {}",
                    database.explain(e));
        }
    }

    private void stampOwnChanges() {
        if (offsets != null) {
            described.stamps().renewOwnChanges(this::hasAllRows);
        }
    }

    /**
     * Does the periodic work: drops old cached foreign keys, checks for lost commits, adds indexes, and reports on tables. After a transient failure, the work
     * is left to the next check, so that an outage does not use up the retries of an idle task.
     */
    private void check() {
        parts.foreignKeys().forgetIfOld();
        try {
            partitions.reload();
            Optional.ofNullable(parts.histories()).ifPresent(Histories::addIndexes);
            described.completion().onCheck(clockMs.getAsLong(), ownTopics);
            database.contact().onSuccess(this);
            if (reports != null) {
                // Leave out the topics whose old rows are about to be replaced. The sink may delete those rows without
                // writing any record, and the report would then wrongly say that a user has emptied the table.
                reports.update(
                        ownTopics.stream()
                                .filter(topic -> !parts.replacement().hasRowsToReplace(topic))
                                .collect(Collectors.toSet()),
                        partitions.hasDeliveredRows());
            }
        } catch (JdbiException e) {
            if (!database.isTransient(e)) {
                throw e;
            }
            if (!database.waitsForFile(e)) {
                database.contact().onRetry(this, Database.FAILED + database.explain(e));
            }
        }
        checkedMs = clockMs.getAsLong();
    }

    private RetriableException retry(JdbiException failure, long tookMs) {
        Text table = Objects.requireNonNullElse(
                parts.rows().takeFailedTable(), parts.transactions().takeFailedTable());
        if (!database.isTransient(failure) && !hadLostOffsetsTable()) {
            throw database.failed(Text.of(Database.FAILED, table), failure);
        }
        int retries = config.maxRetries();
        if (!database.waitsForFile(failure) && ++failures > retries) {
            throw database.failed(Text.format("given up after {} retries ({max.retries}): ", retries), failure);
        }
        // The last commit may have succeeded before the connection broke, so the offsets are read again.
        boolean unlocked = reload() && endIdleTransactions();
        String reason = database.explain(failure);
        if (failures == 1) {
            LOG.info("The database has failed, and the sink tries again up to max.retries times: {}", reason);
        }
        // Retry at once if an idle transaction was just ended, or if this is the first failure and the call took as
        // long as the retry pause. Such a slow call has probably waited for a lock, which may be free by now.
        boolean waited = failures == 1 && tookMs >= config.retryBackoffMs();
        context.timeout(unlocked || waited ? 1 : config.retryBackoffMs());
        return new RetriableException(reason, database.failed("", failure));
    }

    /** Creates the table of offsets if it is gone, as after a failover to a standby that lacks it. Returns whether a retry may help. */
    private boolean hadLostOffsetsTable() {
        try {
            return offsets != null && offsets.createTable();
        } catch (JdbiException e) {
            LOG.debug("table of offsets not checked: error={}", database.explain(e));
            return database.isTransient(e);
        }
    }

    /** Reads the stored offsets again, and returns whether the database has answered. */
    private boolean reload() {
        try {
            partitions.reload();
            return true;
        } catch (JdbiException e) {
            // The database still fails, so the offsets in memory may be stale. This can't write a record twice: a
            // transaction with a stale offset fails to update the stored offset, and the task then reloads the offsets.
            LOG.debug("offsets not reloaded: error={}", database.explain(e));
            return false;
        }
    }

    private boolean endIdleTransactions() {
        try {
            boolean ended = offsets != null && offsets.endIdleTransactions();
            if (ended) {
                LOG.warn(
                        "an idle transaction has locked the offsets, and is rolled back: connector={}",
                        config.connector());
            }
            return ended;
        } catch (JdbiException e) {
            if (database.isTransient(e)) {
                LOG.info("idle transactions not checked yet: error={}", database.explain(e));
            } else {
                LOG.warn("idle transactions not checked: error={}", database.explain(e));
            }
            return false;
        }
    }
}
