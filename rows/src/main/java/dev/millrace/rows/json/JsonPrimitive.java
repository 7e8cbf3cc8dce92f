package dev.millrace.rows.json;

import static dev.millrace.rows.value.Casts.as;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.Dates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Date;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the primitive types as Kafka's JSON converter does, and refuses a token of another type. They are one class,
 * so that the calls for a row's fields have one target.
 */
@SuppressWarnings("JavaUtilDate") // Connect's class for dates and times.
public enum JsonPrimitive implements JsonDecoder, JsonEncoder {
    BOOLEAN,
    INT8,
    INT16,
    INT32,
    INT64,
    FLOAT32,
    FLOAT64,
    STRING,
    BYTES,
    /** This and the next two have values of {@code java.util.Date}. */
    DATE,
    TIME,
    TIMESTAMP;

    /** Returns the name that a carrier has in the schema of an envelope. */
    public static String typeName(ValueType carrier) {
        return switch (carrier) {
            case FLOAT32 -> "float";
            case FLOAT64 -> "double";
            default -> carrier.name().toLowerCase(Locale.ROOT);
        };
    }

    /** Returns the primitive of a type that can be a carrier. */
    public static JsonPrimitive of(ValueType carrier) {
        return valueOf(carrier.name());
    }

    @Override
    public Object read(JsonParser json) throws IOException, ValueException {
        JsonToken token = json.currentToken();
        return switch (this) {
            case BOOLEAN -> Boolean.valueOf(require(json, token.isBoolean()).getBooleanValue());
            case FLOAT32, FLOAT64 -> token.isNumeric() ? ofNumber(json.getText()) : notFinite(json);
            case STRING, BYTES -> ofText(text(json));
            default -> ofWhole(JsonNumbers.int64(require(json, token.isNumeric())));
        };
    }

    /** Converts the value of a {@link FlatObject}. Accepts fewer values than {@link #read}. */
    public Object ofFlat(Object value) throws ValueException {
        return switch (this) {
            case BOOLEAN -> as(Boolean.class, value);
            case FLOAT32, FLOAT64 -> ofNumber(as(Number.class, value).toString());
            case STRING, BYTES -> ofText(as(String.class, value));
            default -> ofWhole(as(Long.class, value));
        };
    }

    private Object ofNumber(String text) throws ValueException {
        return this == FLOAT32 ? (Object) JsonNumbers.float32(text) : (Object) JsonNumbers.float64(text);
    }

    private Object ofText(String text) throws ValueException {
        return this == BYTES ? bytes(text) : text;
    }

    private Object ofWhole(long value) throws ValueException {
        return switch (this) {
            case INT8 -> Byte.valueOf((byte) within(value, Byte.MIN_VALUE, Byte.MAX_VALUE));
            case INT16 -> Short.valueOf((short) within(value, Short.MIN_VALUE, Short.MAX_VALUE));
            case INT32 -> Integer.valueOf((int) within(value, Integer.MIN_VALUE, Integer.MAX_VALUE));
            case DATE -> Dates.ofEpochDay((int) within(value, Integer.MIN_VALUE, Integer.MAX_VALUE));
            case TIME -> new Date(within(value, 0, Dates.DAY_MS));
            case TIMESTAMP -> new Date(value);
            default -> Long.valueOf(value);
        };
    }

    @Override
    public void write(@Nullable Object value, JsonGenerator json) throws IOException, ValueException {
        switch (this) {
            case BOOLEAN -> json.writeBoolean(as(Boolean.class, value));
            case INT8 -> json.writeNumber(as(Byte.class, value).intValue());
            case INT16 -> json.writeNumber(as(Short.class, value));
            case INT32 -> json.writeNumber(as(Integer.class, value));
            case INT64 -> json.writeNumber(as(Long.class, value));
            case FLOAT32 -> json.writeNumber(as(Float.class, value));
            case FLOAT64 -> json.writeNumber(as(Double.class, value));
            case STRING ->
                json.writeString(
                        value instanceof String text
                                ? text
                                : as(CharSequence.class, value).toString());
            case BYTES ->
                writeBase64(value instanceof ByteBuffer buffer ? content(buffer) : as(byte[].class, value), json);
            case DATE -> json.writeNumber(Dates.toEpochDay(as(Date.class, value)));
            case TIME -> json.writeNumber(Dates.toTimeMs(as(Date.class, value)));
            case TIMESTAMP -> json.writeNumber(as(Date.class, value).getTime());
        }
    }

    /** Returns the failure for a current token that does not fit the schema's type. */
    public static ValueException mismatch(JsonParser json, String type) {
        String found = switch (json.currentToken()) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "an array";
            case VALUE_STRING -> "a string";
            case VALUE_TRUE, VALUE_FALSE -> "a boolean";
            default -> "a number";
        };
        return unfit("is " + found + ", but its type is " + type);
    }

    private static ValueException unfit(String reason) {
        return new ValueException(reason).withRemedy("correct the record or its schema");
    }

    private String typeName() {
        return name().toLowerCase(Locale.ROOT);
    }

    private JsonParser require(JsonParser json, boolean fits) throws ValueException {
        if (!fits) {
            throw mismatch(json, typeName());
        }
        return json;
    }

    private String text(JsonParser json) throws IOException, ValueException {
        return require(json, json.hasToken(JsonToken.VALUE_STRING)).getText();
    }

    private long within(long value, long min, long max) throws ValueException {
        if (value < min || value > max) {
            throw unfit("is outside the range of " + typeName());
        }
        return value;
    }

    /** JSON has no notation for these numbers, so they are written as strings. */
    private Object notFinite(JsonParser json) throws IOException, ValueException {
        String text = text(json);
        return switch (text) {
            case "NaN", "Infinity", "-Infinity" ->
                this == FLOAT32 ? (Object) Float.valueOf(text) : Double.valueOf(text);
            default -> throw mismatch(json, typeName());
        };
    }

    private static byte[] bytes(String text) throws ValueException {
        try {
            return isPlainBase64(text)
                    ? Base64.getDecoder().decode(text)
                    : Base64Variants.getDefaultVariant().decode(text.trim());
        } catch (IllegalArgumentException e) { // Its message quotes the record.
            throw unfit("is not Base64, but its type is bytes");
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

    /** Java's encoder is faster than Jackson's. */
    private static void writeBase64(byte[] value, JsonGenerator json) throws IOException {
        byte[] text = Base64.getEncoder().encode(value);
        json.writeRawUTF8String(text, 0, text.length);
    }

    /** Connectors hand over buffers that they have filled or read to the end, since Kafka's converter ignores the position. */
    private static byte[] content(ByteBuffer buffer) throws ValueException {
        return Conversions.toBytes(
                buffer.position() == buffer.capacity() ? buffer.duplicate().rewind() : buffer);
    }
}
