package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.rows.value.Unicode;
import dev.millrace.rows.value.UsualText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.connect.data.Struct;

/** Reads the rows of one result into a batch, as far as they fit their declared columns. {@link RowReader} has the warnings and schemas for all others. */
public final class BatchReader {

    private static final int INITIAL_ROWS = 64;
    private static final int DATE_LENGTH = "2024-03-01".length();
    private static final int SECONDS_LENGTH = "2024-03-01 10:15:30".length();
    private static final byte[] UTC = {'+', '0', '0'};

    private final ResultSet result;
    private final SqlTypes sqlTypes;
    private final ResultColumn[] columns;
    private final FieldType[] types;
    private final SchemaAndRows batch;
    private final boolean hasTextBytes;

    /** Whether a column's values are read from the bytes of their text, without an object. */
    private final boolean[] isDirect;

    /** @param hasIsoTimes whether the fields of timestamps have the text of an {@code Instant} */
    BatchReader(
            ResultSet result,
            SourceDialect dialect,
            List<ResultColumn> columns,
            List<FieldType> types,
            BatchSchema schema,
            boolean hasIsoTimes)
            throws SQLException {
        this.result = result;
        this.sqlTypes = dialect.types();
        this.columns = columns.toArray(ResultColumn[]::new);
        this.types = types.toArray(FieldType[]::new);
        this.batch = new SchemaAndRows(schema, schema.newBatch(INITIAL_ROWS));
        this.hasTextBytes = dialect.hasTextBytes(result.getMetaData());
        this.isDirect = new boolean[columns.size()];
        for (int i = 0; i < isDirect.length; i++) {
            isDirect[i] = switch (columns.get(i).type().kind()) {
                case WHOLE_NUMBER, TEXT, JSON -> true;
                case DECIMAL -> batch.rows().column(i).type() == VectorType.DECIMAL;
                case TIMESTAMP, TIMESTAMP_WITH_ZONE -> hasIsoTimes;
                default -> false;
            };
        }
    }

    public SchemaAndRows batch() {
        return batch;
    }

    /** Adds the result's current row. Returns false if that has to be read as a struct. */
    public boolean addCurrent() throws SQLException {
        if (!hasTextBytes) {
            return false;
        }
        RowBatch rows = batch.rows();
        int row = rows.nextRow();
        for (int i = 0; i < columns.length; i++) {
            if (!(isDirect[i] ? setFromText(i, rows.column(i), row) : setFromObject(i, rows.column(i), row))) {
                return false;
            }
        }
        rows.keepRow();
        return true;
    }

    /** Returns false if the struct has another schema, or a value that no batch holds. */
    public boolean add(Struct value) {
        return value.schema().equals(batch.schema().schema()) && BatchSchema.add(value, batch.rows());
    }

    private boolean setFromText(int index, ColumnVector vector, int row) throws SQLException {
        byte[] text = result.getBytes(index + 1);
        if (text == null) {
            vector.setNull(row);
            return columns[index].optional();
        }
        if (columns[index].type().isDated()) {
            return setTimestamp(text, vector, row) || setFromObject(index, vector, row);
        }
        if (vector.type() == VectorType.STRING) {
            vector.setBytes(row, text, 0, text.length);
            return Unicode.isUtf8(text, 0, text.length);
        }
        long digits = UsualText.digits(text, 0, text.length, '.', vector.scale());
        return digits == UsualText.NONE ? setFromObject(index, vector, row) : vector.setLong(row, digits);
    }

    /** Rewrites 2024-03-01 10:15:30.5, also with +00, as 2024-03-01T10:15:30.500Z. Returns false for any other form. */
    private static boolean setTimestamp(byte[] text, ColumnVector vector, int row) {
        int end = SECONDS_LENGTH;
        while (end < text.length && (text[end] == '.' || Character.isDigit(text[end]))) {
            end++;
        }
        if (end > text.length
                || text[DATE_LENGTH] != ' '
                || (end < text.length && !Arrays.equals(text, end, text.length, UTC, 0, UTC.length))) {
            return false;
        }
        int digits = end - SECONDS_LENGTH - 1;
        int padded = digits < 0 ? end : end + Math.floorMod(-digits, 3);
        byte[] iso = Arrays.copyOf(text, padded + 1);
        iso[DATE_LENGTH] = 'T';
        Arrays.fill(iso, end, padded, (byte) '0');
        iso[padded] = 'Z';
        vector.setBytes(row, iso, 0, iso.length);
        return true;
    }

    private boolean setFromObject(int index, ColumnVector vector, int row) throws SQLException {
        Object value = sqlTypes.read(result, index + 1, columns[index].type());
        return columns[index].holds(value) && vector.set(row, types[index].convert(value));
    }
}
