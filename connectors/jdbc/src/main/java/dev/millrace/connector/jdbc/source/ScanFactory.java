package dev.millrace.connector.jdbc.source;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.jdbc.source.query.HeapShare;
import dev.millrace.connector.jdbc.source.query.KeysetQueries;
import dev.millrace.connector.jdbc.source.query.KeysetRows;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.source.row.RowReader;
import dev.millrace.connector.jdbc.source.scan.BulkScan;
import dev.millrace.connector.jdbc.source.scan.Cursor;
import dev.millrace.connector.jdbc.source.scan.IncrementalScan;
import dev.millrace.connector.jdbc.source.scan.IncrementingWatermark;
import dev.millrace.connector.jdbc.source.scan.Position;
import dev.millrace.connector.jdbc.source.scan.Scan;
import dev.millrace.connector.jdbc.source.scan.SortedRows;
import dev.millrace.connector.jdbc.source.scan.TimestampWatermark;
import dev.millrace.connector.jdbc.source.scan.TransactionBarrier;
import dev.millrace.connector.jdbc.source.scan.Watermark;
import dev.millrace.connector.support.SettingException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Builds the scans of a relation from their plans, at their offsets. Reading thread only. */
final class ScanFactory {

    private final SourceConfig config;
    private final Session session;
    private final Relations relations;
    private final HeapShare heap;
    private final OffsetStorageReader storedOffsets;
    private final Consumer<List<SourceRecord>> batches;
    private final InstantSource clock;
    private final Instant taskStart;
    private final TableDefinitions definitions;
    private final RemainingRows remaining = new RemainingRows();

    /** Ahead of the stored offsets, for a table that disappears and comes back. */
    private final Map<Map<String, ?>, Map<String, ?>> sentOffsets = new HashMap<>();

    ScanFactory(
            SourceConfig config,
            Relations relations,
            HeapShare heap,
            OffsetStorageReader storedOffsets,
            Consumer<List<SourceRecord>> batches,
            InstantSource clock) {
        this.config = config;
        this.session = relations.session();
        this.relations = relations;
        this.heap = heap;
        this.storedOffsets = storedOffsets;
        this.batches = batches;
        this.clock = clock;
        this.taskStart = clock.instant();
        this.definitions = new TableDefinitions(config, session.database());
    }

    TableDefinitions definitions() {
        return definitions;
    }

    /**
     * Builds the source of a table, or of the query for null.
     *
     * @throws SettingException when the settings don't fit the relation
     */
    Source open(@Nullable QualifiedName table, TopicNames.Topic topic) {
        Relation relation =
                table == null ? relations.ofQuery(requireNonNull(config.query)) : relations.ofTable(table.name());
        ScanPlanner planner = new ScanPlanner(config, session.dialect(), table, relation);
        String unreadable = planner.unreadableRows();
        if (unreadable != null
                && config.getBoolean(SourceSettings.VALIDATE_NON_NULL)
                && relations.hasRow(relation, unreadable)) {
            throw new SettingException(
                    SourceSettings.VALIDATE_NON_NULL,
                    relation
                            + " has rows with null in the incrementing column; fill it, or set false to leave them out");
        }
        // A schema registry would refuse the field of a later column that is NOT NULL.
        boolean relaxes = config.mode == SourceConfig.Mode.AUTO && config.isIncremental();
        boolean enforcesTypes = session.dialect().enforcesTypes();
        boolean readsAsStored = !enforcesTypes && config.getBoolean(SourceSettings.MIXED_TYPES);
        RowReader reader = new RowReader(
                relation.table(),
                planner.keyColumns(),
                session.dialect(),
                config.types,
                relaxes,
                readsAsStored,
                definitions.of(table, topic.name()));
        boolean defines = config.getBoolean(SourceSettings.TABLE_DEFINITIONS);
        // For other targets, the first row is a better guess than a type that SQLite does not enforce.
        RecordFactory records = new RecordFactory(
                topic,
                planner.recordKey(),
                defines && (enforcesTypes || readsAsStored) ? reader::declaredSchema : null);
        List<Scan> scans = new ArrayList<>();
        boolean hasOffset = false;
        for (ScanPlan plan : planner.plan(taskStart)) {
            Map<String, ?> offset = offset(plan.partitions());
            hasOffset |= offset != null;
            scans.add(scan(relation, plan, offset, reader, records));
        }
        Runnable afterFirstRound = defines && table != null && !hasOffset
                ? () -> defineIfEmpty(table, reader.schemaOf(relation.columns()), records)
                : () -> {};
        return new Source(relation, topic.name(), planner.following(), scans, afterFirstRound);
    }

