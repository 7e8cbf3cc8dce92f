package dev.millrace.connector.jdbc.source.mirror;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.config.OffsetFormat;
import dev.millrace.connector.jdbc.source.config.ScanPlan;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.query.HeapShare;
import dev.millrace.connector.jdbc.source.query.KeysetRows;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.source.record.RecordBatches;
import dev.millrace.connector.jdbc.source.scan.BulkScan;
import dev.millrace.connector.jdbc.source.scan.Cursor;
import dev.millrace.connector.jdbc.source.scan.Scan;
import dev.millrace.connector.jdbc.source.table.RelationRecords;
import dev.millrace.connector.jdbc.source.table.RowSecurity;
import dev.millrace.connector.jdbc.source.table.UnreadableException;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.SourceEvent;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Reads all rows of tables on a thread and a connection of its own, so that the log goes on. One load at a time. */
final class TableLoader implements AutoCloseable {

    /**
     * @param progress the offset at which to go on; empty for all rows
     * @param state the rest of the table's offset, if the progress is to be stored; else empty
     * @param reading null unless the worker gets checkpoints
     */
    record Load(
            RelationRecords records,
            Map<String, ?> progress,
            Map<String, ?> state,
            @Nullable LaterReading reading) {}

    private final SourceConfig config;
    private final ChangeLog log;
    private final Contact contact;
    private final HeapShare heap;
    private final RowSecurity security;
    private final Consumer<List<SourceEvent>> batches;
    private final InstantSource clock;
    private final ExecutorService thread;
    private volatile @Nullable Relations relations;
    private volatile boolean isCancelled;

    TableLoader(
            SourceConfig config,
            ChangeLog log,
            Contact contact,
            HeapShare heap,
            RowSecurity security,
            Consumer<List<SourceEvent>> batches,
            InstantSource clock) {
        this.config = config;
        this.log = log;
        this.contact = contact;
        this.heap = heap;
        this.security = security;
        this.batches = batches;
        this.clock = clock;
        String name = Thread.currentThread().getName() + "-tables";
        this.thread = Executors.newSingleThreadExecutor(work -> {
            Thread daemon = new Thread(work, name);
            daemon.setDaemon(true);
            return daemon;
        });
    }

    /**
     * @param snapshot the statements that begin each transaction
     * @param holdsSnapshot whether all tables are read in one transaction, since no log corrects their rows
     * @param untilMs the time after which it begins no further page
     * @return whether all rows have been read
     */
    Future<Boolean> start(List<Load> loads, List<String> snapshot, boolean holdsSnapshot, long untilMs) {
        isCancelled = false;
        return thread.submit(() -> {
            Relations open = connect();
            Session session = open.session();
            session.beginWith(snapshot);
            try {
                if (holdsSnapshot) {
                    session.holdSnapshot();
                }
                for (Load load : loads) {
                    if (!runNamingTable(open, load, () -> read(open, load, untilMs))) {
                        return false;
                    }
                }
                if (session.hasLostSnapshot()) {
                    throw new ConnectException("the connection broke during a comparison, which is begun again");
                }
            } finally {
                session.releaseSnapshot();
            }
            session.beginWith(List.of()); // The checks need the present catalog and policies.
            for (Load load : loads) {
                runNamingTable(open, load, () -> {
                    finish(open, load);
                    return true;
                });
            }
            return true;
        });
    }

    /** A URL may lead to several servers, and a standby's rows may be older than the changes that have been sent. */
    private Relations connect() {
        Relations open =
                relations == null ? config.relationsOf(Database.connect(config.connection, 0, contact)) : relations;
        relations = open;
        try {
            open.database().run(handle -> log.requireSameServer(handle.getConnection()));
            return open;
        } catch (JdbiException e) {
            relations = null;
            open.database().close();
            throw e;
        }
    }

    /** Names the table in a failure of the work. */
    private static boolean runNamingTable(Relations open, Load load, BooleanSupplier work) {
        try {
            return work.getAsBoolean();
        } catch (JdbiException | ConnectException e) {
            throw UnreadableException.about(load.records().subject(), open.database(), e);
        }
    }

    /** Returns whether it has reached the table's end. */
    private boolean read(Relations open, Load load, long untilMs) {
        RelationRecords records = load.records();
        Session session = open.session();
        ScanPlan plan = records.planner().plan(Instant.EPOCH).get(0);
        Map<String, String> partition = plan.partitions().get(0);
        var queries = plan.queries(records.planner().relation(), session.dialect());
        OffsetFormat offsets = plan.offsetFormat(config, records.planner().relation(), List.of());
        int batchRows = config.getInt(SourceSettings.BATCH_MAX_ROWS);
        var output = new RecordBatches(partition, offsets, records.factory(), null, batchRows, batch -> {
            send(batch, load);
            session.database().onRows();
        });
        var cursor = new Cursor(
                new KeysetRows(open, queries, records.reader(), heap, false, false).withBatches(config.prefersBatches),
                offsets.read(load.progress()),
                batchRows,
                records.restricted(output));
        for (Scan scan = new BulkScan(cursor, !plan.key().isEmpty(), Scan.ONCE, clock); !scan.isCaughtUp(); ) {
            scan.step();
            if (clock.millis() >= untilMs && !scan.isCaughtUp()) {
                if (!load.progress().isEmpty()) {
                    // A filter may have dropped all rows of this range, and the next one must not repeat it.
                    batches.accept(List.of(progress(load, offsets.write(cursor.position()))));
                }
                return false;
            }
        }
        return true;
    }

    private void finish(Relations open, Load load) {
        RelationRecords records = load.records();
        records.planner().requireLostKey(open);
        security.check(open, records);
        boolean isEmpty = load.progress().isEmpty() && !records.factory().hasMadeRows();
        if (isEmpty
                && config.getBoolean(SourceSettings.TABLE_DEFINITIONS)
                && !records.schema().fields().isEmpty()) {
            Map<String, String> partition =
                    records.planner().plan(Instant.EPOCH).get(0).partitions().get(0);
            batches.accept(
                    SourceEvent.ofRows(List.of(records.factory().ofDefinition(partition, Map.of(), records.schema()))));
        }
    }

    private void send(List<SourceRecord> batch, Load load) {
        if (isCancelled) {
            throw new CancellationException();
        }
        List<SourceEvent> events = new ArrayList<>(SourceEvent.ofRows(batch));
        if (!load.state().isEmpty()) {
            events.add(progress(load, batch.getLast().sourceOffset()));
        }
        if (load.reading() != null) {
            events.add(new SourceEvent.Checkpoint(
                    load.records().factory().topic(),
                    load.reading().addTo(batch.getLast().sourceOffset())));
        }
        batches.accept(events);
    }

    private static SourceEvent progress(Load load, Map<String, ?> position) {
        String topic = load.records().factory().topic();
        Map<String, Object> offset = new HashMap<>(load.state());
        offset.putAll(position);
        return new SourceEvent.Progress(topic, new SourceEvent.Offset(Mirror.tablePartition(topic), offset));
    }

    /** Ends the load soon. */
    void cancel() {
        isCancelled = true;
    }

    @Override
    public void close() {
        cancel();
        thread.execute(() -> {
            if (relations != null) {
                relations.database().close();
            }
        });
        thread.shutdown();
        Relations open = relations;
        if (open != null) {
            open.session().cancel();
        }
    }
}
