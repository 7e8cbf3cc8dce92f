package dev.millrace.connector.iceberg.sink;

import dev.millrace.connector.iceberg.config.SinkConfig;
import dev.millrace.connector.iceberg.index.KeyFile;
import dev.millrace.connector.iceberg.table.OutdatedException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.history.VersionRecords;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.SinkStep;
import dev.millrace.rows.contract.TableSinkContext;
import dev.millrace.rows.contract.TableWriter;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running task. It gathers records for an interval, and commits its tables between two steps, so each snapshot is a position of the source.
 * Anything that goes wrong with the gathered records has one remedy: they are dropped, and read again. Task's thread only.
 */
public final class IcebergWriter implements TableWriter {

    private static final Logger LOG = LoggerFactory.getLogger(IcebergWriter.class);

    /** The attempts at a commit while other writers come first. The worker then repeats the call. */
    private static final int ATTEMPTS_MAX = 5;

    /** The least time between two looks at the tables without changes. */
    private static final long IDLE_MS_MIN = 5_000;

    private static final long CALL_INTERVAL_MS = 1_000;

    /** A stopping task begins no compaction after this time. */
    private static final long STOP_WORK_MS_MAX = 1_000;

    private interface Work {
        void run() throws IOException;
    }

    private final SinkConfig config;
    private final SinkTaskContext context;
    private final TableSinkContext worker;
    private final Contact contact;
    private final InstantSource clock;
    private final SinkTables tables;
    private final Assignment assignment;
    private final BadRecords badRecords;
    private final Maintenance maintenance;
    /** Null unless the sink keeps a history. */
    private final @Nullable VersionRecords versions;

    /** The first offsets of the gathered records. */
    private final Map<TopicPartition, Long> uncommitted = new HashMap<>();

    /** The step whose last batch is still to come. */
    private @Nullable SinkStep openStep;

    /** Whether the tables have taken exactly the records that the worker has delivered. */
    private boolean isSynced;

    private boolean hasGathered;
    private long commitDueMs = Long.MAX_VALUE;

    /** The next look at all tables, and the earlier one if no record comes until then. */
    private long checkDueMs;

    private long restDueMs = Long.MAX_VALUE;
    private volatile long gatheringSinceMs = Long.MAX_VALUE;

    public IcebergWriter(SinkConfig config, SinkTaskContext context, Contact contact, InstantSource clock) {
        this.config = config;
        this.context = context;
        this.worker = TableSinkContext.of(context);
        this.contact = contact;
        this.clock = clock;
        this.tables = new SinkTables(config, worker.stateFolder(), clock);
        this.assignment = new Assignment(config, worker);
        this.badRecords = new BadRecords(context.errantRecordReporter());
        this.maintenance = new Maintenance(config);
        this.versions = config.keepsHistory() ? new VersionRecords(clock) : null;
        worker.requestWholeTransactions();
        worker.preferBatches();
        worker.figures().setGathering(() -> Math.max(0, clock.millis() - gatheringSinceMs));
    }

    @Override
    public Map<TopicPartition, Long> prepare(Collection<TopicPartition> assigned) {
        assignment.add(assigned);
        dropGathered();
        tables.forget();
        try {
            attempt(this::sync);
        } catch (RetriableException e) {
            LOG.info("The tables are not loaded yet, and the next write tries again: {}", e.getMessage());
        }
        return Map.of();
    }

    @Override
    public void write(Collection<SinkRecord> records) {
        SinkStep step = worker.step();
        context.timeout(CALL_INTERVAL_MS);
        attempt(() -> {
            if (openStep != null && !openStep.equals(step)) {
                dropGathered(); // The worker has given that step up.
            }
            if (isSynced && openStep == null) {
                doDueWork();
            }
            noteStarts(records);
            if (isSynced) {
                take(
                        versions == null
                                ? records
                                : records.stream().map(versions::of).toList(),
                        step);
                return;
            }
            dropGathered();
            sync();
            if (step != null) {
                step.restart();
            }
        });
    }

