package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.file.FileBytes;
import dev.millrace.connector.csv.source.file.FileHead;
import dev.millrace.connector.csv.source.offset.FilePosition;
import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.csv.source.row.Row;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.csv.source.row.RowShape;
import dev.millrace.connector.csv.source.row.TableStart;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An open file at its next row. One thread at a time. */
public final class CsvFile implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(CsvFile.class);

    private final Path path;
    private final CsvSourceConfig config;
    private final FileBytes bytes;
    private final FileHead head;
    /** Null when the file ends before its first row of values. */
    private final @Nullable FileTable table;

    private final @Nullable RowReader reader;
    private long rows;
    private long rowsHash = FilePosition.NO_ROWS;

    private CsvFile(
            Path path,
            CsvSourceConfig config,
            FileBytes bytes,
            FileHead head,
            @Nullable FileTable table,
            @Nullable FilePosition position)
            throws IOException {
        this.path = path;
        this.config = config;
        this.bytes = bytes;
        this.head = head;
        this.table = table;
        if (table == null) {
            this.reader = null;
        } else if (position == null) {
            this.reader = table.header().rows(bytes, config);
        } else {
            this.reader = table.header().rows(bytes, config, position.offset(), position.line());
            this.rows = position.rows();
            this.rowsHash = position.rowsHash();
        }
    }

    /**
     * Opens a file.
     *
     * @param resumeAt null to start at the beginning
     * @throws ConnectException when {@code resumeAt} belongs to another file, or the header does not match the settings
     */
    public static CsvFile open(Path path, CsvSourceConfig config, @Nullable FilePosition resumeAt, TopicTypes types)
            throws IOException {
        FileBytes bytes = FileBytes.open(path);
        try {
            FileHead head = FileHead.of(bytes);
            FilePosition position = resumeAt;
            if (position != null && !isSame(bytes, head, position)) {
                requireRestart(path, config, position);
                position = null;
            }
            FileTable table =
                    FileTable.of(path, bytes, head, config, position == null ? null : position.table(), types);
            return new CsvFile(path, config, bytes, head, table, position);
        } catch (EOFException | ZipException e) {
            bytes.close();
            throw damaged(path, e);
        } catch (IOException | RuntimeException e) {
            bytes.close();
            throw e;
        }
    }

    /** @throws ConnectException unless the settings let a changed file be read from its beginning */
    static void requireRestart(Path path, CsvSourceConfig config, FilePosition position) {
        if (!config.restartsChangedFile()) {
            throw new ConnectException(path + " is not the file that was read up to byte " + position.offset()
                    + ": those rows have changed or it is shorter; give the new file another name, reset the"
                    + " connector's offsets (in a run or copy, with --fresh), or set file.changed=restart");
        }
    }

    long unreadBytes() throws IOException {
        return bytes.unread();
    }

    private static ConnectException damaged(Path path, IOException e) {
        return new ConnectException(
                path + " is compressed, and damaged or incomplete: " + e.getMessage() + "; copy it again", e);
    }

    /** Returns whether a file begins with all rows that were read of another one. Reads that far. */
    static boolean repeats(Path path, CsvSourceConfig config, FilePosition other) throws IOException {
        if (other.rowsHash() == FilePosition.UNKNOWN) {
            return false;
        }
        try (FileBytes bytes = FileBytes.open(path)) {
            FileHead head = FileHead.of(bytes);
            if (!isSame(bytes, head, other)) {
                return false;
            }
            CsvFile file = new CsvFile(
                    path,
                    config,
                    bytes,
                    head,
                    FileTable.of(path, bytes, head, config, other.table(), TopicTypes.ofFirstRows()),
                    null);
            while (file.rows < other.rows() && file.next() != null) {
                // Counts and hashes the rows.
            }
            return file.rows == other.rows() && file.rowsHash == other.rowsHash();
        }
    }

    /** Logs what was detected in the file. */
    void logFindings(ColumnWarnings warnings) {
        if (table == null || rows > 0) {
            return;
        }
        table.numberSettings().forEach(warnings::onNumbersAsText);
        boolean isPlain = table.start()
                .withTypes(Map.of())
                .equals(config.tableSearch(table.header().dialect().charset()).goOn(TableStart.PLAIN));
        boolean hasOtherCharset =
                !table.header().dialect().charset().equals(config.csvDialect().charset());
        if (!isPlain || hasOtherCharset || table.header().columns().isNumbered()) {
            char separator = table.start().separator();
            LOG.info(
                    "table found: file={} separator={} lines above={} charset={} columns={}",
                    path,
                    separator == '\t' ? "tab" : separator,
                    table.start().linesAbove(),
                    table.header().dialect().charset(),
                    table.header().columns().names());
        }
        if (!table.start().types().isEmpty()) {
            LOG.info(
                    "types found: file={} types={}",
                    path,
                    new TreeMap<>(table.start().types()));
        }
    }

    /** Warns of the columns in which the rows that were read seem to distinguish null from empty text. */
    void checkEmptyCells(ColumnWarnings warnings) {
        if (reader != null) {
            reader.mixedEmptyColumns().stream()
                    .filter(shape()::canBeEmpty)
                    .forEach(column -> warnings.onMixedEmptyCells(
                            table().header().columns().names().get(column)));
        }
    }

    /** Returns the types that were found, by column. */
    public Map<String, FoundType> types() {
        return table == null ? Map.of() : table.start().types();
    }

    /**
     * Returns the next row.
     *
     * @return null when there is no complete row now; with a final end, when there are no more
     */
    public @Nullable Row next() throws IOException {
        if (reader == null) {
            return null;
        }
        Row row;
        try {
            row = reader.next(endIsFinal());
        } catch (EOFException | ZipException e) {
            throw damaged(path, e);
        }
        if (row != null) {
            rows++;
            rowsHash = FilePosition.withRow(rowsHash, reader.rowCrc());
        }
        return row;
    }

    /** Returns whether the file has a row of values. */
    public boolean hasHeader() {
        return table != null;
    }

    /** Returns the conversion of rows to records. Available when {@link #next} has returned a row. */
    public RowShape shape() {
        return table().shape();
    }

    Path path() {
        return path;
    }

    /** Returns whether the file is complete, so that its end is final. */
    public boolean endIsFinal() {
        return FileHeader.endIsFinal(bytes, config);
    }

    /** Returns the number of rows up to the last returned one. */
    long rows() {
        return rows;
    }

    /** Returns the position after the last returned row. */
    FilePosition position(boolean atEnd) {
        FileTable found = table();
        RowReader read = Objects.requireNonNull(reader);
        long offset = read.offset();
        long headLength = head.lengthUpTo(offset);
        return new FilePosition(
                offset, read.linesBefore(), rows, rowsHash, headLength, head.crc(headLength), atEnd, found.start());
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }

    private FileTable table() {
        if (table == null) {
            throw new IllegalStateException(path + " has no header yet");
        }
        return table;
    }

    /** Returns whether a file begins with the bytes that were read, and is at least as long. */
    static boolean isSame(FileBytes bytes, FileHead head, FilePosition position) throws IOException {
        return bytes.reaches(position.offset())
                && head.covers(position.headLength())
                && head.crc(position.headLength()) == position.headCrc();
    }
}
