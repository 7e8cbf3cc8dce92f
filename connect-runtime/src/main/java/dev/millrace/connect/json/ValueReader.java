package dev.millrace.connect.json;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.SerializableString;
import dev.millrace.connect.json.Plan.Member;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Reads a JSON value as Connect's data: exactly, or with a {@link DataException} that names the field. Thread-safe. */
final class ValueReader {

    private static final String VARIABLE_SCALE_DECIMAL = "io.debezium.data.VariableScaleDecimal";

    private final Place place;
    private final NullDefaults defaults;

    ValueReader(Place place, NullDefaults defaults) {
        this.place = place;
        this.defaults = defaults;
    }

    /** Reads the value that starts at the current token, and leaves the parser at its last token. */
    @Nullable
    Object read(JsonParser json, @Nullable Plan plan) throws IOException {
        try {
            return plan == null ? withoutSchema(json) : withSchema(json, plan);
        } catch (ArithmeticException e) {
            throw refuse(json, String.valueOf(e.getMessage()));
        }
    }

    private @Nullable Object withoutSchema(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case VALUE_NUMBER_INT -> isLong(json) ? (Object) json.getLongValue() : Numbers.decimal(json.getText());
            case VALUE_NUMBER_FLOAT -> Numbers.doubleOrDecimal(json.getText());
            case START_ARRAY -> array(json, null);
            case START_OBJECT -> object(json, null);
            default -> json.getText();
        };
    }

    @SuppressWarnings("JavaUtilDate") // Connect's class for dates and times.
    private @Nullable Object withSchema(JsonParser json, Plan plan) throws IOException {
        Schema schema = plan.schema;
        if (json.hasToken(JsonToken.VALUE_NULL)) {
            if (!allowsNull(schema)) {
                throw refuse(json, "is null, but is required: make it optional in the schema");
            }
            return defaults.forNull(schema, place, json.getParsingContext());
        }
        return switch (plan.kind) {
            case BOOLEAN ->
                require(json, schema, json.currentToken().isBoolean()).getBooleanValue();
            case INT8 -> (byte) whole(json, schema, Byte.MIN_VALUE, Byte.MAX_VALUE);
            case INT16 -> (short) whole(json, schema, Short.MIN_VALUE, Short.MAX_VALUE);
            case INT32 -> (int) whole(json, schema, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case INT64 -> whole(json, schema, Long.MIN_VALUE, Long.MAX_VALUE);
            case FLOAT32 ->
                json.currentToken().isNumeric() ? Numbers.float32(json.getText()) : (float) notFinite(json, schema);
            case FLOAT64 -> json.currentToken().isNumeric() ? Numbers.float64(json.getText()) : notFinite(json, schema);
            case STRING -> require(json, schema, JsonToken.VALUE_STRING).getText();
            case BYTES -> bytes(json, schema);
            case ARRAY -> array(require(json, schema, JsonToken.START_ARRAY), plan.values);
            case MAP ->
                schema.keySchema().type() == Schema.Type.STRING
                        ? object(require(json, schema, JsonToken.START_OBJECT), plan.values)
                        : pairs(require(json, schema, JsonToken.START_ARRAY), plan);
            case STRUCT ->
                json.currentToken().isNumeric() && VARIABLE_SCALE_DECIMAL.equals(schema.name())
                        ? variableScale(Numbers.decimal(json.getText()), schema)
                        : struct(require(json, schema, JsonToken.START_OBJECT), plan);
            case DECIMAL -> decimal(json, plan);
            case DATE -> new Date(whole(json, schema, Integer.MIN_VALUE, Integer.MAX_VALUE) * Plan.DAY_MS);
            case TIME -> new Date(whole(json, schema, 0, Plan.DAY_MS));
            case TIMESTAMP -> new Date(whole(json, schema, Long.MIN_VALUE, Long.MAX_VALUE));
        };
    }

    private boolean allowsNull(Schema schema) {
        return schema.isOptional() || defaults.forAbsent(schema) != null;
    }

    private static boolean isLong(JsonParser json) throws IOException {
        return json.hasToken(JsonToken.VALUE_NUMBER_INT) && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
    }

    private long whole(JsonParser json, Schema schema, long min, long max) throws IOException {
        require(json, schema, json.currentToken().isNumeric());
        long value = isLong(json) ? json.getLongValue() : Numbers.int64(json.getText());
        if (value < min || value > max) {
            throw refuse(json, "is outside the range of " + name(schema) + ": correct the record or its schema");
        }
        return value;
    }

    /** JSON has no notation for these numbers, so they are written as strings. */
    private double notFinite(JsonParser json, Schema schema) throws IOException {
        return switch (require(json, schema, JsonToken.VALUE_STRING).getText()) {
            case "NaN" -> Double.NaN;
            case "Infinity" -> Double.POSITIVE_INFINITY;
            case "-Infinity" -> Double.NEGATIVE_INFINITY;
            default -> throw mismatch(json, schema);
        };
    }

    private BigDecimal decimal(JsonParser json, Plan plan) throws IOException {
        if (json.currentToken().isNumeric()) {
            return Numbers.decimal(json.getText());
        }
        byte[] unscaled = bytes(json, plan.schema);
        if (unscaled.length == 0) {
            throw refuse(json, "is an empty string: write a number, or null");
        }
        return new BigDecimal(new BigInteger(unscaled), plan.scale(place, json.getParsingContext()));
    }

    /** The plain JSON of a streams job has a number for Debezium's struct. */
    private static Struct variableScale(BigDecimal decimal, Schema schema) {
        return new Struct(schema)
                .put("scale", decimal.scale())
                .put("value", decimal.unscaledValue().toByteArray());
    }

    private byte[] bytes(JsonParser json, Schema schema) throws IOException {
        String text = require(json, schema, JsonToken.VALUE_STRING).getText();
        try {
            return isPlainBase64(text)
                    ? Base64.getDecoder().decode(text)
                    : Base64Variants.getDefaultVariant().decode(text.trim());
        } catch (IllegalArgumentException e) { // Its message quotes the record.
            throw refuse(json, "is not Base64, but its type is " + name(schema) + ": correct the record or its schema");
        }
    }

    /** Java's decoder is faster than Jackson's. It takes no white space, and no padding but at the end. */
    private static boolean isPlainBase64(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) <= ' ' || (text.charAt(i) == '=' && i < text.length() - 2)) {
                return false;
            }
        }
        return text.length() % 4 == 0;
    }

    private List<@Nullable Object> array(JsonParser json, @Nullable Plan items) throws IOException {
        List<@Nullable Object> list = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            list.add(read(json, items));
        }
        return list;
    }

    private Map<@Nullable Object, @Nullable Object> object(JsonParser json, @Nullable Plan values) throws IOException {
        Map<@Nullable Object, @Nullable Object> map = new HashMap<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            put(json, map, name, read(json, values));
        }
        return map;
    }

    private Map<@Nullable Object, @Nullable Object> pairs(JsonParser json, Plan plan) throws IOException {
        Map<@Nullable Object, @Nullable Object> map = new HashMap<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            requirePair(json, json.isExpectedStartArrayToken() && json.nextToken() != JsonToken.END_ARRAY);
            Object key = read(json, plan.keys);
            requirePair(json, json.nextToken() != JsonToken.END_ARRAY);
            put(json, map, key, read(json, plan.values));
            requirePair(json, json.nextToken() == JsonToken.END_ARRAY);
        }
        return map;
    }

    private void requirePair(JsonParser json, boolean condition) {
        if (!condition) {
            throw refuse(json, "is a map whose keys are no strings: write each entry as [key, value]");
        }
    }

    private void put(
            JsonParser json,
            Map<@Nullable Object, @Nullable Object> map,
            @Nullable Object key,
            @Nullable Object value) {
        int size = map.size();
        Object earlier = map.put(key, value);
        if (map.size() == size) {
            requireSame(json, earlier, value);
        }
    }

    private void requireSame(JsonParser json, @Nullable Object earlier, @Nullable Object value) {
        if (!Objects.deepEquals(earlier, value)) {
            throw refuse(json, "has two values under one name: remove one");
        }
    }

    private Struct struct(JsonParser json, Plan plan) throws IOException {
        Member[] members = plan.members;
        var struct = new Struct(plan.schema.schema());
        boolean[] isRead = new boolean[members.length];
        Member member = nextMember(json, plan, 0);
        while (member != null) {
            int index = member.field.index();
            json.nextToken();
            Object value = read(json, member.plan);
            if (isRead[index]) {
                requireSame(json, struct.getWithoutDefault(member.field.name()), value);
            }
            struct.put(member.unnamed, value);
            isRead[index] = true;
            member = nextMember(json, plan, index + 1);
        }
        for (int i = 0; i < members.length; i++) {
            if (!isRead[i]) {
                struct.put(members[i].unnamed, absent(json, members[i].field));
            }
        }
        return struct;
    }

    /** Moves to the next name that the schema has, or returns null at the struct's end. Most come in the schema's order. */
    private @Nullable Member nextMember(JsonParser json, Plan plan, int expected) throws IOException {
        SerializableString name = expected < plan.members.length ? plan.members[expected].name : null;
        if (name == null) {
            json.nextToken();
        } else if (json.nextFieldName(name)) {
            return plan.members[expected];
        }
        for (; json.hasToken(JsonToken.FIELD_NAME); json.nextToken()) {
            Field field = plan.schema.field(json.currentName());
            if (field != null) {
                return plan.members[field.index()];
            }
            if (json.nextToken() != JsonToken.VALUE_NULL) {
                throw refuse(json, "is not in the schema: add it there, or remove it from the record");
            }
        }
        return null;
    }

    private @Nullable Object absent(JsonParser json, Field field) {
        if (!allowsNull(field.schema())) {
            throw refuse(json, "lacks the required field " + field.name() + ": make it optional in the schema");
        }
        return defaults.forAbsent(field.schema());
    }

    private JsonParser require(JsonParser json, Schema schema, JsonToken token) {
        return require(json, schema, json.hasToken(token));
    }

    private JsonParser require(JsonParser json, Schema schema, boolean fits) {
        if (!fits) {
            throw mismatch(json, schema);
        }
        return json;
    }

    private DataException mismatch(JsonParser json, Schema schema) {
        String found =
                switch (json.currentToken()) {
                    case START_OBJECT -> "an object";
                    case START_ARRAY -> "an array";
                    case VALUE_STRING -> "a string";
                    case VALUE_TRUE, VALUE_FALSE -> "a boolean";
                    default -> "a number";
                };
        return refuse(json, "is " + found + ", but its type is " + name(schema) + ": correct the record or its schema");
    }

    private static String name(Schema schema) {
        return schema.type().getName() + (schema.name() == null ? "" : " (" + schema.name() + ")");
    }

    private DataException refuse(JsonParser json, String problem) {
        return place.refuse(json.getParsingContext(), problem);
    }
}