    /** Sends the worker back to the first records that the tables lack, and names the topics whose rows are being replaced. */
    private void sync() {
        contact.onLongWork(this); // It loads each table of the namespace.
        Map<TopicPartition, Long> starts = assignment.rewinds(tables.all());
        uncommitted.forEach((partition, offset) -> starts.merge(partition, offset, Math::min));
        context.offset(starts);
        worker.replace(tables.all().stream()
                .flatMap(table -> table.feeds().stream().filter(feed -> assignment.replaces(table, feed)))
                .map(Feed::topic)
                .collect(Collectors.toSet()));
        isSynced = true;
        checkDueMs = clock.millis() + IDLE_MS_MIN;
        reportRows();
    }

    /** The next {@link #sync} goes back to their offsets. */
    private void dropGathered() {
        tables.loaded().forEach(SinkTable::close);
        badRecords.clear();
        hasGathered = false;
        openStep = null;
        isSynced = false;
    }

    private void noteStarts(Collection<SinkRecord> records) {
        for (SinkRecord record : records instanceof ColumnarSinkRecords batch ? List.of(batch.get(0)) : records) {
            uncommitted.putIfAbsent(
                    new TopicPartition(record.originalTopic(), record.originalKafkaPartition()),
                    record.originalKafkaOffset());
        }
        if (!records.isEmpty() && commitDueMs == Long.MAX_VALUE) {
            gatheringSinceMs = clock.millis();
            commitDueMs = gatheringSinceMs + config.commitIntervalMs();
        }
    }

    private void take(Collection<SinkRecord> records, @Nullable SinkStep step) throws IOException {
        isSynced = false; // A failure leaves a part of the batch in the tables.
        openStep = step;
        if (!hasGathered && !records.isEmpty()) {
            contact.onLongWork(this); // The first rows of a commit load their tables, and open their files.
            hasGathered = true;
        }
        if (!(records instanceof ColumnarSinkRecords batch && !badRecords.awaitsCorrection() && takeBatch(batch))) {
            for (SinkRecord record : records) {
                takeRecord(record);
            }
        }
        if (step != null && step.isLastBatch()) {
            endStep();
        }
        isSynced = true;
    }

    private boolean takeBatch(ColumnarSinkRecords batch) throws IOException {
        SinkRecord first = batch.get(0);
        SinkTable table = tables.of(first);
        TopicProgress progress = progressOf(table, first);
        if (progress.has(first) || !table.write(batch, resendsRows(progress))) {
            return false;
        }
        progress.movePast(first);
        progress.movePast(batch.get(batch.size() - 1));
        return true;
    }

    private void takeRecord(SinkRecord record) throws IOException {
        SinkTable table = tables.of(record);
        if (!table.exists()) {
            contact.onLongWork(this); // A catalog may take ten seconds for a new table.
        }
        TopicProgress progress = progressOf(table, record);
        if (progress.has(record)) {
            return;
        }
        progress.movePast(record);
        try {
            table.write(record, resendsRows(progress));
            badRecords.onWritten(record);
        } catch (ValueException e) {
            badRecords.onRefused(record, e, openStep != null);
        }
    }

    /** A mirror sends all rows again in the step in which a column gets another type. */
    private boolean resendsRows(TopicProgress progress) {
        return openStep != null && progress.isOwner() && versions == null;
    }

    private TopicProgress progressOf(SinkTable table, SinkRecord record) throws IOException {
        return table.progressOf(record.originalTopic(), assignment.idOf(record.originalTopic()), record);
    }

    /** A first load or a new result is committed without the wait for the interval. */
    private void endStep() throws IOException {
        badRecords.endStep();
        openStep = null;
        for (SinkTable table : tables.loaded()) {
            for (String topic : worker.completed()) {
                if (table.feeds().stream().anyMatch(feed -> feed.topic().equals(topic))) {
                    table.progressOf(topic, assignment.idOf(topic), null);
                }
            }
            if (table.awaitsFirstRows()) {
                hasGathered = true;
                commitDueMs = 0;
            }
        }
    }

    private void doDueWork() throws IOException {
        long nowMs = clock.millis();
        // After records were dropped, their commit stays due until they have come again.
        if (nowMs >= (hasGathered ? commitDueMs : Math.min(checkDueMs, restDueMs))) {
            maintain(commitTables(), false);
        }
    }

