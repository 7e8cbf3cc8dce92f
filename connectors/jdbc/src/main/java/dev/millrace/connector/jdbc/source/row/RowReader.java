package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.source.dialect.ResultType;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.values.Printable;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the rows of one table or query as structs. A value that its column's type can't hold is neither changed nor dropped:
 * its struct has a schema with another type for the field.
 */
public final class RowReader {

    private static final Logger LOG = LoggerFactory.getLogger(RowReader.class);
    private static final int SHAPES_MAX = 64;

    /** The column with the values in the result of an array. */
    private static final int ELEMENT = 2;

    private record Shape(List<ResultColumn> columns, List<FieldType> types, Schema schema) {}

    private final @Nullable String table;
    private final Set<String> required;
    private final SourceDialect dialect;
    private final TypeMapping mapping;

    /** Converters cache their work by the identity of a schema. */
    private final Map<List<ResultColumn>, Shape> shapes = new HashMap<>();

    private final Set<String> reported = new HashSet<>();
    private Shape declared =
            new Shape(List.of(), List.of(), SchemaBuilder.struct().build());

    /**
     * Creates the reader.
     *
     * @param table the name of the schemas; null for a query
     * @param required the columns that are NOT NULL
     */
    public RowReader(@Nullable String table, Set<String> required, SourceDialect dialect, TypeMapping mapping) {
        this.table = table;
        this.required = required;
        this.dialect = dialect;
        this.mapping = mapping;
    }

    /** Prepares to read the first columns of a result. The table may have been altered since the last one. */
    public void begin(ResultSetMetaData result, int columnCount) throws SQLException {
        declared = shape(ResultColumn.of(result, columnCount, required, dialect));
    }

    /** Reads the current row. */
    public Struct read(ResultSet row) throws SQLException {
        Shape shape = declared;
        @Nullable Object[] values = new Object[shape.columns().size()];
        for (int i = 0; i < values.length; i++) {
            ResultColumn column = shape.columns().get(i);
            ResultType type = column.type();
            values[i] = type.array() ? array(row, i + 1, type) : dialect.read(row, i + 1, type.kind());
            if (!column.holds(values[i])) {
                shape = replace(shape, i, column.holding(values[i]));
            }
        }
        Struct struct = new Struct(shape.schema());
        for (Field field : shape.schema().fields()) {
            struct.put(field, shape.types().get(field.index()).convert(values[field.index()]));
        }
        return struct;
    }

    /** Returns a list; or the database's text for an array with several dimensions or with an element of another type. */
    private @Nullable Object array(ResultSet row, int column, ResultType type) throws SQLException {
        Array array = row.getArray(column);
        if (array == null) {
            return null;
        }
        try (ResultSet elements = array.getResultSet()) {
            if (elements.getMetaData().getColumnType(ELEMENT) == Types.ARRAY) {
                return row.getString(column);
            }
            List<@Nullable Object> list = new ArrayList<>();
            while (elements.next()) {
                Object element = dialect.read(elements, ELEMENT, type.kind());
                if (element != null && !type.holds(element)) {
                    return row.getString(column);
                }
                list.add(element);
            }
            return list;
        }
    }

    private Shape replace(Shape shape, int index, ResultColumn column) {
        if (reported.add(column.name())) {
            LOG.warn(
                    "A value does not fit its column's type, so its record has another schema: table={} column={}",
                    table == null ? "query" : Printable.line(table),
                    Printable.line(column.name()));
        }
        List<ResultColumn> columns = new ArrayList<>(shape.columns());
        columns.set(index, column);
        return shape(columns);
    }

    private Shape shape(List<ResultColumn> columns) {
        if (shapes.size() > SHAPES_MAX) {
            shapes.clear();
        }
        return shapes.computeIfAbsent(columns, this::newShape);
    }

    private Shape newShape(List<ResultColumn> columns) {
        SchemaBuilder struct = SchemaBuilder.struct().name(table);
        List<FieldType> types = new ArrayList<>();
        for (ResultColumn column : columns) {
            FieldType type = mapping.fieldType(column.type());
            types.add(type);
            struct.field(column.name(), (column.optional() ? type.schema().optional() : type.schema()).build());
        }
        return new Shape(columns, types, struct.build());
    }
}
