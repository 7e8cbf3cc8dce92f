package dev.millrace.connector.csv.source.row;

import dev.millrace.connector.storage.source.format.KeyShape;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.text.ColumnNames;
import dev.millrace.connector.storage.text.MalformedRowException;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.FieldSetter;
import dev.millrace.rows.contract.batch.RowBatch;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.value.UsualText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** The columns of one file into the record's value, key and time. Immutable. */
public final class RowShape {
    private static final Pattern BLANKS_BEFORE_QUOTE = Pattern.compile("\\s+\"");

    /** The memory of a cell's value without its characters, and of a list for each character of its text. */
    private static final int CELL_BYTES = 64;

    private static final int LIST_BYTES_PER_CHARACTER = 32;

    private final int columnCount;
    private final ColumnNames columnNames;
    private final Schema valueSchema;
    private final RecordShape record;
    private final FieldSpec[] specs;
    private final Field[] fields;
    private final FieldSetter[] setters;
    private final boolean[] keepsText;
    private final UsualCells[] usual;
    /** For each field the index of its column, or -1. */
    private final int[] columns;

    private final @Nullable String nullText;
    private final int bytesPerCharacter;

    /**
     * @param columnNames    of the file, in order
     * @param specs          fields of the record, in order
     * @param valueStruct    the value's schema without its fields
     * @param key            the record's key
     * @param timestampField the field that is the record's time; null for none
     * @param nullText       a column of this text is null; null for none
     * @throws IllegalArgumentException when a column or field that is asked for does not exist
     */
    public RowShape(
            ColumnNames columnNames,
            List<FieldSpec> specs,
            SchemaBuilder valueStruct,
            KeyShape key,
            @Nullable String timestampField,
            @Nullable String nullText) {
        this.columnCount = columnNames.names().size();
        this.columnNames = columnNames;
        this.specs = specs.toArray(new FieldSpec[0]);
        this.columns = new int[specs.size()];
        this.keepsText = new boolean[specs.size()];
        this.usual = new UsualCells[specs.size()];
        this.nullText = nullText;
        Set<String> names = new HashSet<>();
        for (int i = 0; i < columns.length; i++) {
            FieldSpec spec = this.specs[i];
            if (!names.add(spec.name())) {
                throw new IllegalArgumentException("two columns or fields are named '" + spec.name() + "'");
            }
            columns[i] = spec.hasColumn() ? indexOf(spec, columnNames) : -1;
            keepsText[i] = spec.keepsText();
            usual[i] = spec.usualCells();
            valueStruct.field(spec.name(), spec.type().schema(spec.optional()));
        }
        this.valueSchema = valueStruct.build();
        this.fields = valueSchema.fields().toArray(new Field[0]);
        this.setters = FieldSetter.of(valueSchema.fields());
        this.record = new RecordShape(valueSchema, key, timestampField);
        boolean hasLists =
                Arrays.stream(fields).anyMatch(field -> field.schema().type() == Schema.Type.ARRAY);
        this.bytesPerCharacter = hasLists ? LIST_BYTES_PER_CHARACTER : Character.BYTES;
    }

    public RecordShape record() {
        return record;
    }

    public Schema valueSchema() {
        return valueSchema;
    }

    /** Estimates the memory of a row's record. */
    public long recordBytes(int rowBytes) {
        return (long) rowBytes * bytesPerCharacter + (long) fields.length * CELL_BYTES;
    }

    /** Returns whether a field takes a column as text or bytes, which can be empty without being null. */
    public boolean canBeEmpty(int column) {
        return IntStream.range(0, columns.length)
                .anyMatch(i -> columns[i] == column && (specs[i].isText() || specs[i].isBytes()));
    }

    /** The record's value; its key and time are made from it. */
    public Struct value(RowCells row, ColumnWarnings warnings) throws MalformedRowException {
        if (row.count() != columnCount) {
            row.set(fitted(row.texts()));
        }
        Struct value = new Struct(valueSchema);
        for (int i = 0; i < fields.length; i++) {
            Object fieldValue = fieldValue(i, row, warnings);
            if (fieldValue != null) {
                setters[i].set(value, fieldValue);
            }
        }
        return value;
    }