    private void defineIfEmpty(QualifiedName table, Schema columns, RecordFactory records) {
        Map<String, String> partition = OffsetFormat.definitionPartition(table);
        if (!records.hasMadeRows() && !columns.fields().isEmpty() && offset(List.of(partition)) == null) {
            send(List.of(records.ofDefinition(partition, OffsetFormat.completed(clock.millis()), columns)));
        }
    }

    private Scan scan(
            Relation relation,
            ScanPlan plan,
            @Nullable Map<String, ?> offset,
            RowReader reader,
            RecordFactory records) {
        KeysetQueries queries = new KeysetQueries(
                relation, plan.filter(), List.copyOf(plan.key().values()), session.dialect());
        // Rows that are read again are then upserted, or left out.
        boolean resumesWithoutKey =
                config.mode == SourceConfig.Mode.AUTO && plan.key().isEmpty();
        SortedRows rows =
                new KeysetRows(relations, queries, reader, heap, config.waitsForTransactions(), !resumesWithoutKey);
        SentRows sent = resumesWithoutKey && !records.hasKeys() ? new SentRows(OffsetFormat.sentRows(offset)) : null;
        int batchRows = config.getInt(SourceSettings.BATCH_MAX_ROWS);
        Cursor cursor = new Cursor(
                rows,
                start(plan, records.hasKeys(), offset),
                batchRows,
                new RecordBatches(plan, records, sent, batchRows, this::send));
        if (plan.kind() instanceof ScanPlan.Bulk bulk) {
            if (bulk.intervalMs() == Scan.ONCE && cursor.position().completedAtMs() == null) {
                remaining.expect(records.topic(), relations.estimateRows(relation));
            }
            return new BulkScan(cursor, !plan.key().isEmpty(), bulk.intervalMs(), clock);
        }
        String name = relation.toString();
        long intervalMs = config.getLong(SourceSettings.POLL_INTERVAL_MS);
        if (plan.kind() instanceof ScanPlan.ByTimestamp byTimestamp) {
            Watermark watermark = new TimestampWatermark(
                    name, rows, byTimestamp.column(), session::now, config.getLong(SourceSettings.TIMESTAMP_DELAY_MS));
            // A transaction may write the time of its start long after it, so readers count too.
            return new IncrementalScan(name, cursor, watermark, () -> barrier(false, 0), intervalMs, clock);
        }
        Watermark watermark = new IncrementingWatermark(name, rows, ((ScanPlan.Incrementing) plan.kind()).keepsRows());
        int delayMs = config.getInt(SourceSettings.INCREMENTING_DELAY_MS);
        return new IncrementalScan(name, cursor, watermark, () -> barrier(true, delayMs), intervalMs, clock);
    }

    /** Estimates the unread rows of the tables that are read once; -1 without an estimate. Any thread. */
    long remainingRows() {
        return remaining.estimate();
    }

    private TransactionBarrier barrier(boolean writersOnly, long delayMs) {
        return new TransactionBarrier(
                config.waitsForTransactions() ? () -> session.openTransactions(writersOnly) : List::of, delayMs, clock);
    }

    /** Returns the offset of the first partition that has one. Each look-up of stored offsets asks the brokers. */
    private @Nullable Map<String, ?> offset(List<Map<String, String>> partitions) {
        Map<Map<String, String>, Map<String, Object>> stored = storedOffsets.offsets(partitions);
        for (Map<String, String> partition : partitions) {
            Map<String, ?> offset =
                    sentOffsets.containsKey(partition) ? sentOffsets.get(partition) : stored.get(partition);
            if (offset != null) {
                return offset;
            }
        }
        return null;
    }

    private Position start(ScanPlan plan, boolean hasKeys, @Nullable Map<String, ?> offset) {
        if (offset == null) {
            return Position.after(plan.initial());
        }
        if (config.mode == SourceConfig.Mode.AUTO
                && !hasKeys
                && !plan.offsetFormat().hasOrderOf(offset)) {
            throw new ConnectException(
                    "its rows have no key and were read with another cursor, so they would double; restore "
                            + SourceSettings.CURSOR + ", or empty its targets and start again from nothing (--fresh)");
        }
        return plan.offsetFormat().read(offset);
    }

    private void send(List<SourceRecord> batch) {
        SourceRecord last = batch.get(batch.size() - 1);
        sentOffsets.put(last.sourcePartition(), last.sourceOffset());
        batches.accept(batch);
        remaining.onSent(last.topic(), batch.size());
    }
}
