package dev.millrace.connector.csv.sink;

import dev.millrace.connector.csv.sink.CsvSinkConfig.NullValues;
import dev.millrace.connector.csv.sink.row.Columns;
import dev.millrace.connector.csv.sink.row.RecordException;
import dev.millrace.connector.csv.sink.row.Row;
import dev.millrace.connector.csv.sink.row.RowPrinter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a row for each record of a topic partition. All of its open files are finished together, so that one offset tells which
 * records are in finished files.
 */
final class PartitionFiles implements PartitionOutput {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionFiles.class);

    private static final int OPEN_FILES_MAX = 100;

    /** The charge for an open file, which also takes a descriptor and a compressor outside the heap. */
    private static final int FILE_BYTES = 32 << 10;

    /** The memory of a group's entry without its columns. */
    private static final int GROUP_BYTES = 1 << 10;
    /** Records without a row that may be read again after a restart, before their offset is stored. */
    private static final long READ_AGAIN_MAX = 100_000;

    private final CsvSinkConfig config;
    private final TopicPartition partition;
    private final String owner;
    private final ManifestFile manifests;
    private final FileCreator creator;
    private final RefusedRecords refused;
    private final LongSupplier clockMs;
    private final RollLimits limits;
    private final RowPrinter printer;
    private final Row row = new Row();

    /** By the common part of their names. The oldest file is first. */
    private final Map<String, OutputFile> open = new LinkedHashMap<>();

    private final Map<String, Columns> columns = new HashMap<>();
    private long columnBytes;

    /** The size of all rows so far. */
    private long rowBytes;

    /** The last time at which {@link #finishDue} found new records, and the offset after them. */
    private long activeMs;

    private long activeNext;

    private Manifest manifest = Manifest.EMPTY;
    private @Nullable String topicId;
    private boolean isClaimed;
    private boolean isFirst = true;
    private boolean isFinishing;

    /** The offset after the last record that was taken. */
    private long next;

    private @Nullable Long lastTimestamp;
    /** The offset of the first record in the open files. */
    private long firstOpen;

    private @Nullable String lastTopic;
    private String lastGroup = "";

    /** @param owner the task's id, different for each start */
    PartitionFiles(
            CsvSinkConfig config,
            TopicPartition partition,
            String owner,
            RefusedRecords refused,
            RowPrinter printer,
            LongSupplier clockMs,
            FileCreator.Opener opener) {
        this.config = config;
        this.partition = partition;
        this.owner = owner;
        this.refused = refused;
        this.clockMs = clockMs;
        this.limits = config.rollLimits();
        this.printer = printer;
        this.manifests = new ManifestFile(config.output(), config.connector(), partition);
        this.creator = new FileCreator(config, manifests, printer, opener);
    }

    /** Continues after the finished files. */
    @Override
    public long open(@Nullable String id) throws IOException {
        topicId = id;
        Manifest stored = manifests.read();
        manifest = stored.isOfOtherTopic(id) ? Manifest.EMPTY : stored;
        next = manifest.next();
        DiskProblem.unlessFull(this::claim, config.output(), partition);
        return next == 0 ? -1 : manifest.readFrom();
    }

    private void claim() throws IOException {
        if (!isClaimed) {
            manifest = manifests.claim(owner, topicId, config.replacesFiles());
            next = manifest.next();
            lastTimestamp = manifest.timestamp();
            isClaimed = true;
        }
    }

    @Override
    public long add(SinkRecord record) throws IOException {
        claim();
        if (isFinishing) {
            finish();
        }
        if (isFirst) {
            requireSameTopic(record);
            isFirst = false;
        }
        if (record.originalKafkaOffset() < next) {
            return 0;
        }
        long bytesBefore = heldBytes() + rowBytes;
        OutputFile file = null;
        try {
            file = write(record);
        } catch (RecordException e) {
            refused.refuse(record, e.reason());
        }
        next = record.originalKafkaOffset() + 1;
        lastTimestamp = record.timestamp();
        long takenBytes = Math.max(0, heldBytes() + rowBytes - bytesBefore);
        if (file != null && limits.isFull(file)) {
            finish();
        }
        return takenBytes;
    }

    /** A deleted and recreated topic has other records at the known offsets. Skipping them would lose them silently. */
    private void requireSameTopic(SinkRecord first) {
        long offset = first.originalKafkaOffset();
        boolean isLast = offset == manifest.next() - 1;
        if (offset < manifest.readFrom() || (isLast && !Objects.equals(first.timestamp(), manifest.timestamp()))) {
            throw new ConnectException(partition + " is not the one whose records up to offset "
                    + (manifest.next() - 1) + " are in " + config.output()
                    + ": the topic was deleted and created again. To write its records, move the old files away, stop the"
                    + " connector, reset its offsets (DELETE /connectors/" + config.connector()
                    + "/offsets) and resume it");
        }
    }

    private @Nullable OutputFile write(SinkRecord record) throws IOException, RecordException {
        if (record.value() == null && config.nullValues() != NullValues.WRITE) {
            if (config.nullValues() == NullValues.FAIL) {
                throw new RecordException("the record has no value; behavior.on.null.values can be ignore or write");
            }
            return null;
        }
        String group = group(record);
        Columns known = columns.computeIfAbsent(group, name -> new Columns());
        int knownCount = known.count();
        long knownBytes = known.bytes();
        try {
            config.recordColumns().read(record, known, row);
            byte[] text = printer.row(row);
            OutputFile file = fileFor(group, record, known);
            file.write(text);
            rowBytes += text.length;
            return file;
        } catch (RecordException e) {
            known.shrinkTo(knownCount);
            throw e;
        } finally {
            columnBytes += known.bytes() - knownBytes;
        }
    }

    private String group(SinkRecord record) throws RecordException {
        if (config.fileName().dependsOnRecord() || !record.topic().equals(lastTopic)) {
            lastGroup = config.fileName().group(record);
            lastTopic = record.topic();
        }
        return lastGroup;
    }

    private OutputFile fileFor(String group, SinkRecord record, Columns known) throws IOException, RecordException {
        OutputFile file = open.get(group);
        if (file != null && file.columnCount() == known.count()) {
            return file;
        }
        if (file != null || open.size() == OPEN_FILES_MAX) {
            finish();
        }
        if (open.isEmpty()) {
            firstOpen = record.originalKafkaOffset();
        }
        OutputFile created = creator.create(record, known, manifest, clockMs.getAsLong());
        open.put(group, created);
        return created;
    }

    @Override
    public long finishDue() throws IOException {
        if (open.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long nowMs = clockMs.getAsLong();
        if (next != activeNext) {
            activeNext = next;
            activeMs = nowMs;
        }
        long remainingMs = limits.remainingMs(open.values().iterator().next().createdMs(), activeMs, nowMs);
        if (!isFinishing && remainingMs > 0) {
            return remainingMs;
        }
        finish();
        return Long.MAX_VALUE;
    }

    /** Estimates the memory of the open files without their buffers, and of the known columns. */
    @Override
    public long heldBytes() {
        return (long) open.size() * FILE_BYTES + (long) columns.size() * GROUP_BYTES + columnBytes;
    }

    @Override
    public void releaseBuffers() throws IOException {
        row.clear();
        for (OutputFile file : open.values()) {
            file.releaseBuffer();
        }
    }

    /** Finishes the open files, and forgets their columns. */
    @Override
    public void releaseAll() throws IOException {
        finishOpen();
        columns.clear();
        columnBytes = 0;
    }

    @Override
    public void finishOpen() throws IOException {
        if (!open.isEmpty()) {
            finish();
        }
    }

    private void finish() throws IOException {
        isFinishing = true;
        List<Manifest.Move> moves = new ArrayList<>();
        for (OutputFile file : open.values()) {
            file.complete();
            moves.add(file.move());
        }
        Manifest finished = manifest.followedBy(next, lastTimestamp, moves, config.replacesFiles());
        manifests.replace(manifest, finished);
        manifest = finished;
        open.clear();
        isFinishing = false;
    }

    @Override
    public long committable(long delivered) {
        return open.isEmpty() ? delivered : firstOpen;
    }

    @Override
    public void passRecordsWithoutRow(long delivered) throws IOException {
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
    public void close() {
        try {
            finishOpen();
        } catch (IOException | ConnectException e) {
            LOG.warn(
                    "Files given up, their records will be read again: partition={} error={}", partition, e.toString());
            giveUp();
        }
    }

    private void giveUp() {
        try {
            for (OutputFile file : open.values()) {
                file.abandon();
            }
            creator.deleteAll(manifest);
        } catch (IOException | ConnectException e) {
            LOG.debug("Temporary files left for the next task: partition={}", partition, e);
        }
        open.clear();
    }
}
