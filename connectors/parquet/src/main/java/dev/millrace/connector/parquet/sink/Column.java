package dev.millrace.connector.parquet.sink;

import dev.millrace.connector.parquet.type.LoadedType;
import dev.millrace.connector.parquet.type.ScalarTypes;
import dev.millrace.connector.parquet.type.StoredType;
import dev.millrace.connector.storage.sink.row.RowBuffer;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.UnavailableValue;
import dev.millrace.rows.contract.batch.ColumnVector;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Struct;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the values of one schema into a row, and passes them from there to the chunks of a row group. A chunk can't take back half of a
 * record, so all checks come first. In a row, each value follows a byte that says whether it is there. Immutable.
 */
abstract sealed class Column {

    private final Type type;
    private final boolean isRequired;

    /** The number of scalar columns in this one. Each has a chunk. */
    private final int scalars;

    private Column(Type type, int scalars) {
        this.scalars = scalars;
        this.type = type;
        this.isRequired = type.isRepetition(Type.Repetition.REQUIRED);
    }

    final Type type() {
        return type;
    }

    final void encode(@Nullable Object value, RowBuffer row) throws ValueException {
        if (value == null) {
            if (isRequired) {
                throw new ValueException("is null, which its column can't hold");
            }
            row.write(0);
        } else if (UnavailableValue.is(value)) {
            throw new ValueException(UnavailableValue.REASON);
        } else {
            row.write(1);
            encodeValue(value, row);
        }
    }

    /** Encodes a field; a failure names it. */
    final void encodeField(@Nullable Object value, RowBuffer row) throws ValueException {
        try {
            encode(value, row);
        } catch (ValueException e) {
            throw e.in(type.getName());
        }
    }

    /**
     * The lists around a value.
     *
     * @param repetition the depth of the list in which the value begins another entry; 0 if it begins a row
     */
    record Levels(int repetition, int lists) {
        static final Levels ROW = new Levels(0, 0);
    }

    /** Adds a row to the chunks of its scalar columns. Fields after the row's end are null. */
    static void write(List<Column> fields, ByteBuffer row, ColumnChunk[] chunks) {
        write(fields, row, chunks, 0, Levels.ROW, 0);
    }

    /**
     * Adds the fields of a group.
     *
     * @param first the position of the first field's first chunk
     * @param definition the number of optional and repeated groups around the fields
     */
    private static void write(
            List<Column> fields, ByteBuffer row, ColumnChunk[] chunks, int first, Levels levels, int definition) {
        int next = first;
        for (int i = 0; i < fields.size(); i++) {
            Column field = fields.get(i);
            if (row.hasRemaining() && row.get() != 0) {
                field.writeValue(row, chunks, next, levels, field.isRequired ? definition : definition + 1);
            } else {
                field.writeNull(chunks, next, levels, definition);
            }
            next += field.scalars;
        }
    }

    final void writeNull(ColumnChunk[] chunks, int first, Levels levels, int definition) {
        for (int i = first; i < first + scalars; i++) {
            chunks[i].addNull(levels.repetition, definition);
        }
    }

    static List<Type> types(List<Column> columns) {
        return columns.stream().map(Column::type).toList();
    }

    /** Returns the Java value of a row's next field. One after the row's end is null. */
    final @Nullable Object decode(ByteBuffer row) throws ValueException {
        return row.hasRemaining() && row.get() != 0 ? decodeValue(row) : null;
    }

    abstract @Nullable Object decodeValue(ByteBuffer row) throws ValueException;

    abstract void encodeValue(Object value, RowBuffer row) throws ValueException;

    /** Adds a value that is there. Its definition level counts this column too. */
    abstract void writeValue(ByteBuffer row, ColumnChunk[] chunks, int first, Levels levels, int definition);

    static final class Scalar extends Column {

        final StoredType stored;
        private final LoadedType loaded;

        Scalar(Type type, StoredType stored) {
            super(type, 1);
            this.stored = stored;
            this.loaded = ScalarTypes.loaded(type.asPrimitiveType(), true, stored.hint(), true);
        }

        @Override
        @Nullable
        Object decodeValue(ByteBuffer row) throws ValueException {
            Object raw = switch (stored.physical()) {
                case BOOLEAN -> row.get() != 0;
                case INT32 -> row.getInt();
                case INT64 -> row.getLong();
                case FLOAT -> row.getFloat();
                case DOUBLE -> row.getDouble();
                default -> {
                    byte[] bytes = new byte[row.getInt()];
                    row.get(bytes);
                    yield Binary.fromConstantByteBuffer(ByteBuffer.wrap(bytes));
                }
            };
            Object value = loaded.toConnect().apply(raw);
            return loaded.schema().name() == null ? value : ConnectValues.toJava(loaded.schema(), value);
        }

