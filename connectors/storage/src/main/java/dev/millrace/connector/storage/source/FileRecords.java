package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.config.TimestampMode;
import dev.millrace.connector.storage.source.file.FileMetadata;
import dev.millrace.connector.storage.source.file.ProcessingFlag;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.Delivery;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.source.offset.KnownFile;
import dev.millrace.connector.storage.source.offset.RecordOffset;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnarSourceRecords;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the rows of a file to records, in order. The source offset of the last record marks the end of a finite file.
 */
public final class FileRecords implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(FileRecords.class);
    private static final int SKIPPED_LOGGED_MAX = 10;

    /** Smaller batches cost more than they save, and a row that ends one is converted twice. */
    private static final int BATCH_ROWS_MIN = 8;

    private static final int SINGLES_AFTER_SMALL_BATCH = 64;

    private final OpenFile file;
    private final SourceConfig config;
    private final FileLook look;
    private final Supplier<String> newName;
    private final String headerPrefix;
    private final LeftOutFolders folders;
    /** The name of the source partition; empty until there is a record. */
    private String name;

    private Map<String, String> partition;

    /** The last record, held until the next one or the end of the file shows whether it is the last. */
    private @Nullable SourceRecord held;

    /** The last record that was made of a row, and its shape; null unless the next rows may form a batch like it. */
    private @Nullable Model model;

    private record Model(SourceRecord record, RecordShape shape, BatchSchema columns) {}

    /** The file's current row, if it has ended a batch and still needs its record. */
    private @Nullable RowCursor unbatched;

    private int lastBatchRows;
    private long singlesUntilRow;

    /** Thrown again at each call, since the row stays malformed. */
    private @Nullable ConnectException failure;

    /** Malformed rows that were left out, also by earlier tasks. */
    private long skipped;

    /** The first line of the last record's row. */
    private long line;

    private long recordBytes;
    private boolean hasCheckedFolders;

    private final @Nullable Delivery delivery;
    private final @Nullable FileMetadata metadata;
    private final ProcessingFlag flag;

    /** Creates the records of a file that is read outside a task. */
    public FileRecords(OpenFile file, SourceFormat format, KnownFile known, Supplier<String> newName)
            throws IOException {
        this(file, format, known, newName, new LeftOutFolders(format.config()));
    }

    /**
     * Creates the records.
     *
     * @param known the file as it was known when it was opened
     * @param newName returns the name of a new source partition
     */
    FileRecords(OpenFile file, SourceFormat format, KnownFile known, Supplier<String> newName, LeftOutFolders folders)
            throws IOException {
        this.file = file;
        this.config = format.config();
        this.look = file.look();
        this.skipped = known.skipped();
        this.delivery = config.cleanup().isOn() ? new Delivery() : null;
        this.metadata = config.hasMetadataHeaders() ? new FileMetadata(look) : null;
        this.flag = new ProcessingFlag(look.path(), config.processingExtension());
        this.newName = newName;
        this.folders = folders;
        this.headerPrefix = format.name() + ".";
        this.name = known.name();
        this.partition = FilePosition.partition(name);
    }

    /**
     * Returns the next record.
     *
     * @return null when there is none now; when the file's end is final, there will be none
     * @throws ConnectException for a malformed row, if these fail the task
     */
    public @Nullable SourceRecord next() throws IOException {
        SourceRecord record = nextRecord();
        if (delivery != null && record != null && record.sourceOffset() instanceof RecordOffset offset) {
            offset.returned();
        }
        return record;
    }

    /** Adds as many of the next rows as fit one batch, which may be none. After an exception, the rows before it have been added. */
    void addBatch(PolledRows polled, int rowsMax, long bytesMax) throws IOException {
        Model like = model;
        if (like == null || failure != null || file.rows() < singlesUntilRow) {
            return;
        }
        RowBatch rows = like.columns().newBatch(lastBatchRows);
        var positions = new RowPositions(file, skipped, lastBatchRows);
        try {
            for (boolean goesOn = true; goesOn; ) {
                goesOn = rows.size() < rowsMax && recordBytes < bytesMax && addRow(rows, positions);
            }
        } catch (ConnectException e) {
            failure = e;
        } finally {
            lastBatchRows = rows.size();
            if (unbatched != null && rows.size() < BATCH_ROWS_MIN) {
                singlesUntilRow = file.rows() + SINGLES_AFTER_SMALL_BATCH;
            }
            if (rows.size() > 0) {
                pass(like, rows, positions, polled);
            }
        }
    }

    private boolean addRow(RowBatch rows, RowPositions positions) throws IOException {
        RowCursor row = file.next();
        if (row == null || !row.addTo(rows)) {
            unbatched = row;
            model = null;
            return false;
        }
        positions.add(row);
        line = row.line();
        recordBytes += row.recordBytes();
        return true;
    }

    /** The batch follows the {@link #held} record, and its last row takes that one's place. */
    private void pass(Model like, RowBatch rows, RowPositions positions, PolledRows polled) {
        Supplier<ColumnarSourceRecords> batch = () -> new ColumnarSourceRecords(
                like.record(),
                like.shape().keys(rows),
                new SchemaAndRows(like.columns(), rows),
                positions::offsetAfter);
        if (held != null) {
            polled.add(held);
            held = batch.get().get(rows.size() - 1);
            rows.removeLastRow();
        }
        polled.add(batch.get());
    }

    private @Nullable RowCursor nextRow() throws IOException {
        RowCursor row = unbatched;
        unbatched = null;
        model = null;
        return row != null ? row : file.next();
    }

    private @Nullable SourceRecord nextRecord() throws IOException {
        if (!file.endIsFinal()) {
            SourceRecord record = nextUnlessFailed();
            if (failure != null) {
                throw failure;
            }
            return record;
        }
        while (true) {
            SourceRecord ready = held;
            SourceRecord following = nextUnlessFailed();
            held = following;
            if (ready != null) {
                return following == null && failure == null ? atEnd(ready) : ready;
            }
            if (failure != null) {
                throw failure;
            }
            if (following == null) {
                return null;
            }
        }
    }

    /** Returns the estimated memory of the records that were made since the last call. */
    public long takeRecordBytes() {
        long bytes = recordBytes;
        recordBytes = 0;
        return bytes;
    }

    long unreadBytes() throws IOException {
        return file.unreadBytes();
    }

    public Location path() {
        return look.path();
    }

    /**
     * Returns the current position. It may be one row after the last returned record.
     *
     * @param atEnd whether the file was read to its present end
     */
    KnownFile known(boolean atEnd) {
        return new KnownFile(
                name,
                look.path(),
                look.id(),
                file.hasPosition() ? file.position(atEnd && file.endIsFinal()) : null,
                skipped,
                look.modified().toMillis(),
                look);
    }

    /** Returns the file for its removal, once no more records will be returned. */
    FinishedFiles.ReadFile finished(boolean hasFailed) {
        return new FinishedFiles.ReadFile(look, name, Objects.requireNonNull(delivery), hasFailed || skipped > 0);
    }

    @Override
    public void close() throws IOException {

        if (skipped > 1 && file.endIsFinal()) {
            LOG.warn("{} malformed rows of {} were left out", skipped, look.path());
        }
        try (flag) {
            file.close();
        }
    }

    /** Returns null at the present end of the file, and from the first {@link #failure} on. */
    private @Nullable SourceRecord nextUnlessFailed() throws IOException {
        try {
            for (RowCursor row = failure == null ? nextRow() : null; row != null; row = nextRow()) {
                SourceRecord record = record(row);
                if (record != null) {
                    recordBytes += row.recordBytes();
                    return record;
                }
            }
        } catch (ConnectException e) {
            failure = e;
        }
        return null;
    }

    /** Returns null for a row that is left out. */
    private @Nullable SourceRecord record(RowCursor row) {
        try {
            Struct value = row.value();
            if (!hasCheckedFolders) {
                folders.check(value.schema(), look.path());
                hasCheckedFolders = true;
            }
            RecordShape shape = row.shape();
            line = row.line();
            var record = new SourceRecord(
                    partition(),
                    offset(false),
                    config.topic(),
                    config.ranges().areAll() ? null : config.ranges().task(),
                    shape.keySchema(),
                    shape.key(value),
                    value.schema(),
                    value,
                    config.timestampMode() == TimestampMode.FILE_TIME
                            ? (Long) look.modified().toMillis()
                            : shape.timestamp(value),
                    metadata == null ? null : metadata.headers(row.line(), file.rows()));
            BatchSchema columns =
                    row.fillsBatches() && metadata == null && delivery == null ? shape.valueColumns() : null;
            model = columns == null ? null : new Model(record, shape, columns);
            return record;
        } catch (MalformedRowException e) {
            return malformed(row, e);
        }
    }

    /** Handles a malformed row. Only a failure shows the wrong value, since logs should contain no data. */
    private @Nullable SourceRecord malformed(RowCursor row, MalformedRowException reason) {
        switch (config.onMalformedRow()) {
            case FAIL -> {
                String place = look.path() + ":" + row.line();
                Term at = new Term(Term.Kind.ROW, place, config.topic(), place, null);
                Text cause = Text.of(at, ": malformed row at byte " + row.start() + ": ", reason.explanation());
                Term skip = new Term(
                        Term.Kind.SET_ASIDE,
                        "set malformed.rows to skip or dead-letter",
                        "malformed.rows",
                        "skip",
                        null);
                throw Code.BAD_ROW.error("{}; correct it{}", cause, config.isMirror() ? "" : Text.of(", or ", skip));
            }
            case SKIP -> {
                if (++skipped == 1) {
                    Code.BAD_ROW.warn(
                            "Malformed rows of {} are left out, first line {} ({}); {malformed.rows=dead-letter} keeps such rows",
                            look.path(),
                            row.line(),
                            reason);
                } else if (skipped <= SKIPPED_LOGGED_MAX) {
                    LOG.info(
                            "malformed row left out: file={} line={} offset={} reason={}",
                            look.path(),
                            row.line(),
                            row.start(),
                            reason.reason());
                }
                return null;
            }
            case DEAD_LETTER -> {
                line = row.line();
                ConnectHeaders headers = new ConnectHeaders();
                headers.addString(headerPrefix + "file", look.path().toString());
                headers.addLong(headerPrefix + "line", row.line());
                headers.addLong(headerPrefix + "offset", row.start());
                headers.addString(headerPrefix + "reason", reason.reason());
                return new SourceRecord(
                        partition(),
                        offset(false),
                        config.malformedRowsTopic(),
                        null,
                        null,
                        null,
                        Schema.STRING_SCHEMA,
                        row.text(),
                        null,
                        headers);
            }
        }
        throw new IllegalStateException("unknown policy " + config.onMalformedRow());
    }

    /**
     * Marks the record as the last one, at the end of the file: the line ends and skipped rows after it need not be read
     * again.
     */
    private SourceRecord atEnd(SourceRecord last) {
        return new SourceRecord(
                last.sourcePartition(),
                offset(true),
                last.topic(),
                last.kafkaPartition(),
                last.keySchema(),
                last.key(),
                last.valueSchema(),
                last.value(),
                last.timestamp(),
                last.headers());
    }

    private Map<String, String> partition() {
        if (name.isEmpty()) {
            name = newName.get();
            partition = FilePosition.partition(name);
        }
        return partition;
    }

    private Map<String, Object> offset(boolean atEnd) {
        return new RecordOffset(look, file.position(atEnd), line, skipped, file.shared(), delivery);
    }
}
