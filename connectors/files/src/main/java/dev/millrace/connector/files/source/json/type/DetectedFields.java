package dev.millrace.connector.files.source.json.type;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.connector.files.source.NestedStructs;
import dev.millrace.connector.files.source.json.frame.Frame;
import dev.millrace.connector.values.FieldSetter;
import dev.millrace.connector.values.Numbers;
import dev.millrace.connector.values.TypeNames;
import dev.millrace.connector.values.Unicode;
import dev.millrace.connector.values.ValueException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts objects with all their fields, straight from the parser's tokens. All fields are optional. */
final class DetectedFields implements RecordDecoder {

    /** An array of empty objects takes far more memory than its text. */
    private static final int SLOTS_MAX = 4_000_000;

    /** Reads a value that is not null. */
    private record Decoder(Schema schema, Frame.Reading<Object> reading) {

        @Nullable
        Object read(JsonParser json) throws IOException, ValueException {
            return json.hasToken(JsonToken.VALUE_NULL) ? null : reading.of(json);
        }
    }

    /** Ends the reading of a record that the types don't hold. */
    private static final class MisfitException extends RuntimeException {

        MisfitException() {
            super(null, null, false, false);
        }
    }

    private final Map<String, DeclaredType> declared;
    private final StructDecoder root;
    private long slots;

    DetectedFields(TypeNode types, Map<String, DeclaredType> declared) {
        this.declared = declared;
        this.root = new StructDecoder(types, SchemaBuilder.struct());
    }

    @Override
    public Schema schema() {
        return root.schema;
    }

    @Override
    public @Nullable Struct of(JsonParser json) throws IOException, ValueException {
        slots = 0;
        try {
            return root.of(json);
        } catch (MisfitException e) {
            return null;
        }
    }

    @Override
    public long slots() {
        return slots;
    }

    private Decoder decoder(TypeNode node) {
        DeclaredType given = declared.get(node.path);
        if (given != null) {
            return new Decoder(given.schema(), given::read);
        }
        return switch (node.typeName()) {
            case "null" ->
                typed("string", json -> {
                    throw new MisfitException();
                });
            case "string" ->
                typed(
                        "string",
                        json -> Unicode.require(fitting(json, json.hasToken(JsonToken.VALUE_STRING))
                                .getText()));
            case "boolean" ->
                typed("boolean", json -> fitting(json, json.currentToken().isBoolean())
                        .getBooleanValue());
            case "int64" -> typed("int64", json -> fitting(json, isInt64(json)).getLongValue());
            case "float64" ->
                typed("float64", json -> fitting(json, Traits.fitsFloat64(Traits.of(number(json))))
                        .getDoubleValue());
            case "decimal" -> variableDecimal();
            case "json" -> typed("json", JsonText::of);
            case "array" -> array(decoder(node.elements()));
            case "object" -> object(node);
            default -> decimal(node.typeName());
        };
    }

    private static Decoder typed(String type, Frame.Reading<Object> reading) {
        return new Decoder(TypeNames.builder(type).optional().build(), reading);
    }

    private static JsonParser fitting(JsonParser json, boolean fits) {
        if (!fits) {
            throw new MisfitException();
        }
        return json;
    }

    private static JsonParser number(JsonParser json) {
        return fitting(json, json.currentToken().isNumeric());
    }

    private static boolean isInt64(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_NUMBER_INT) && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
    }

    private static Decoder decimal(String type) {
        int scale = Traits.scale(type);
        return typed(
                type,
                json -> Numbers.toDecimal(
                        fitting(json, number(json).getDecimalValue().scale() <= scale)
                                .getDecimalValue(),
                        scale));
    }

    private static Decoder variableDecimal() {
        Schema schema = TypeNames.builder("decimal").optional().build();
        FieldSetter[] scaleAndDigits = FieldSetter.of(schema.fields());
        return new Decoder(schema, json -> {
            BigDecimal number = Numbers.toDecimal(number(json).getDecimalValue());
            Struct struct = new Struct(schema);
            scaleAndDigits[0].set(struct, number.scale());
            scaleAndDigits[1].set(struct, number.unscaledValue().toByteArray());
            return struct;
        });
    }

    private static Decoder array(Decoder elements) {
        return new Decoder(SchemaBuilder.array(elements.schema()).optional().build(), json -> {
            fitting(json, json.hasToken(JsonToken.START_ARRAY));
            List<@Nullable Object> list = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                list.add(elements.read(json));
            }
            return list;
        });
    }

    private Decoder object(TypeNode node) {
        var struct =
                new StructDecoder(node, NestedStructs.at(node.depth + node.path).optional());
        return new Decoder(struct.schema, struct::of);
    }

    private final class StructDecoder implements Frame.Reading<Struct> {

        private final Schema schema;
        private final String[] names;
        private final Decoder[] decoders;
        private final FieldSetter[] setters;
        /** For each field, the number of the last object that has had it. */
        private final long[] seenIn;

        private long objects;

        StructDecoder(TypeNode node, SchemaBuilder struct) {
            names = node.fields.keySet().stream().map(String::intern).toArray(String[]::new);
            decoders = node.fields.values().stream()
                    .map(DetectedFields.this::decoder)
                    .toArray(Decoder[]::new);
            for (int i = 0; i < names.length; i++) {
                struct.field(names[i], decoders[i].schema());
            }
            schema = struct.build();
            setters = FieldSetter.of(schema.fields());
            seenIn = new long[names.length];
        }

        @Override
        public Struct of(JsonParser json) throws IOException, ValueException {
            fitting(json, json.hasToken(JsonToken.START_OBJECT));
            objects++;
            slots += names.length;
            if (slots > SLOTS_MAX) {
                throw new ValueException("has too many nested objects; give it the type json");
            }
            Struct struct = new Struct(schema);
            int index = -1;
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                index = indexOf(name, index + 1);
                json.nextToken();
                try {
                    setters[index].setUnchecked(struct, decoders[index].read(json));
                } catch (ValueException e) {
                    throw e.in(name);
                }
            }
            return struct;
        }

        /** Most objects have their fields in one order. */
        private int indexOf(String name, int expected) throws ValueException {
            int index = expected;
            if (index == names.length || !names[index].equals(name)) {
                Field field = schema.field(name);
                if (field == null) {
                    throw new MisfitException();
                }
                index = field.index();
            }
            if (seenIn[index] == objects) {
                throw new ValueException("stands twice in its object").in(name);
            }
            seenIn[index] = objects;
            return index;
        }
    }
}
