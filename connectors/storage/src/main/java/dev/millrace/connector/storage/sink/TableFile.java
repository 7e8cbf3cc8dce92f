package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.sink.row.RecordColumns;
import dev.millrace.connector.storage.sink.row.SortKey;
import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.connect.KeyPart;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.RepeatedKey;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one file with the last row of each key in a topic partition. Each start reads the partition from its beginning, and
 * each new version of the file replaces the one before in one step. The file of an earlier topic stays until this one is {@linkplain #complete complete}.
 */
final class TableFile extends PartitionOutput {

    static final long NONE = -1;
    private static final byte[] NO_TEXT = {};

    private RowEncoder encoder;
    private LastRows rows;
    private @Nullable RepeatedKey repeated;

    /** The parts of the key that have columns of their own. */
    private List<KeyPart> keyParts = List.of();

    private @Nullable RecordColumns columns;

    /** Whether {@link #repeated} has seen rows that {@link #keyParts} does not account for. */
    private boolean hasPreviewed;

    private boolean needsRewind;

    /** The offset that this task had reached before it began again. */
    private long reached;

    /** The first row decides it. */
    private @Nullable String target;

    /** The manifest of a complete file that may lack its final name. */
    private @Nullable Manifest finishing;

    private long lastTimestamp;
    private boolean hasOpenRecords;

    TableFile(TaskParts task, TopicPartition partition, @Nullable String topicId) {
        super(task, partition, topicId);
        this.encoder = format.newEncoder(true);
        this.rows = new LastRows(config.output().scratchFolder());
    }

    @Override
    long open() throws IOException {
        manifests.unlessTransient(this::claim);
        return 0;
    }

    private void claim() throws IOException {
        if (!isClaimed) {
            manifest = manifests.claim(task.owner(), topicId, true);
            isClaimed = true;
        }
    }

    @Override
    void preview(SinkRecord record) throws IOException {
        claim();
        if (encoder.widenFor(record)) {
            beginAgain();
        }
        if (Mirror.isKeyless(record)) {
            return; // Its key gets no column.
        }
        if (repeated != null) {
            repeated.observe(record);
        } else if (record.key() != null && record.value() != null) {
            repeated = new RepeatedKey(record, !isOfEarlierRelease());
        }
        hasPreviewed = true;
    }

    /** Such a file keeps the columns of its key. Its manifest has no timestamp, and gets none. */
    private boolean isOfEarlierRelease() {
        return !manifest.moves().isEmpty() && manifest.timestamp() == null;
    }

    /** The rows are kept as text, so other columns for the key need all records again. */
    private void chooseColumns(RepeatedKey key) throws IOException {
        List<KeyPart> lacking = key.matches().stream()
                .filter(match -> match.field() == null)
                .map(RepeatedKey.Match::part)
                .toList();
        if (columns != null && lacking.equals(keyParts)) {
            return;
        }
        if (columns != null) {
            encoder = format.newEncoder(true);
            beginAgain();
        }
        keyParts = lacking;
        columns = config.recordColumns().withKey(lacking);
    }

    private void beginAgain() throws IOException {
        rows.close();
        rows = new LastRows(config.output().scratchFolder());
        reached = Math.max(reached, next);
        next = 0;
        hasOpenRecords = false;
        needsRewind = true;
    }

    @Override
    boolean takeRewind() {
        boolean needed = needsRewind;
        needsRewind = false;
        return needed;
    }

    @Override
    long add(SinkRecord record) throws IOException {
        if (hasPreviewed && repeated != null) {
            chooseColumns(repeated);
            hasPreviewed = false;
        }
        long offset = record.originalKafkaOffset();
        if (offset < next || needsRewind) {
            return 0;
        }
        long takenBytes = 0;
        try {
            if (target == null) {
                target = config.compression().fileName(config.fileName().onlyName(record));
            }
            if (TableDescription.isAllOf(record)) {
                encoder.describe(PartitionFiles.blankRow(record), config.recordColumns());
            } else {
                takenBytes = rows.put(entry(record));
            }
        } catch (BadRowException e) {
            if (offset >= Math.max(reached, manifest.next())) { // The others are set aside already.
                refuse(record, e);
            }
        }
        if (!hasOpenRecords) {
            onFirstOpen(record);
            hasOpenRecords = true;
        }
        next = offset + 1;
        lastTimestamp = Objects.requireNonNullElse(record.timestamp(), NONE);
        return takenBytes;
    }

    private LastRows.Entry entry(SinkRecord record) throws BadRowException {
        byte[] key = SortKey.of(record);
        if (record.value() == null) {
            return new LastRows.Entry(key, NO_TEXT, 0);
        }
        return new LastRows.Entry(
                key,
                encoder.encode(record, columns == null || Mirror.isKeyless(record) ? config.recordColumns() : columns),
                encoder.layout().width());
    }

    @Override
    void finishOpen() throws IOException {
        if (finishing != null) {
            publish(finishing);
        }
        if (!manifest.isRetired()) {
            publishRows();
        }
    }

    /** Returns whether the file is still that of an earlier topic. */
    boolean isReplacing() throws IOException {
        claim();
        return manifest.isRetired();
    }

    /** Replaces the file of an earlier topic by the rows so far. Without any record, no file is left. */
    void complete() throws IOException {
        finishOpen();
        if (manifest.isRetired() && target == null) {
            publish(Manifest.EMPTY.ownedBy(task.owner(), topicId));
        }
        publishRows();
    }

    private void publishRows() throws IOException {
        if (hasOpenRecords && target != null) {
            Long timestamp = isOfEarlierRelease() ? null : lastTimestamp;
            publish(new Manifest(
                    task.owner(),
                    topicId,
                    next,
                    timestamp,
                    List.of(write(target)),
                    List.of(target),
                    Manifest.EMPTY.names()));
        }
        hasOpenRecords = false;
    }

    private Manifest.Move write(String name) throws IOException {
        manifests.requireOwn(name, manifest);
        OutputFile file = new OutputFile(manifests.stage(name), encoder.layout(), config.compression());
        try {
            rows.forEach(last -> file.write(file.layout().padded(last.text, last.cells)));
            return file.complete();
        } catch (IOException e) {
            file.abandon();
            manifests.discardStaged(manifest);
            throw e;
        }
    }

    private void publish(Manifest finished) throws IOException {
        finishing = finished;
        manifests.replace(manifest, finished);
        manifest = finished;
        finishing = null;
    }

    @Override
    boolean hasOpenRecords() {
        return hasOpenRecords;
    }

    @Override
    long heldBytes() {
        return rows.heldBytes();
    }

    @Override
    void releaseAll() throws IOException {
        rows.spill();
    }

    @Override
    void close() {
        try (LastRows ignored = rows) {
            if (!isCatchingUp()) {
                finishOpen();
            }
        } catch (IOException | ConnectException e) {
            Code.UNREACHABLE.warn(
                    "File not replaced, its records will be read again: partition={} error={}",
                    partition,
                    e.toString());
        }
    }
}
