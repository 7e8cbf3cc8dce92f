package dev.millrace.connector.iceberg.source;

import dev.millrace.connector.iceberg.catalog.Failures;
import dev.millrace.connector.iceberg.catalog.Lake;
import dev.millrace.connector.iceberg.catalog.RecentVersion;
import dev.millrace.connector.iceberg.config.SourceConfig;
import dev.millrace.connector.iceberg.file.TableFiles;
import dev.millrace.connector.iceberg.table.PositionDeletes;
import dev.millrace.connector.iceberg.type.Values;
import dev.millrace.connector.support.ReadAhead;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.SourceEvent;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** Reads the tables of a source one after the other, on the thread of a {@link ReadAhead}. After an outage, it goes on behind its last row. */
public final class LakeReader implements ReadAhead.Reader {

    private static final int BATCH_ROWS_MAX = 2_000;

    /** Of decoded values, since a small file may hold thousands of long, similar texts. */
    private static final long BATCH_BYTES_MAX = 1 << 20;

    private static final long RETRY_MS = 2_000;

    private final SourceConfig config;
    private final OffsetStorageReader stored;
    private final ReadAhead<List<SourceEvent>> queue;
    private final Contact contact;
    private final Lake lake;
    private final TableTopics tableTopics;
    private final Map<String, SnapshotOffset> offsets = new HashMap<>();
    private final Set<String> tablesWithRepeatedKeys = new HashSet<>();
    private final List<SourceRecord> batch = new ArrayList<>();

    private long batchBytes;
    private volatile List<String> topics = List.of();

    /** @param compares whether the tables are read from their start, for a comparison */
    public LakeReader(
            SourceConfig config,
            OffsetStorageReader stored,
            boolean compares,
            ReadAhead<List<SourceEvent>> queue,
            Contact contact) {
        this.config = config;
        this.stored = compares ? StoredOffsets.NONE : stored;
        this.tableTopics = new TableTopics(config, stored, claim -> queue.put(List.of(claim)));
        this.queue = queue;
        this.contact = contact;
        this.lake = new Lake(config);
    }

    /** Any thread. */
    public List<String> topics() {
        return topics;
    }

    @Override
    public void run() throws InterruptedException {
        try (lake) {
            long pauseMs;
            do {
                boolean isRead = readTables();
                queue.caughtUp(isRead);
                pauseMs = isRead ? config.pollMs() : RETRY_MS;
            } while (pauseMs >= 0 && !queue.awaitClose(pauseMs));
        }
    }

    /** Returns false after a failure that may pass. */
    private boolean readTables() {
        try {
            List<TableTopics.Topic> found = tableTopics.of(SourceTables.names(lake, config));
            topics = found.stream().map(TableTopics.Topic::name).toList();
            for (TableTopics.Topic topic : found) {
                readTable(topic);
            }
            contact.onSuccess(this);
            return true;
        } catch (IOException | RuntimeException e) {
            KafkaException failure = Failures.explain(e, config);
            if (!(failure instanceof RetriableException)) {
                throw failure;
            }
            contact.onRetry(this, Problem.from(failure));
            lake.disconnect();
            return false;
        }
    }

    private void readTable(TableTopics.Topic topic) throws IOException {
        String name = topic.table();
        BaseTable table = SourceTables.load(lake, config, name);
        var records = new TableRecords(config, topic, table);
        boolean isNew = !offsets.containsKey(name) && stored.offset(records.partition) == null;
        SnapshotOffset last =
                offsets.computeIfAbsent(name, first -> SnapshotOffset.of(stored.offset(records.partition)));
        if (last.rows() != SnapshotOffset.ALL) {
            read(name, table, records, last);
        }
        long newest = table.currentSnapshot() == null
                ? SnapshotOffset.NONE
                : table.currentSnapshot().snapshotId();
        // A mirror reads exactly one snapshot, also after an outage.
        boolean goesOn = last.snapshot() == SnapshotOffset.NONE || !Mirror.isEnabled(config.given());
        if (goesOn && (isNew || newest != last.snapshot())) {
            warnOfOtherColumns(name, table, table.snapshot(last.snapshot()));
            read(name, table, records, new SnapshotOffset(last.snapshot(), newest, 0));
        }
    }

    /** Records have only the names of their columns, and the rows of the last reading are not sent again. */
    private static void warnOfOtherColumns(String name, BaseTable table, @Nullable Snapshot last) {
        Schema before = last == null ? null : table.schemas().get(last.schemaId());
        if (before == null) {
            return;
        }
        table.schema().idToName().forEach((id, column) -> {
            String formerName = before.findColumnName(id);
            if (formerName == null ? before.findField(column) != null : !formerName.equals(column)) {
                Code.UNCERTAIN_ROWS.warn(
                        "Column {} of table {} {}, so the rows that were read before differ from the table's; {start-again}, or read it as a mirror.",
                        Term.column(column),
                        name,
                        formerName == null ? "was dropped and added again" : "was renamed");
            } else if (formerName == null && table.schema().findField(id).initialDefaultLiteral() != null) {
                Code.UNCERTAIN_ROWS.warn(
                        "The new column {} of table {} has a default, which the rows that were read before lack; {start-again}, or read it as a mirror.",
                        Term.column(column),
                        name);
            }
        });
    }

    private void read(String name, BaseTable table, TableRecords records, SnapshotOffset from) throws IOException {
        offsets.put(name, from);
        var files = new TableFiles(new RecentVersion(lake, name, InstantSource.system()));
        var deletes = new PositionDeletes(files);
        long passed = 0;
        for (SnapshotFiles.Part part : SnapshotFiles.of(table, name, from)) {
            long first = passed;
            passed += part.file().recordCount();
            if (passed > from.rows()) {
                deletes.retain(part.deletes());
                RoaringBitmap skipped = deletes.of(part.file(), part.deletes());
                skipped.add(0, Math.max(0, from.rows() - first));
                files.read(
                        part.file(),
                        records.columns,
                        Map.of(),
                        position -> !skipped.contains(position),
                        (position, row) -> {
                            if (batch.size() >= BATCH_ROWS_MAX || batchBytes >= BATCH_BYTES_MAX) {
                                send();
                            }
                            SnapshotOffset next = from.withRows(first + position + 1);
                            batch.add(records.of(row, next));
                            batchBytes += Values.bytesOf(row);
                            offsets.put(name, next);
                        });
            }
        }
        if (records.repeatedKeys.isFound() && tablesWithRepeatedKeys.add(name)) {
            Code.MISSING_KEY.warn(
                    "Table {} has rows with the same key ({}), and a target table keeps only the last of them; correct them, or choose other {key.fields}.",
                    name,
                    String.join(", ", records.key));
        }
        end(name, records, from.withRows(SnapshotOffset.ALL));
    }

    /** Marks the end, so that the next reading does not need this snapshot's files. */
    private void end(String name, TableRecords records, SnapshotOffset end) {
        SnapshotOffset last = Objects.requireNonNull(offsets.put(name, end));
        if (last.rows() == 0 && last.after() == SnapshotOffset.NONE && config.definesEmptyTables()) {
            batch.add(records.ofEmptyTable(end));
        }
        send();
        if (!Mirror.isEnabled(config.given())) {
            queue.put(List.of(new SourceEvent.Offset(records.partition, end.toMap(), true)));
        }
    }

    private void send() {
        contact.onSuccess(this);
        if (!batch.isEmpty()) {
            queue.put(SourceEvent.ofRows(List.copyOf(batch)));
            batch.clear();
            batchBytes = 0;
        }
    }
}