        @Override
        void encodeValue(Object value, RowBuffer row) throws ValueException {
            Object raw = stored.toParquet().apply(value);
            switch (stored.physical()) {
                case BOOLEAN -> row.write((Boolean) raw ? 1 : 0);
                case INT32 -> row.room(Integer.BYTES).putInt(((Number) raw).intValue());
                case INT64 -> row.room(Long.BYTES).putLong(((Number) raw).longValue());
                case FLOAT -> row.room(Float.BYTES).putFloat((Float) raw);
                case DOUBLE -> row.room(Double.BYTES).putDouble((Double) raw);
                default -> {
                    byte[] bytes = (byte[]) raw;
                    row.room(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
                }
            }
        }

        /** Encodes a value of one of the {@link StoredVectors}. */
        void encodeStored(ColumnVector vector, int at, RowBuffer row) {
            row.write(vector.isNull(at) ? 0 : 1);
            if (vector.isNull(at)) {
                return;
            }
            if (vector.type().hasBytes()) {
                int length = vector.length(at);
                row.room(Integer.BYTES + length).putInt(length).put(vector.bytes(), vector.start(at), length);
                return;
            }
            long number = vector.getLong(at);
            switch (stored.physical()) {
                case BOOLEAN -> row.write((int) number);
                case INT32, FLOAT -> row.room(Integer.BYTES).putInt((int) number);
                case INT64, DOUBLE -> row.room(Long.BYTES).putLong(number);
                default ->
                    row.room(Integer.BYTES + StoredType.FIXED_BYTES)
                            .putInt(StoredType.FIXED_BYTES)
                            .putLong(number < 0 ? -1 : 0)
                            .putLong(number);
            }
        }

        @Override
        void writeValue(ByteBuffer row, ColumnChunk[] chunks, int first, Levels levels, int definition) {
            chunks[first].add(row, levels.repetition, definition);
        }
    }

    static final class Group extends Column {

        private final List<Column> fields;

        Group(String name, Type.Repetition repetition, List<Column> fields) {
            super(
                    new GroupType(repetition, name, types(fields)),
                    fields.stream().mapToInt(field -> field.scalars).sum());
            this.fields = fields;
        }

        @Override
        Object decodeValue(ByteBuffer row) throws ValueException {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            for (Column field : fields) {
                values.put(field.type.getName(), field.decode(row));
            }
            return values;
        }

        static void encodeFields(List<Column> columns, @Nullable Object[] values, RowBuffer row) throws ValueException {
            for (int i = 0; i < values.length; i++) {
                columns.get(i).encodeField(values[i], row);
            }
        }

        static void encodeFields(List<Column> columns, Struct struct, RowBuffer row) throws ValueException {
            List<Field> fields = struct.schema().fields();
            for (int i = 0; i < columns.size(); i++) {
                columns.get(i).encodeField(Fields.value(struct, fields.get(i)), row);
            }
        }

        @Override
        void encodeValue(Object value, RowBuffer row) throws ValueException {
            if (value instanceof Object[] values) {
                encodeFields(fields, values, row);
            } else {
                encodeFields(fields, (Struct) value, row);
            }
        }

        @Override
        void writeValue(ByteBuffer row, ColumnChunk[] chunks, int first, Levels levels, int definition) {
            Column.write(fields, row, chunks, first, levels, definition);
        }
    }

    /** A list, whose entries have an element, or a map, whose entries have a key and a value. */
    static final class Repeated extends Column {

        private final Group entries;

        Repeated(String name, Type.Repetition repetition, LogicalTypeAnnotation annotation, Group entries) {
            super(
                    Types.buildGroup(repetition)
                            .as(annotation)
                            .addField(entries.type())
                            .named(name),
                    ((Column) entries).scalars);
            this.entries = entries;
        }

        @Override
        Object decodeValue(ByteBuffer row) throws ValueException {
            List<@Nullable Object> list = new ArrayList<>();
            Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
            boolean isList = entries.fields.size() == 1;
            for (int count = row.getInt(); count > 0; count--) {
                Object first = entries.fields.get(0).decode(row);
                if (isList) {
                    list.add(first);
                } else {
                    map.put(first, entries.fields.get(1).decode(row));
                }
            }
            return isList ? list : map;
        }

        @Override
        void encodeValue(Object value, RowBuffer row) throws ValueException {
            if (entries.fields.size() == 1) {
                Collection<?> list = (Collection<?>) value;
                row.room(Integer.BYTES).putInt(list.size());
                for (Object element : list) {
                    entries.fields.get(0).encode(element, row);
                }
                return;
            }
            Map<?, ?> map = (Map<?, ?>) value;
            row.room(Integer.BYTES).putInt(map.size());
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                entries.fields.get(0).encodeField(entry.getKey(), row);
                entries.fields.get(1).encode(entry.getValue(), row);
            }
        }

        @Override
        void writeValue(ByteBuffer row, ColumnChunk[] chunks, int first, Levels levels, int definition) {
            int count = row.getInt();
            if (count == 0) {
                writeNull(chunks, first, levels, definition);
            }
            int lists = levels.lists + 1;
            for (int i = 0; i < count; i++) {
                entries.writeValue(
                        row, chunks, first, new Levels(i == 0 ? levels.repetition : lists, lists), definition + 1);
            }
        }
    }
}
