package dev.millrace.connect.json;

import com.fasterxml.jackson.core.Base64Variants;
import dev.millrace.connect.json.JsonInput.Token;
import dev.millrace.connect.json.Plan.Kind;
import dev.millrace.connect.json.Plan.Member;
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

    private final NullDefaults defaults;

    ValueReader(NullDefaults defaults) {
        this.defaults = defaults;
    }

    @SuppressWarnings("JavaUtilDate") // Connect's class for dates and times.
    @Nullable
    Object read(JsonInput json, @Nullable Plan plan, Place place) {
        Token token = json.peek();
        try {
            if (plan == null) {
                return withoutSchema(json, token, place);
            }
            if (token != plan.token) {
                return inOtherNotation(json, token, plan, place);
            }
            return switch (plan.kind) {
                case BOOLEAN -> json.bool();
                case INT8 -> (byte) whole(json, plan, Byte.MIN_VALUE, Byte.MAX_VALUE);
                case INT16 -> (short) whole(json, plan, Short.MIN_VALUE, Short.MAX_VALUE);
                case INT32 -> (int) whole(json, plan, Integer.MIN_VALUE, Integer.MAX_VALUE);
                case INT64 -> whole(json, plan, Long.MIN_VALUE, Long.MAX_VALUE);
                case FLOAT32 -> Numbers.float32(json.number());
                case FLOAT64 -> Numbers.float64(json.number());
                case STRING -> json.string();
                case BYTES -> bytes(json, plan, place);
                case ARRAY -> array(json, plan.values, place);
                case MAP -> token == Token.OBJECT ? object(json, plan.values, place) : pairs(json, plan, place);
                case STRUCT -> struct(json, plan, place);
                case DECIMAL -> decimal(json, plan, place);
                case DATE -> new Date(whole(json, plan, Integer.MIN_VALUE, Integer.MAX_VALUE) * Plan.DAY_MS);
                case TIME -> new Date(whole(json, plan, 0, Plan.DAY_MS));
                case TIMESTAMP -> new Date(whole(json, plan, Long.MIN_VALUE, Long.MAX_VALUE));
            };
        } catch (ArithmeticException e) {
            throw place.refuse(String.valueOf(e.getMessage()));
        }
    }

    private @Nullable Object withoutSchema(JsonInput json, Token token, Place place) {
        return switch (token) {
            case OBJECT -> object(json, null, place);
            case ARRAY -> array(json, null, place);
            case STRING -> json.string();
            case NUMBER -> {
                long value = json.plainLong();
                yield value != JsonInput.NOT_PLAIN ? (Object) value : Numbers.withoutSchema(json.number());
            }
            case BOOLEAN -> json.bool();
            case NULL -> {
                json.skipValue(place);
                yield null;
            }
        };
    }

    private @Nullable Object inOtherNotation(JsonInput json, Token token, Plan plan, Place place) {
        if (token == Token.NUMBER && plan.kind == Kind.DECIMAL) {
            return Numbers.decimal(json.number());
        }
        if (token == Token.STRING && (plan.kind == Kind.FLOAT32 || plan.kind == Kind.FLOAT64)) {
            return notFinite(json.string(), plan, place);
        }
        json.skipValue(place);
        if (token != Token.NULL) {
            throw mismatch(token, plan, place);
        }
        if (!allowsNull(plan.schema)) {
            throw place.refuse("is null, but is required: make it optional in the schema");
        }
        return defaults.forNull(plan.schema, place);
    }

    private boolean allowsNull(Schema schema) {
        return schema.isOptional() || defaults.forAbsent(schema) != null;
    }

    private static long whole(JsonInput json, Plan plan, long min, long max) {
        long value = json.plainLong();
        if (value == JsonInput.NOT_PLAIN) {
            value = Numbers.int64(json.number());
        }
        if (value < min || value > max) {
            throw new ArithmeticException(
                    "is outside the range of " + name(plan) + ": correct the record or its schema");
        }
        return value;
    }

    /** JSON has no notation for these numbers, so they are written as strings. */
    private static Object notFinite(String text, Plan plan, Place place) {
        return switch (text) {
            case "NaN", "Infinity", "-Infinity" ->
                plan.kind == Kind.FLOAT32 ? (Object) Float.valueOf(text) : Double.valueOf(text);
            default -> throw mismatch(Token.STRING, plan, place);
        };
    }

    private static BigDecimal decimal(JsonInput json, Plan plan, Place place) {
        byte[] unscaled = bytes(json, plan, place);
        if (unscaled.length == 0) {
            throw place.refuse("is an empty string: write a number, or null");
        }
        return new BigDecimal(new BigInteger(unscaled), plan.scale(place));
    }

    private static byte[] bytes(JsonInput json, Plan plan, Place place) {
        String text = json.string();
        try {
            return isPlainBase64(text)
                    ? Base64.getDecoder().decode(text)
                    : Base64Variants.getDefaultVariant().decode(text.trim());
        } catch (IllegalArgumentException e) { // Its message quotes the record.
            throw place.refuse("is not Base64, but its type is " + name(plan) + ": correct the record or its schema");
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

    private List<@Nullable Object> array(JsonInput json, @Nullable Plan items, Place place) {
        List<@Nullable Object> list = new ArrayList<>();
        Place inner = place.enter();
        for (boolean more = json.begin(']'); more; more = json.hasMore(']')) {
            list.add(read(json, items, inner));
        }
        return list;
    }

    private Map<@Nullable Object, @Nullable Object> object(JsonInput json, @Nullable Plan values, Place place) {
        Map<@Nullable Object, @Nullable Object> map = new HashMap<>();
        Place inner = place.enter();
        for (boolean more = json.begin('}'); more; more = json.hasMore('}')) {
            String name = json.name();
            inner.moveTo(name);
            put(map, name, read(json, values, inner), inner);
        }
        return map;
    }

    private Map<@Nullable Object, @Nullable Object> pairs(JsonInput json, Plan plan, Place place) {
        Map<@Nullable Object, @Nullable Object> map = new HashMap<>();
        Place inner = place.enter();
        for (boolean more = json.begin(']'); more; more = json.hasMore(']')) {
            requirePair(json.peek() == Token.ARRAY && json.begin(']'), inner);
            Place pair = inner.enter();
            Object key = read(json, plan.keys, pair);
            requirePair(json.hasMore(']'), pair);
            put(map, key, read(json, plan.values, pair), pair);
            requirePair(!json.hasMore(']'), pair);
        }
        return map;
    }

    private static void requirePair(boolean condition, Place place) {
        if (!condition) {
            throw place.refuse("is a map whose keys are no strings: write each entry as [key, value]");
        }
    }

    private static void put(
            Map<@Nullable Object, @Nullable Object> map, @Nullable Object key, @Nullable Object value, Place place) {
        int size = map.size();
        Object earlier = map.put(key, value);
        if (map.size() == size) {
            requireSame(earlier, value, place);
        }
    }

    private static void requireSame(@Nullable Object earlier, @Nullable Object value, Place place) {
        if (!Objects.deepEquals(earlier, value)) {
            throw place.refuse("has two values under one name: remove one");
        }
    }

    private Struct struct(JsonInput json, Plan plan, Place place) {
        Member[] members = plan.members;
        var struct = new Struct(plan.schema.schema());
        boolean[] isRead = new boolean[members.length];
        Place inner = place.enter();
        int next = 0; // Most fields come in the schema's order.
        for (boolean more = json.begin('}'); more; more = json.hasMore('}')) {
            Member member =
                    next < members.length && json.skip(members[next].label) ? members[next] : find(json, plan, inner);
            if (member == null) {
                continue;
            }
            int index = member.field.index();
            inner.moveTo(member.field.name());
            Object value = read(json, member.plan, inner);
            if (isRead[index]) {
                requireSame(struct.getWithoutDefault(member.field.name()), value, inner);
            }
            struct.put(member.unnamed, value);
            isRead[index] = true;
            next = index + 1;
        }
        for (int i = 0; i < members.length; i++) {
            if (!isRead[i]) {
                struct.put(members[i].unnamed, absent(members[i].field, place));
            }
        }
        return struct;
    }

    /** Reads a name and returns its field. Passes over the null of a field that the schema lacks, and returns null then. */
    private static @Nullable Member find(JsonInput json, Plan plan, Place place) {
        String name = json.name();
        Field field = plan.schema.field(name);
        if (field != null) {
            return plan.members[field.index()];
        }
        if (json.peek() != Token.NULL) {
            place.moveTo(name);
            throw place.refuse("is not in the schema: add it there, or remove it from the record");
        }
        json.skipValue(place);
        return null;
    }

    private @Nullable Object absent(Field field, Place place) {
        if (!allowsNull(field.schema())) {
            throw place.refuse("lacks the required field " + field.name() + ": make it optional in the schema");
        }
        return defaults.forAbsent(field.schema());
    }

    private static DataException mismatch(Token token, Plan plan, Place place) {
        String found =
                switch (token) {
                    case OBJECT -> "an object";
                    case ARRAY -> "an array";
                    case STRING -> "a string";
                    case BOOLEAN -> "a boolean";
                    default -> "a number";
                };
        return place.refuse("is " + found + ", but its type is " + name(plan) + ": correct the record or its schema");
    }

    private static String name(Plan plan) {
        Schema schema = plan.schema;
        return schema.type().getName() + (schema.name() == null ? "" : " (" + schema.name() + ")");
    }
}
