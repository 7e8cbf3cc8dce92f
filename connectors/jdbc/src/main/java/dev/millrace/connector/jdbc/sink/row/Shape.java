package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.KeyPart;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import dev.millrace.rows.contract.batch.SchemaAndRows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Describes which columns a group of records writes, and where the values come from. Records have the same shape if they have the same topic and fields.
 *
 * @param record the first record of this shape
 * @param inputs the columns with the sources of their values, keys first
 * @param copies the fields that share a column with a part of the key
 * @param order the order of the columns in a new table; columns that are not listed come first
 */
record Shape(SinkRecord record, TableName table, List<Input> inputs, List<Copy> copies, List<String> order) {

    /** Reads one column's value from a record. */
    interface Source {
        @Nullable
        Object value(SinkRecord record) throws ValueException;

        /** Returns this column's values for a whole batch; null if they have to be read record by record. */
        default @Nullable ColumnVector vector(ColumnarSinkRecords records) {
            return null;
        }
    }

    /** A {@link Source} that can also return a whole column of a columnar batch, from its keys or its values. */
    record BatchSource(Source single, boolean isOfKey, int index) implements Source {

        @Override
        public @Nullable Object value(SinkRecord record) throws ValueException {
            return single.value(record);
        }

        @Override
        public @Nullable ColumnVector vector(ColumnarSinkRecords records) {
            SchemaAndRows part = isOfKey ? records.keys() : records.values();
            return part == null ? null : part.rows().column(index);
        }
    }

    /**
     * A column and the source of its values.
     *
     * @param schema of the values; null if they have none
     */
    record Input(Column column, @Nullable Schema schema, Source source) {}

    /**
     * A field that shares its column with a part of the key, and so must equal it.
     *
     * @param index the index of that part in {@code inputs}
     */
    record Copy(int index, KeyPart part, Input field) {}

    /**
     * Returns the names of the key's nullable columns if the records are the result of a query; otherwise an empty list. These are typically the columns of a
     * GROUP BY, which can produce a group for NULL. If the list is not empty, a new table gets no primary key, since a primary key would refuse that group's
     * row.
     */
    List<String> groups() {
        return inputs.stream()
                .map(Input::column)
                .filter(column -> column.key() && column.type().isOptional() && ResultKey.isKeyOf(record))
                .map(Column::name)
                .toList();
    }

    /**
     * Returns this shape with one input for each column. Fields whose names differ only in case may map to the same column, and are then merged into one input.
     * That input refuses a record that has different non-null values in the two fields.
     *
     * @param columnOf maps a field's name to a text that is equal for all fields of the same column
     */
    Shape merged(UnaryOperator<String> columnOf) throws RowException {
        Map<String, Input> byColumn = new LinkedHashMap<>();
        for (Input input : inputs) {
            String column = columnOf.apply(input.column().name());
            Input first = byColumn.get(column);
            byColumn.put(column, first == null ? input : either(first, input));
        }
        return new Shape(record, table, List.copyOf(byColumn.values()), copies, order);
    }

    private Input either(Input first, Input second) throws RowException {
        String both = "'" + first.column().name() + "' and '" + second.column().name() + "'";
        Schema one = first.schema();
        Schema other = second.schema();
        if (one != null
                && other != null
                && (ConnectTypes.logicalType(one) != ConnectTypes.logicalType(other) || one.type() != other.type())) {
            throw new RowException("the fields " + both + " have different types, and table " + table
                    + " takes them for one column; rename one");
        }
        return new Input(first.column(), one, each -> {
            Object value = first.source().value(each);
            Object next = second.source().value(each);
            if (value != null && next != null && !Objects.deepEquals(value, next)) {
                throw new ValueException("would get two values, from the fields " + both + "; rename one");
            }
            return value == null ? next : value;
        });
    }
}
