package dev.millrace.connect.json;

import dev.millrace.rows.contract.batch.FieldSetter;
import dev.millrace.rows.json.FlatObject;
import dev.millrace.rows.json.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Reads the row of a table as a {@link FlatObject}. Thread-safe. */
final class FlatStruct {

    private final Schema schema;
    private final FlatObject.Field[] fields;
    private final FieldSetter[] setters;

    private FlatStruct(Schema schema, List<FlatObject.Field> fields) {
        this.schema = schema;
        this.fields = fields.toArray(FlatObject.Field[]::new);
        this.setters = FieldSetter.of(schema.fields());
    }

    /** Returns null unless the schema is a struct of scalars with plain names. */
    static @Nullable FlatStruct of(Schema schema) {
        if (schema.type() != Schema.Type.STRUCT || Scalars.primitive(schema) != null || Scalars.isDecimal(schema)) {
            return null;
        }
        List<FlatObject.Field> fields = new ArrayList<>();
        for (Field field : schema.fields()) {
            JsonPrimitive primitive = Scalars.primitive(field.schema());
            if ((primitive == null && !Scalars.isDecimal(field.schema()))
                    || !field.name().chars().allMatch(FlatObject::isPlain)) {
                return null;
            }
            fields.add(new FlatObject.Field(
                    field.name(),
                    field.index(),
                    primitive == null ? Scalars.flatDecimal(field.schema()) : primitive::ofFlat));
        }
        return new FlatStruct(schema.schema(), fields);
    }

    /** Returns null for a row that needs the parser. */
    @Nullable
    Struct read(byte[] json, int start, int end) {
        @Nullable Object[] values = new Object[fields.length];
        if (!new FlatObject(json, start, end).read(fields, values)) {
            return null;
        }
        var struct = new Struct(schema);
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && !keepsNull(setters[i].field().schema())) {
                return null;
            }
            setters[i].setUnchecked(struct, values[i]);
        }
        return struct;
    }

    private static boolean keepsNull(Schema field) {
        return field.isOptional() && field.defaultValue() == null;
    }
}
