package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Matrix;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.SpecialDate;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.contract.batch.BatchSchema;
import dev.millrace.rows.contract.batch.FieldSetter;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.value.Times;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of one table or query as structs, and warns once of each column whose values its field can't hold. The field then
 * has the nearest value, if its type has one and the column is no key. Otherwise the value arrives unchanged, in a struct whose
 * schema has another type for the field.
 */
public final class RowReader {

    private static final int SHAPES_MAX = 64;
    private static final JsonWriter JSON = new JsonWriter(ValueText.COMPACT);

    private interface Cells {
        @Nullable
        Object get(int index, ColumnType type) throws SQLException;
    }

    private record Slot(ResultColumn column, TypeMapping mapping) {}

    private record Shape(List<Slot> slots, List<FieldType> types, List<FieldSetter> setters, Schema schema) {}

    /** @param loss null for a value that no value of the field comes near */
    private record Warning(String column, @Nullable Loss loss) {}

    private final Term subject;
    private final @Nullable String schemaName;
    private final Set<String> keyColumns;
    private final SqlTypes sqlTypes;
    private final TypeMapping mapping;
    private final boolean hasZeroDates;
    private final boolean relaxes;
    private final boolean readsAsStored;
    private final UnaryOperator<Schema> described;

    /** Converters cache their work by the identity of a schema. */
    private final Map<List<Slot>, Shape> shapes = new HashMap<>();

    private final Set<Warning> warnings = new HashSet<>();
    private final Set<String> nulled = new HashSet<>();
    private Shape declared =
            new Shape(List.of(), List.of(), List.of(), SchemaBuilder.struct().build());

    /**
     * Creates the reader.
     *
     * @param schemaName null for a query
     * @param keyColumns tell rows apart, so a changed value could merge two rows in a target
     * @param relaxes whether the fields of all other columns are optional
     * @param readsAsStored whether values of SQLite keep their stored type, for a copy that mixes types too
     * @param described adds what the catalog tells to the schema of rows
     */
    public RowReader(
            Term subject,
            @Nullable String schemaName,
            Set<String> keyColumns,
            Dialect dialect,
            TypeMapping mapping,
            boolean relaxes,
            boolean readsAsStored,
            UnaryOperator<Schema> described) {
        this.described = described;
        this.readsAsStored = readsAsStored;
        this.relaxes = relaxes;
        this.subject = subject;
        this.schemaName = schemaName;
        this.keyColumns = keyColumns;
        this.sqlTypes = dialect.types();
        this.hasZeroDates = dialect.hasZeroDates();
        this.mapping = mapping;
    }

    /** Prepares to read a result that begins with these columns. The table may have been altered since the last one. */
    public void begin(List<ResultColumn> columns) {
        declared = declaredShape(columns);
    }

    /** Returns the table or query as the subject of a problem. */
    public Term subject() {
        return subject;
    }

    /** Describes the only column of a result. */
    public ResultColumn columnOf(ResultSetMetaData result) throws SQLException {
        return new ResultColumn(result.getColumnLabel(1), sqlTypes.type(result, 1), true);
    }

    public boolean readsAsStored() {
        return readsAsStored;
    }

    /** Returns the schema of the rows whose values fit these columns. */
    public Schema schemaOf(List<ResultColumn> columns) {
        return declaredShape(columns).schema();
    }

    /** Returns the schema of the rows that fit the columns of the last result. */
    public Schema declaredSchema() {
        return declared.schema();
    }

    private Shape declaredShape(List<ResultColumn> columns) {
        return shape(columns.stream()
                .map(column -> new Slot(mayBecomeNull(column) ? column.holding(null) : column, mapping))
                .toList());
    }

    private boolean mayBecomeNull(ResultColumn column) {
        boolean turnsZeroIntoNull = hasZeroDates && column.type().isDated() && !mapping.keepsTimes();
        return (relaxes || turnsZeroIntoNull || nulled.contains(column.name())) && !keyColumns.contains(column.name());
    }

    /** Returns a reader for the next rows of the result that has begun; null if no batch holds their fields. */
    public @Nullable BatchReader batchReader(ResultSet result, SourceDialect dialect) throws SQLException {
        BatchSchema schema = BatchSchema.of(declared.schema());
        return schema == null
                ? null
                : new BatchReader(
                        result,
                        dialect,
                        declared.slots().stream().map(Slot::column).toList(),
                        declared.types(),
                        schema,
                        mapping.granularity().keepsLocalTimes());
    }

    /** Reads the current row. */
    public Struct read(ResultSet row) throws SQLException {
        return read(
                (i, type) -> readsAsStored ? sqlTypes.readAsStored(row, i + 1, type) : sqlTypes.read(row, i + 1, type),
                (i, type) -> row.getString(i + 1));
    }

