package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.row.Cells;
import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.CsvRow;
import dev.millrace.connector.csv.source.row.FoundType;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.storage.source.config.FileRanges;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.text.MalformedRowException;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** The rows of a CSV file. */
public final class CsvRows implements RowCursor {

    private FileTable table;
    private final RowReader reader;
    private final boolean endIsFinal;
    private final ColumnWarnings warnings;
    private final TypeGrowth growth;
    private Map<String, Object> formatState;

    CsvRows(FileTable table, RowReader reader, boolean endIsFinal, TypeGrowth growth) {
        this.table = table;
        this.reader = reader;
        this.endIsFinal = endIsFinal;
        this.warnings = growth.warnings();
        this.growth = growth;
        this.formatState = table.start().toFormatState();
    }

    public Schema valueSchema() {
        return table.shape().valueSchema();
    }

    /** Returns the types that were found, by column. */
    public Map<String, FoundType> types() {
        return table.start().types();
    }

    @Override
    public boolean next() throws IOException {
        FileRanges ranges = growth.config().files().ranges();
        return ranges.areAll() ? reader.advance(endIsFinal) : reader.advance(endIsFinal, ranges::hasByte);
    }

    @Override
    public Struct value() throws MalformedRowException {
        Cells cells = reader.cells();
        if (cells == null) {
            throw new MalformedRowException(((CsvRow.Malformed) reader.row()).reason());
        }
        try {
            return table.shape().value(cells, warnings);
        } catch (MalformedRowException e) {
            FileTable wider = growth.toHold(table, (CsvRow.Parsed) reader.row());
            if (wider == null) {
                throw e;
            }
            table = wider;
            formatState = wider.start().toFormatState();
            return wider.shape().value(cells, warnings);
        }
    }

    @Override
    public RecordShape shape() {
        return table.shape().record();
    }

    @Override
    public long line() {
        return reader.line();
    }

    @Override
    public long start() {
        return reader.start();
    }

    @Override
    public String text() {
        return reader.row().text();
    }

    @Override
    public long crc() {
        return reader.rowCrc();
    }

    @Override
    public long recordBytes() {
        return table.shape().recordBytes(reader.rowBytes());
    }

    @Override
    public long offset() {
        return reader.offset();
    }

    @Override
    public long linesBefore() {
        return reader.linesBefore();
    }

    @Override
    public Map<String, Object> formatState() {
        return formatState;
    }

    /** Warns of the columns in which the rows that were read seem to distinguish null from empty text. */
    @Override
    public void close() {
        reader.mixedEmptyColumns().stream()
                .filter(table.shape()::canBeEmpty)
                .forEach(column -> warnings.onMixedEmptyCells(
                        table.header().columns().names().get(column)));
    }
}
