package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.TableDescription;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Writes a row for each record of a topic partition. All of its open files are finished together, so that one offset tells which
 * records are in finished files.
 */
final class PartitionFiles extends PartitionOutput {

    /** The memory of a group's entry without its columns. */
    private static final int GROUP_BYTES = 1 << 10;
    /** Records without a row that may be read again after a restart, before their offset is stored. */
    private static final long READ_AGAIN_MAX = 100_000;

    /** A decimal has eight bytes in a batch, and up to 21 in a spool. */
    private static final int STORED_PER_BYTE_MAX = 3;

    private final boolean nameDependsOnRecord;
    private final UnfinishedFiles open;

    private final Map<String, RowEncoder> encoders = new HashMap<>();
    private long columnBytes;

    /** The size of all rows so far. */
    private long rowBytes;

    private boolean lackedManifest;
    private boolean hasReachedManifest;
    private long readFrom = -1;
    private boolean isFinishing;

    private @Nullable Long lastTimestamp;

    private long openRecords;
    private boolean hasWarnedOfColumns;

    private @Nullable String lastTopic;
    private String lastGroup = "";

    PartitionFiles(TaskParts task, TopicPartition partition, @Nullable String topicId) {
        super(task, partition, topicId);
        this.nameDependsOnRecord = config.fileName().dependsOnRecord();
        this.open = new UnfinishedFiles(config, manifests, task.memory());
    }

    /** Continues after the finished files. Without the manifest, reading begins at the committed offset, which is no later. */
    @Override
    long open() throws IOException {
        manifests.unlessTransient(() -> {
            Manifest stored = manifests.read();
            lackedManifest = stored.equals(Manifest.EMPTY);
            manifest = stored.isOfOtherTopic(topicId) ? Manifest.EMPTY : stored;
            next = manifest.next();
            readFrom = stored.isPurged() ? 0 : -1; // An interrupted purge leaves the committed offset.
            claim();
        });
        readFrom = next == 0 ? readFrom : manifest.readFrom();
        return readFrom;
    }

    /** Returns whether the output had no trace of the partition when it was opened. */
    boolean lackedManifest() {
        return lackedManifest;
    }

    private void claim() throws IOException {
        if (!isClaimed) {
            manifest = manifests.claim(task.owner(), topicId, config.replacesFiles());
            next = manifest.next();
            lastTimestamp = manifest.timestamp();
            isClaimed = true;
        }
    }

    @Override
    long add(SinkRecord record) throws IOException {
        claim();
        if (isFinishing) {
            finish();
        }
        if (!hasReachedManifest) {
            requireSameTopic(record);
            hasReachedManifest = record.originalKafkaOffset() >= manifest.next() - 1;
        }
        if (record.originalKafkaOffset() < next) {
            return 0;
        }
        long bytesBefore = heldBytes() + rowBytes;
        OutputFile file = null;
        try {
            file = write(record);
        } catch (BadRowException e) {
            refuse(record, e);
        }
        next = record.originalKafkaOffset() + 1;
        lastTimestamp = record.timestamp();
        long takenBytes = Math.max(0, heldBytes() + rowBytes - bytesBefore);
        if (file != null && limits.isFull(file, openRecords)) {
            finish();
        }
        return takenBytes;
    }

    /** Takes a whole batch, and returns true, if all its rows continue the open file and leave room in it. */
    boolean addAll(ColumnarSinkRecords batch, SinkRecord first) throws IOException {
        OutputFile file = !nameDependsOnRecord && first.topic().equals(lastTopic) ? open.get(lastGroup) : null;
        if (file == null
                || isFinishing
                || first.originalKafkaOffset() < next
                || !config.recordColumns().isWholeValue()) {
            return false;
        }
        RowEncoder encoder = encoder(lastGroup, first);
        RowBatch rows = file.layout().equals(encoder.layout()) ? encoder.encode(batch.values()) : null;
        if (rows == null || limits.isFullWith(file, openRecords, rows.size(), STORED_PER_BYTE_MAX * rows.bytes())) {
            return false;
        }
        SinkRecord last = batch.get(batch.size() - 1);
        file.write(rows);
        openRecords += rows.size();
        next = last.originalKafkaOffset() + 1;
        lastTimestamp = last.timestamp();
        task.memory().onTaken(rows.bytes());
        return true;
    }

    /** A deleted and recreated topic has other records at the known offsets. Skipping them would lose them silently. */
    private void requireSameTopic(SinkRecord first) {
        long offset = first.originalKafkaOffset();
        boolean isLast = offset == manifest.next() - 1;
        if (offset < readFrom
                || (isLast
                        && manifest.timestamp() != null
                        && !Objects.equals(first.timestamp(), manifest.timestamp()))) {
            throw Code.STALE_OFFSETS.error(
                    "{} is not the one whose records up to offset {} are in {}: the topic was deleted and created again; to"
                            + " write its records, move the old files away, and {}",
                    partition,
                    manifest.next() - 1,
                    config.output().folder(),
                    Term.START_AGAIN.as("stop the connector, reset its offsets (DELETE /connectors/"
                            + config.connector() + "/offsets) and resume it"));
        }
    }

