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

    private final OpenFile file;
    private final RowBatcher batcher;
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
        this.batcher = new RowBatcher(file);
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

    /** Adds as many of the next rows as fit one batch, and returns their number. The last of them takes the place of a {@link #held} record. */
    int addBatch(PolledRows polled, int rowsMax, long bytesMax) {
        RowBatcher.Batch batch = failure == null ? batcher.nextBatch(skipped, rowsMax, bytesMax - recordBytes) : null;
        if (batch == null) {
            return 0;
        }
        int count = batch.rows.size();
        line = batch.lastLine;
        recordBytes += batch.recordBytes;
        if (held != null) {
            polled.add(held);
            held = batch.records().get(count - 1);
            batch.rows.removeLastRow();
        }
        polled.add(batch.records());
        return count;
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
            for (RowCursor row = failure == null ? batcher.nextSingle() : null;
                    row != null;
                    row = batcher.nextSingle()) {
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
            if (row.fillsBatches() && metadata == null && delivery == null) {
                batcher.follow(record, shape);
            }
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
