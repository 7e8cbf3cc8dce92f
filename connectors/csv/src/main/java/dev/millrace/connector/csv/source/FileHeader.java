package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.format.CsvDialect;
import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.row.RowCells;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.csv.source.row.RowShape;
import dev.millrace.connector.csv.source.row.TableSearch;
import dev.millrace.connector.csv.source.row.TableStart;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.storage.text.FileEncoding;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.infer.FoundType;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * The format and the columns of a file.
 *
 * @param dialect with the file's charset and separator
 * @param valuesOffset position in the file after the header
 * @param linesBefore physical lines up to there
 */
record FileHeader(
        SourceFile file,
        CsvSourceConfig config,
        TableStart start,
        CsvDialect dialect,
        ColumnNames columns,
        long valuesOffset,
        long linesBefore) {

    /** Four times as many as a spreadsheet has. Each one takes memory in every record, however short the row. */
    private static final int COLUMNS_MAX = 65_536;

    /**
     * Reads a file up to its first row of values.
     *
     * @param known the format detected earlier; null to detect it
     * @return null when the file ends before
     * @throws ConnectException when the header can't be read
     */
    static @Nullable FileHeader read(SourceFile file, CsvSourceConfig config, @Nullable TableStart known)
            throws IOException {
        Location path = file.path();
        FileBytes bytes = file.bytes();
        boolean endIsFinal = file.endIsFinal();
        FileEncoding encoding = file.encoding(config.csvDialect().charset());
        TableSearch search;
        TableStart start;
        try {
            search = config.tableSearch(encoding.charset());
            start = known == null ? find(search, bytes, encoding.textOffset(), !endIsFinal) : search.goOn(known);
        } catch (IllegalArgumentException e) {
            throw new ConnectException(path + ": " + e.getMessage(), e);
        }
        if (start == null) {
            return null;
        }
        if (known == null && !config.findsPadding()) {
            start = new TableStart(start.separator(), start.linesAbove());
        }
        CsvDialect dialect = (start.isPadded() ? search.dialect().ignoringBlanks() : search.dialect())
                .withSeparator(start.separator());
        RowReader reader = rows(bytes, config, dialect, encoding.textOffset(), 0);
        for (int i = 0; i < start.linesAbove(); i++) {
            if (!reader.skipLine(endIsFinal)) {
                return null;
            }
        }
        long offset = reader.offset();
        long linesBefore = reader.linesBefore();
        ColumnNames columns;
        if (config.header().needsFirstRow()) {
            if (!reader.advance(endIsFinal)) {
                return null;
            }
            RowCells first = reader.cells();
            if (first == null) {
                throw Code.BAD_ROW.error(
                        "{}:{}: the header can't be read: {}; see the csv.* settings",
                        path,
                        reader.line(),
                        reader.problem());
            }
            if (first.count() > COLUMNS_MAX) {
                throw Code.BAD_ROW.error(
                        "{}:{}: the first row has more than {} columns; check the file's line ends and {csv.separator.char}",
                        path,
                        reader.line(),
                        COLUMNS_MAX);
            }
            boolean isHeader = config.header().isHeader(first.texts());
            columns = config.header().names(first.texts(), isHeader);
            if (isHeader) {
                offset = reader.offset();
                linesBefore = reader.linesBefore();
            }
        } else {
            columns = config.header().names(null, false);
        }
        if (dialect.leniencies().contains(CsvDialect.Leniency.FILL_SHORT_ROWS)) {
            columns = new ColumnNames(columns.names(), 0, columns.isNumbered(), columns.isExact());
        }
        return new FileHeader(file, config, start, dialect, columns, offset, linesBefore);
    }

    /** Returns a reader for the rows from a position, or for all rows of values if that is null. */
    RowReader rows(@Nullable FilePosition position) throws IOException {
        return position == null
                ? rows(file.bytes(), config, dialect, valuesOffset, linesBefore)
                : rows(file.bytes(), config, dialect, position.offset(), position.line());
    }

    private static RowReader rows(FileBytes bytes, CsvSourceConfig config, CsvDialect dialect, long offset, long line)
            throws IOException {
        return new RowReader(bytes.from(offset), dialect, config.bufferBytes(), config.rowBytesMax(), offset, line);
    }

    private static @Nullable TableStart find(TableSearch search, FileBytes bytes, int textOffset, boolean mayGrow)
            throws IOException {
        byte[] sample = bytes.read(textOffset, TableSearch.SAMPLE_BYTES_MAX);
        boolean isWhole = sample.length < TableSearch.SAMPLE_BYTES_MAX;
        return search.find(sample, isWhole && !mayGrow, isWhole && mayGrow);
    }

    /** @throws SettingException when the columns do not match the settings */
    RowShape shape(Map<String, FoundType> types) {
        try {
            boolean hasFolderFields = config.files().hasFolderFields().orElse(false);
            return config.shape(columns, types, hasFolderFields ? FolderFields.of(file.path()) : Map.of());
        } catch (SettingException e) {
            throw SettingException.of(e.setting(), "{}: {}", file.path(), e.reason());
        }
    }

    boolean hasCommas() {
        return start.separator() == ',';
    }
}