    private @Nullable OutputFile write(SinkRecord record) throws IOException, BadRowException {
        if (TableDescription.isAllOf(record)) {
            beginEmptyFile(record);
            return null;
        }
        if (!config.writes(record)) {
            return null;
        }
        String group = group(record);
        RowEncoder encoder = encoder(group, record);
        long knownBytes = encoder.heldBytes();
        byte[] row = encoder.encode(record, config.recordColumns());
        columnBytes += encoder.heldBytes() - knownBytes;
        OutputFile file = fileFor(group, record, encoder.layout());
        file.write(row);
        rowBytes += row.length;
        openRecords++;
        return file;
    }

    /** Begins the file of an empty table, unless its name needs the values of a row, or the partition has a file. */
    private void beginEmptyFile(SinkRecord record) throws IOException, BadRowException {
        if (nameDependsOnRecord || manifest.next() > 0 || !open.isEmpty()) {
            return;
        }
        SinkRecord blank = blankRow(record);
        String group = group(record);
        RowEncoder encoder = encoder(group, record);
        encoder.describe(blank, config.recordColumns());
        fileFor(group, record, encoder.layout());
    }

    static SinkRecord blankRow(SinkRecord description) throws BadRowException {
        try {
            return TableDescription.blankRow(description);
        } catch (ValueException e) {
            throw new BadRowException("the record " + e.reason());
        }
    }

    private RowEncoder encoder(String group, SinkRecord record) {
        return encoders.computeIfAbsent(
                format.hasColumnsPerFile() ? group : record.topic(), name -> format.newEncoder(false));
    }

    private String group(SinkRecord record) throws BadRowException {
        if (nameDependsOnRecord || !record.topic().equals(lastTopic)) {
            lastGroup = config.fileName().group(record);
            lastTopic = record.topic();
        }
        return lastGroup;
    }

    private OutputFile fileFor(String group, SinkRecord record, FileLayout layout) throws IOException, BadRowException {
        OutputFile file = open.get(group);
        if (file != null && file.layout().equals(layout)) {
            return file;
        }
        if (file != null) {
            warnOfOtherColumns(record);
            finish();
        }
        if (open.isEmpty()) {
            onFirstOpen(record);
            openRecords = 0;
        }
        return open.create(group, record, layout, manifest);
    }

    /** A reader of the file with the plain name may not expect a second one. */
    private void warnOfOtherColumns(SinkRecord record) throws BadRowException {
        Optional<String> first = config.fileName().plainName(record);
        if (first.isPresent() && !hasWarnedOfColumns) {
            Code.TABLE_MISMATCH.warn(
                    "The columns have changed, so {} goes on in {}; read these files together",
                    first.get(),
                    config.fileName().name(record));
            hasWarnedOfColumns = true;
        }
    }

    @Override
    long finishDue() throws IOException {
        if (isFinishing) {
            finishOpen();
        }
        return super.finishDue();
    }

    /** Estimates the memory of the open files without their buffers, and of the known columns. */
    @Override
    long heldBytes() {
        return open.heldBytes() + (long) encoders.size() * GROUP_BYTES + columnBytes;
    }

    @Override
    void releaseBuffers() throws IOException {
        open.releaseBuffers();
    }

    @Override
    long spooledBytes() {
        return open.spooledBytes();
    }

    /** Finishes the open files, and forgets their columns. */
    @Override
    void releaseAll() throws IOException {
        finishOpen();
        encoders.clear();
        columnBytes = 0;
    }

    @Override
    void finishOpen() throws IOException {
        if (!open.isEmpty()) {
            finish();
        }
    }

    private void finish() throws IOException {
        isFinishing = true;

        Manifest finished = manifest.followedBy(next, lastTimestamp, open.complete(), config.replacesFiles());
        manifests.replace(manifest, finished);
        manifest = finished;
        isFinishing = false;
        open.clear();
    }

    @Override
    boolean hasOpenRecords() {
        return !open.isEmpty();
    }

    @Override
    void passRecordsWithoutRow(long delivered) throws IOException {
        boolean isFarBehind = delivered - manifest.next() > READ_AGAIN_MAX;
        if (isClaimed && open.isEmpty() && (next > manifest.next() || isFarBehind)) {
            lastTimestamp = delivered > next ? null : lastTimestamp;
            next = Math.max(next, delivered);
            Manifest passed = manifest.followedBy(next, lastTimestamp, List.of(), false);
            manifests.replace(manifest, passed);
            manifest = passed;
        }
    }

    @Override
    void close() {
        try {
            finishOpen();
        } catch (IOException | ConnectException e) {
            Code.UNREACHABLE.warn(
                    "Files given up, their records will be read again: partition={} error={}", partition, e.toString());
            open.giveUp(manifest);
        }
    }
}
