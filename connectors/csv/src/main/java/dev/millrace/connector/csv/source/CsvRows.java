package dev.millrace.connector.csv.source;

import dev.millrace.connector.csv.source.row.ColumnWarnings;
import dev.millrace.connector.csv.source.row.RowCells;
import dev.millrace.connector.csv.source.row.RowReader;
import dev.millrace.connector.csv.source.row.RowShape;
import dev.millrace.connector.storage.source.config.FileRanges;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.RowCursor;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.infer.FoundType;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;

/** The rows of a CSV file. */
public final class CsvRows implements RowCursor {

    private final FileHeader header;
    private final RowReader reader;
    private final TopicTypes topic;
    private final ColumnWarnings warnings;
    private Map<String, FoundType> types;
    private RowShape shape;
    private Map<String, Object> formatState;

    CsvRows(
            FileHeader header,
            Map<String, FoundType> types,
            RowReader reader,
            TopicTypes topic,
            ColumnWarnings warnings) {
        this.header = header;
        this.reader = reader;
        this.topic = topic;
        this.warnings = warnings;
        use(types);
    }

    private void use(Map<String, FoundType> ofFile) {
        shape = header.shape(ofFile);
        types = ofFile;
        formatState = TopicTypes.formatState(header, ofFile);
        topic.putAll(ofFile);
    }

    /** Returns the types that were found, by column. */
    public Map<String, FoundType> types() {
        return types;
    }

    @Override
    public boolean next() throws IOException {
        FileRanges ranges = header.config().files().ranges();
        boolean endIsFinal = header.file().endIsFinal();
        return ranges.areAll() ? reader.advance(endIsFinal) : reader.advance(endIsFinal, ranges::hasByte);
    }

    @Override
    public Struct value() throws MalformedRowException {
        RowCells cells = reader.cells();
        if (cells == null) {
            throw new MalformedRowException(reader.problem());
        }
        try {
            return shape.value(cells, warnings);
        } catch (MalformedRowException e) {
            if (!widenFor(cells.texts())) {
                throw e;
            }
            return shape.value(cells, warnings);
        }
    }

    @Override
    public boolean fillsBatches() {
        return true;
    }

    @Override
    public boolean addTo(RowBatch rows) {
        RowCells cells = reader.cells();
        return cells != null && shape.add(cells, rows, warnings);
    }

    /** Widens exact types for a row that their survey has not seen. Returns false if the row is malformed in any case. */
    private boolean widenFor(String[] row) {
        List<Integer> unfit =
                header.config().findsExactTypes() && header.columns().fits(row) ? shape.unfitColumns(row) : List.of();
        Map<String, FoundType> wider = new HashMap<>(types);
        boolean hasGrown = !unfit.isEmpty() && unfit.stream().allMatch(index -> topic.widen(header, wider, row, index));
        if (!hasGrown || !header.shape(wider).unfitColumns(row).isEmpty()) {
            return false;
        }
        for (int index : unfit) {
            String column = header.columns().names().get(index);
            if (FoundType.TEXT.equals(wider.get(column))) {
                warnings.onTextAmongValues(column, row[index], header.file().path() + ":" + line());
            }
        }
        use(wider);
        return true;
    }

    @Override
    public RecordShape shape() {
        return shape.record();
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
        return reader.text();
    }

    @Override
    public long crc() {
        return reader.rowCrc();
    }

    @Override
    public long recordBytes() {
        return shape.recordBytes(reader.rowBytes());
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
                .filter(shape::canBeEmpty)
                .forEach(column ->
                        warnings.onMixedEmptyCells(header.columns().names().get(column)));
    }
}