    /** Adds a row's values to a batch. Returns false if the row is malformed, or has a value that no batch holds. */
    public boolean add(RowCells row, RowBatch rows, ColumnWarnings warnings) {
        if (row.count() != columnCount) {
            return false;
        }
        int at = rows.nextRow();
        try {
            for (int i = 0; i < fields.length; i++) {
                ColumnVector vector = rows.column(i);
                if (!setFromBytes(i, row, vector, at) && !vector.set(at, fieldValue(i, row, warnings))) {
                    return false;
                }
            }
        } catch (MalformedRowException reportedByValue) {
            return false;
        }
        rows.keepRow();
        return true;
    }

    private boolean setFromBytes(int field, RowCells row, ColumnVector vector, int at) {
        int column = columns[field];
        if (column < 0 || row.isNull(column, nullText)) {
            return false;
        }
        if (keepsText[field] && row.isVerbatim(column)) {
            vector.setBytes(at, row.bytes(), row.start(column), row.end(column) - row.start(column));
            return true;
        }
        long number = usual[field].asLong(row.bytes(), row.start(column), row.end(column));
        return number != UsualText.NONE && vector.setLong(at, number);
    }

    private @Nullable Object fieldValue(int field, RowCells row, ColumnWarnings warnings) throws MalformedRowException {
        int column = columns[field];
        if (column < 0 || row.isNull(column, nullText)) {
            return converted(field, null, warnings);
        }
        Object value = usual[field].value(row.bytes(), row.start(column), row.end(column));
        if (value != null) {
            return value;
        }
        String text = row.text(column);
        return text != null && keepsText[field] ? text : converted(field, text, warnings);
    }

    /** Returns the indexes of the cells whose text is no value of their field. */
    public List<Integer> unfitColumns(String[] row) {
        List<Integer> unfit = new ArrayList<>();
        for (int i = 0; i < fields.length; i++) {
            String text = columns[i] < 0 || columns[i] >= row.length ? null : row[columns[i]];
            try {
                if (text != null && !text.isBlank() && !text.equals(nullText)) {
                    specs[i].value(fields[i].schema(), text);
                }
            } catch (MalformedRowException e) {
                unfit.add(columns[i]);
            }
        }
        return unfit;
    }

    private @Nullable Object converted(int field, @Nullable String text, ColumnWarnings warnings)
            throws MalformedRowException {
        FieldSpec spec = specs[field];
        try {
            Object value = spec.value(fields[field].schema(), text);
            return value instanceof Inexact inexact ? accept(field, inexact, warnings) : value;
        } catch (MalformedRowException e) {
            Term name = Term.column(spec.hasColumn() ? spec.column() : spec.name());
            throw new MalformedRowException(Text.of(spec.hasColumn() ? "column '" : "field '", name, "' ", e), text);
        }
    }

    private Object accept(int field, Inexact inexact, ColumnWarnings warnings) throws MalformedRowException {
        if (record.isInKey(fields[field])) {
            throw MalformedRowException.of(
                    "{}, so that different keys could become equal; {}",
                    inexact.loss(),
                    inexact.remedy(specs[field].name()));
        }
        warnings.onInexact(specs[field], inexact);
        return inexact.value();
    }

    private String[] fitted(String[] row) throws MalformedRowException {
        if (!columnNames.fits(row)) {
            throw MalformedRowException.of("has {} columns instead of {}{}", row.length, columnCount, hint(row));
        }
        String[] fitted = Arrays.copyOf(row, columnCount);
        Arrays.fill(fitted, Math.min(row.length, columnCount), columnCount, "");
        return fitted;
    }

    private Object hint(String[] row) {
        if (Arrays.stream(row)
                .anyMatch(column ->
                        column != null && BLANKS_BEFORE_QUOTE.matcher(column).lookingAt())) {
            return Text.format("; {csv.ignore.leading.whitespace=true} drops the blanks before quotes");
        }
        return row.length >= 2 * columnCount
                ? Text.format(
                        "; when the line above the table is a title, set {csv.skip.lines} to the number of lines above the header")
                : "";
    }

    private static int indexOf(FieldSpec spec, ColumnNames columnNames) {
        int index = columnNames.indexOf(spec.column());
        if (index < 0) {
            throw Code.TABLE_MISMATCH
                    .of(
                            "there is no column '{}' for field '{}'; the columns are: {}; {field.{}.column} names another one",
                            spec.column(),
                            spec.name(),
                            String.join(", ", columnNames.names()),
                            spec.name())
                    .inside(IllegalArgumentException::new);
        }
        return index;
    }
}
