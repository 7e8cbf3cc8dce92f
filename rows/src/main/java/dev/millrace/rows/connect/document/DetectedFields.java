package dev.millrace.rows.connect.document;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.contract.batch.FieldSetter;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.json.JsonDecoder;
import dev.millrace.rows.json.JsonNumbers;
import dev.millrace.rows.json.ShortDecimal;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Unicode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts objects with all their fields, straight from the parser's tokens. All fields are optional. */
final class DetectedFields implements RecordDecoder {

    /** An array of empty objects takes far more memory than its text. */
    private static final int SLOTS_MAX = 4_000_000;

    /**
     * Reads the values of one type.
     *
     * @param plain the type if tokens are taken as they are, which saves most values a call through an interface
     * @param reading for all other values that are not null
     */
    private record Decoder(Schema schema, Schema.@Nullable Type plain, JsonDecoder reading) {

        Decoder(Schema schema, JsonDecoder reading) {
            this(schema, null, reading);
        }

        @Nullable
        Object read(JsonParser json, JsonToken token) throws IOException, ValueException {
            if (plain == Schema.Type.STRING && token == JsonToken.VALUE_STRING) {
                return Unicode.require(json.getText());
            }
            if (plain == Schema.Type.INT64 && JsonNumbers.isLong(json)) {
                return json.getLongValue();
            }
            if (plain == Schema.Type.BOOLEAN && token.isBoolean()) {
                return token == JsonToken.VALUE_TRUE;
            }
            return token == JsonToken.VALUE_NULL ? null : reading.read(json);
        }
    }

    /** Ends the reading of a record that the types don't hold. */
    private static final class MisfitException extends RuntimeException {

        MisfitException() {
            super(null, null, false, false);
        }
    }

    private final Map<String, DeclaredType> declared;
    private final Consumer<String> onMissingName;
    private final StructDecoder root;
    private long slots;

    DetectedFields(TypeTree types, Map<String, DeclaredType> declared, Consumer<String> onMissingName) {
        this.onMissingName = onMissingName;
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

    private Decoder decoder(TypeTree node) {
        DeclaredType given = declared.get(node.path());
        if (given != null) {
            return new Decoder(given.schema(), given::read);
        }
        return switch (node.typeName()) {
            case "null" -> typed("string", DetectedFields::misfit);
            case "string" -> plain(Schema.OPTIONAL_STRING_SCHEMA);
            case "boolean" -> plain(Schema.OPTIONAL_BOOLEAN_SCHEMA);
            case "int64" -> plain(Schema.OPTIONAL_INT64_SCHEMA);
            case "float64" -> typed("float64", DetectedFields::float64);
            case "decimal" -> variableDecimal();
            case "json" -> typed("json", JsonText::of);
            case "document" -> typed("json", JsonText::withDistinctNames);
            case "scalars" -> typed("string", DetectedFields::scalarText);
            case "array" -> array(decoder(node.member(TypeTree.ELEMENTS)));
            case "object" -> object(node);
            default -> decimal(node.typeName(), Traits.scale(node.traits()));
        };
    }

    private static Decoder plain(Schema schema) {
        return new Decoder(schema, schema.type(), DetectedFields::misfit);
    }

    private static Decoder typed(String type, JsonDecoder reading) {
        return new Decoder(TypeNames.optional(type), reading);
    }

    private static Object misfit(JsonParser unused) {
        throw new MisfitException();
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new MisfitException();
        }
    }

    private static JsonParser number(JsonParser json) {
        require(json.currentToken().isNumeric());
        return json;
    }

    private static double float64(JsonParser json) throws IOException {
        require(!Traits.hasAny(NumberTraits.of(number(json)), Traits.BEYOND_FLOAT64));
        return json.getDoubleValue();
    }

    private static String scalarText(JsonParser json) throws IOException, ValueException {
        require(json.currentToken().isScalarValue());
        return Unicode.require(json.getText());
    }

    private static Decoder decimal(String type, int scale) {
        return typed(type, json -> {
            require(number(json).getDecimalValue().scale() <= scale);
            return Numbers.toDecimal(json.getDecimalValue(), scale);
        });
    }

    private static Decoder variableDecimal() {
        Schema schema = TypeNames.optional("decimal");
        FieldSetter[] scaleAndDigits = FieldSetter.of(schema.fields());
        return new Decoder(schema, json -> {
            int scale = ShortDecimal.scale(number(json));
            byte[] digits;
            if (scale == ShortDecimal.NONE) {
                BigDecimal number = Numbers.toDecimal(json.getDecimalValue());
                scale = number.scale();
                digits = number.unscaledValue().toByteArray();
            } else {
                digits = ShortDecimal.toBytes(ShortDecimal.unscaled(json));
            }
            Struct struct = new Struct(schema);
            scaleAndDigits[0].setUnchecked(struct, scale);
            scaleAndDigits[1].setUnchecked(struct, digits);
            return struct;
        });
    }

    private static Decoder array(Decoder elements) {
        return new Decoder(SchemaBuilder.array(elements.schema()).optional().build(), json -> {
            require(json.hasToken(JsonToken.START_ARRAY));
            List<@Nullable Object> list = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                list.add(elements.read(json, json.currentToken()));
            }
            return list;
        });
    }

    private Decoder object(TypeTree node) {
        var struct = new StructDecoder(
                node, ConnectTypes.nestedStruct(node.depth() + node.path()).optional());
        return new Decoder(struct.schema, struct::of);
    }

    private final class StructDecoder {

        private final Schema schema;
        private final String[] names;
        private final Decoder[] decoders;
        private final FieldSetter[] setters;
        /** For each field, the number of the last object that has had it. */
        private final long[] seenIn;

        private long objects;

        /** The field to report if an object lacks a name; null at the top, and once it is reported. */
        private @Nullable String unreported;

        StructDecoder(TypeTree node, SchemaBuilder struct) {
            names = node.members().keySet().stream().map(String::intern).toArray(String[]::new);
            decoders = node.members().values().stream()
                    .map(DetectedFields.this::decoder)
                    .toArray(Decoder[]::new);
            for (int i = 0; i < names.length; i++) {
                struct.field(names[i], decoders[i].schema());
            }
            schema = struct.build();
            setters = FieldSetter.of(schema.fields());
            seenIn = new long[names.length];
            unreported = node.depth() == 0 ? null : node.top();
        }

        Struct of(JsonParser json) throws IOException, ValueException {
            require(json.hasToken(JsonToken.START_OBJECT));
            objects++;
            slots += names.length;
            if (slots > SLOTS_MAX) {
                throw new ValueException("has too many nested objects; give it the type json");
            }
            Struct struct = new Struct(schema);
            int index = -1;
            int missing = names.length;
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                index = indexOf(name, index + 1);
                missing--;
                try {
                    setters[index].setUnchecked(struct, decoders[index].read(json, json.nextToken()));
                } catch (ValueException e) {
                    throw e.in(name);
                }
            }
            if (missing > 0 && unreported != null) {
                onMissingName.accept(unreported);
                unreported = null;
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