    /** Reads a row whose values have the forms that {@link SqlTypes#decoded} takes. */
    public Struct read(@Nullable Object[] row) throws SQLException {
        return read((i, type) -> sqlTypes.decoded(row[i], type), (i, type) -> String.valueOf(row[i]));
    }

    private Struct read(Cells typed, Cells texts) throws SQLException {
        Shape shape = declared;
        @Nullable Object[] values = new Object[shape.slots().size()];
        for (int i = 0; i < values.length; i++) {
            ResultColumn column = shape.slots().get(i).column();
            Object value = typed.get(i, column.type());
            if (!holds(column, value)) {
                warn(column, null);
                column = column.holding(value);
                value = value instanceof Matrix matrix ? document(matrix, column) : value;
                shape = replace(shape, i, new Slot(column, mapping));
            }
            Object converted = shape.types().get(i).convert(value);
            if (converted instanceof Inexact inexact) {
                warn(column, inexact.loss());
                if (inexact.loss() != null && !keyColumns.contains(column.name())) {
                    converted = inexact.nearest();
                    if (converted == null && !column.optional()) {
                        // The field stays optional, since each change of a schema may begin a new file.
                        nulled.add(column.name());
                        declared = replace(declared, i, new Slot(column.holding(null), mapping));
                        shape = replace(shape, i, new Slot(column.holding(null), mapping));
                    }
                } else {
                    shape = replace(shape, i, new Slot(column, mapping.exact()));
                    converted = shape.types().get(i).convert(value);
                }
            }
            if (converted instanceof Inexact) {
                converted = texts.get(i, column.type());
                shape = replace(shape, i, new Slot(column.holding(converted), mapping));
            }
            values[i] = converted;
        }
        Struct struct = new Struct(shape.schema());
        for (int i = 0; i < values.length; i++) {
            shape.setters().get(i).set(struct, values[i]);
        }
        return struct;
    }

    private static String document(Matrix matrix, ResultColumn column) {
        try {
            return JSON.text(null, withInfinitiesAsText(matrix.rows()));
        } catch (ValueException e) {
            throw new ConnectException("column " + Printable.line(column.name()) + " " + e.getMessage(), e);
        }
    }

    private static @Nullable Object withInfinitiesAsText(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(RowReader::withInfinitiesAsText).toList();
        }
        if (value instanceof SpecialDate) {
            return value == SpecialDate.INFINITY ? Times.INFINITY : Times.NEGATIVE_INFINITY;
        }
        return value;
    }

    private boolean holds(ResultColumn column, @Nullable Object value) {
        return (value instanceof BigDecimal && mapping.numeric().hasAnyScale(column.type())) || column.holds(value);
    }

    private void warn(ResultColumn column, @Nullable Loss loss) {
        if (readsAsStored || !warnings.add(new Warning(column.name(), loss))) {
            return;
        }
        Text name = Text.of(Term.column(column.name()).as(Printable.line(column.name())), " of ", subject);
        if (loss == null) {
            Code.CHANGED_VALUE.warn(
                    "Column {} has values that its field can't hold, so their records have another type for it; convert the"
                            + " column in a query if all records need one schema",
                    name);
        } else if (keyColumns.contains(column.name())) {
            Code.CHANGED_VALUE.warn(
                    "Key column {} has values that its field would change, so their records have another type for it; {}",
                    name,
                    loss.remedy());
        } else {
            Code.CHANGED_VALUE.warn("Column {} {}; {}", name, loss.effect(), loss.remedy());
        }
    }

    private Shape replace(Shape shape, int index, Slot slot) {
        List<Slot> slots = new ArrayList<>(shape.slots());
        slots.set(index, slot);
        return shape(slots);
    }

    private Shape shape(List<Slot> slots) {
        if (shapes.size() > SHAPES_MAX) {
            shapes.clear();
        }
        return shapes.computeIfAbsent(slots, this::newShape);
    }

    private Shape newShape(List<Slot> slots) {
        SchemaBuilder struct = SchemaBuilder.struct().name(schemaName);
        List<FieldType> types = new ArrayList<>();
        for (Slot slot : slots) {
            ResultColumn column = slot.column();
            FieldType type = slot.mapping().fieldType(column.type());
            types.add(type);
            struct.field(column.name(), (column.optional() ? type.schema().optional() : type.schema()).build());
        }
        Schema schema = described.apply(struct.build());
        return new Shape(slots, types, List.of(FieldSetter.of(schema.fields())), schema);
    }
}
