package dev.millrace.connect.json;

import static dev.millrace.rows.value.Casts.as;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.json.JsonEncoder;
import dev.millrace.rows.json.JsonEncoders;
import dev.millrace.rows.json.JsonPrimitive;
import dev.millrace.rows.value.RowField;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.DecimalFormat;
import org.jspecify.annotations.Nullable;

/** Compiles the encoder that writes Connect's data as Kafka's JSON converter does, and also large numbers without a schema. */
record ValueEncoders(Place place, DecimalFormat decimalFormat, NullDefaults defaults) {
    private static final JsonEncoder WITHOUT_SCHEMA = ValueEncoders::withoutSchema;
    private static final JsonEncoder LISTS = JsonEncoders.list(WITHOUT_SCHEMA);
    private static final JsonEncoder OBJECTS = JsonEncoders.object(String::valueOf, WITHOUT_SCHEMA);
    private static final JsonEncoder PAIRS = JsonEncoders.pairs(WITHOUT_SCHEMA, WITHOUT_SCHEMA);

    /** Returns a schema's encoder, and adds it and those of its parts to an identity map. */
    JsonEncoder of(@Nullable Schema schema, Map<Schema, JsonEncoder> parts) {
        JsonEncoder known = schema == null ? WITHOUT_SCHEMA : parts.get(schema);
        return known != null ? known : new Typed(Objects.requireNonNull(schema), this, parts);
    }

    /** Writes the values of a schema, and its nulls. */
    private static final class Typed implements JsonEncoder {
        private final Schema schema;
        private final ValueEncoders owner;
        private final JsonEncoder values;

        Typed(Schema schema, ValueEncoders owner, Map<Schema, JsonEncoder> parts) {
            parts.put(schema, this); // Before its own parts, since a schema may contain itself.
            this.schema = schema;
            this.owner = owner;
            this.values = owner.withoutNull(schema, parts);
        }

        @Override
        public void write(@Nullable Object given, JsonGenerator json) throws IOException, ValueException {
            Object value = given != null ? given : owner.defaults.forNull(schema, owner.place, json.getOutputContext());
            if (value != null) {
                values.write(value, json);
            } else if (schema.isOptional()) {
                json.writeNull();
            } else {
                throw NullDefaults.required();
            }
        }
    }

    private static void withoutSchema(@Nullable Object value, JsonGenerator json) throws IOException, ValueException {
        if (value == null) {
            json.writeNull();
        } else if (value instanceof BigDecimal || value instanceof BigInteger) {
            json.writeNumber(value.toString());
        } else {
            byClass(value).write(value, json);
        }
    }

    private static JsonEncoder byClass(Object value) throws ValueException {
        Schema.Type type = ConnectSchema.schemaType(value.getClass());
        if (type == null) {
            throw new ValueException("is a " + value.getClass().getName() + " without a schema: give it one");
        }
        return switch (type) {
            case ARRAY -> LISTS;
            case MAP -> hasKeysOf(String.class, value) ? OBJECTS : PAIRS;
            case STRUCT -> throw otherStruct();
            default -> JsonPrimitive.valueOf(type.name());
        };
    }

    private JsonEncoder withoutNull(Schema schema, Map<Schema, JsonEncoder> parts) {
        JsonPrimitive primitive = Scalars.primitive(schema);
        if (primitive != null) {
            return primitive;
        }
        if (Scalars.isDecimal(schema)) {
            return Scalars.decimalEncoder(schema, decimalFormat);
        }
        return switch (schema.type()) {
            case ARRAY -> JsonEncoders.list(of(schema.valueSchema(), parts));
            case MAP -> map(schema.keySchema(), of(schema.keySchema(), parts), of(schema.valueSchema(), parts));
            default -> struct(schema, parts);
        };
    }

    private static JsonEncoder map(@Nullable Schema keySchema, JsonEncoder keys, JsonEncoder values) {
        JsonEncoder object = JsonEncoders.object(String::valueOf, values);
        JsonEncoder pairs = JsonEncoders.pairs(keys, values);
        if (keySchema == null) {
            return (value, json) -> (hasKeysOf(String.class, value) ? object : pairs).write(value, json);
        }
        if (keySchema.type() != Schema.Type.STRING) {
            return pairs;
        }
        return (value, json) -> {
            if (!hasKeysOf(CharSequence.class, value)) {
                throw new ValueException("has a key that is null or no string: remove the entry");
            }
            object.write(value, json);
        };
    }

    private static boolean hasKeysOf(Class<?> type, @Nullable Object value) throws ValueException {
        Map<?, ?> map = as(Map.class, value);
        for (Object key : map.keySet()) {
            if (!type.isInstance(key)) {
                return false;
            }
        }
        return true;
    }

    private JsonEncoder struct(Schema schema, Map<Schema, JsonEncoder> parts) {
        List<RowField<JsonEncoder>> fields = new ArrayList<>();
        for (Field field : schema.fields()) {
            // Only the slower lookup by name tells a null from the default.
            RowField.Getter getter = struct -> field.schema().defaultValue() != null
                    ? ((Struct) struct).getWithoutDefault(field.name())
                    : ((Struct) struct).get(field);
            fields.add(new RowField<>(field.name(), field.name(), getter, of(field.schema(), parts)));
        }
        JsonEncoder row = JsonEncoders.row(fields, true);
        var own = new SchemaMatch(schema);
        return (value, json) -> {
            if (!own.isFor(as(Struct.class, value).schema())) {
                throw otherStruct();
            }
            row.write(value, json);
        };
    }

    private static ValueException otherStruct() {
        return new ValueException("is a struct of another schema than the record declares: use the same for both");
    }
}