    /** Returns the tables that had changes. If the catalog fails, the finished files wait for the next call. */
    private List<SinkTable> commitTables() throws IOException {
        List<SinkTable> changed =
                tables.loaded().stream().filter(SinkTable::hasChanges).toList();
        contact.onLongWork(this);
        isSynced = false; // A failure leaves half a file.
        for (SinkTable table : changed) {
            table.finishFiles();
        }
        isSynced = true;
        for (SinkTable table : changed) {
            commitTable(table);
        }
        uncommitted.clear();
        hasGathered = false;
        commitDueMs = Long.MAX_VALUE;
        gatheringSinceMs = Long.MAX_VALUE;
        context.requestCommit();
        reportRows();
        return changed;
    }

    private void commitTable(SinkTable table) throws IOException {
        for (int attempt = 1; table.hasChanges(); attempt++) {
            try {
                maintenance.onCommitted(table.stored, table.commit(contents -> {}));
            } catch (CommitFailedException e) {
                if (attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    /** From time to time this covers all tables, and so finds those that another program has dropped or rolled back. */
    private void maintain(List<SinkTable> changed, boolean hasEnded) throws IOException {
        if (!changed.isEmpty()) {
            tables.checkPartitionColumns();
        }
        boolean checksAll = hasEnded || changed.isEmpty() || clock.millis() >= checkDueMs;
        for (SinkTable table : checksAll ? tables.loaded() : changed) {
            if (!table.feeds().isEmpty()) {
                BaseTable version = table.newest();
                // A further snapshot would hide the rollback from the next task.
                if (!table.isRolledBack()) {
                    maintenance.run(table.stored, version, clock.millis(), hasEnded || !changed.contains(table));
                }
            }
        }
        checkDueMs = checksAll ? clock.millis() + Math.max(IDLE_MS_MIN, config.commitIntervalMs()) : checkDueMs;
        restDueMs = changed.isEmpty() ? Long.MAX_VALUE : clock.millis() + maintenance.intervalMs();
    }

    private void reportRows() {
        Map<String, Long> rows = new HashMap<>();
        tables.loaded()
                .forEach(table -> table.feeds()
                        .forEach(feed -> rows.merge(feed.topic(), table.state().rows(), Long::sum)));
        worker.figures().setRows(rows);
    }

    private void attempt(Work work) {
        try {
            work.run();
        } catch (OutdatedException | KeyFile.LostException e) {
            dropGathered();
            tables.forget();
            context.timeout(1);
            throw Code.BUSY
                    .of("{}, so the sink reads its last records again", e.getMessage())
                    .inside(RetriableException::new);
        } catch (IOException | RuntimeException e) {
            throw tables.explain(e);
        } finally {
            contact.onCallEnd();
        }
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> commit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        Map<TopicPartition, OffsetAndMetadata> durable = new HashMap<>(delivered);
        uncommitted.forEach((partition, first) -> durable.computeIfPresent(
                partition, (same, next) -> next.offset() <= first ? next : new OffsetAndMetadata(first)));
        return durable;
    }

    @Override
    public void finish() {
        if (!isSynced || openStep != null) {
            write(List.of());
            throw new RetriableException("the sink reads its last records again");
        }
        attempt(() -> maintain(commitTables(), true));
    }

    /** Commits the gathered records, unless they end within a step. A task that has been replaced meanwhile fails at that, or its successor does. */
    @Override
    public void release(Collection<TopicPartition> revoked) {
        try {
            if (isSynced && openStep == null) {
                attempt(this::commitTables);
                long deadlineMs = clock.millis() + STOP_WORK_MS_MAX;
                for (SinkTable table : tables.loaded()) {
                    if (!table.feeds().isEmpty() && !table.isRolledBack() && clock.millis() < deadlineMs) {
                        maintenance.runAtStop(table);
                    }
                }
            }
        } catch (KafkaException e) {
            LOG.warn("The last records are not committed, and will be read again: {}", e.getMessage());
        } finally {
            dropGathered();
            assignment.remove(revoked);
            revoked.forEach(uncommitted::remove);
        }
    }

    @Override
    public void close() {
        tables.close();
    }
}
