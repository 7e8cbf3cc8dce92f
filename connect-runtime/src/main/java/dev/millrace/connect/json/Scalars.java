package dev.millrace.connect.json;

import static dev.millrace.rows.value.Casts.as;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.json.FlatObject;
import dev.millrace.rows.json.JsonDecoder;
import dev.millrace.rows.json.JsonEncoder;
import dev.millrace.rows.json.JsonNumbers;
import dev.millrace.rows.json.JsonPrimitive;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.json.DecimalFormat;
import org.jspecify.annotations.Nullable;

/** Maps Connect's schemas without parts to the codec. As in Kafka's converter, the name of a logical type wins over the type. */
final class Scalars {

    private Scalars() {}

    /** Returns null for a decimal, and for a schema with parts. */
    static @Nullable JsonPrimitive primitive(Schema schema) {
        return switch (Objects.requireNonNullElse(schema.name(), "")) {
            case Decimal.LOGICAL_NAME -> null;
            case Date.LOGICAL_NAME -> JsonPrimitive.DATE;
            case Time.LOGICAL_NAME -> JsonPrimitive.TIME;
            case Timestamp.LOGICAL_NAME -> JsonPrimitive.TIMESTAMP;
            default -> schema.type().isPrimitive() ? JsonPrimitive.of(ConnectTypes.carrier(schema)) : null;
        };
    }

    static boolean isDecimal(Schema schema) {
        return Decimal.LOGICAL_NAME.equals(schema.name());
    }

    /** Reads a number, or its digits in Base64. */
    static JsonDecoder decimalDecoder(Schema schema) {
        Integer scale = scaleOf(schema);
        return json -> {
            if (json.currentToken().isNumeric()) {
                return JsonNumbers.decimal(json.getText());
            }
            return decimal((byte[]) JsonPrimitive.BYTES.read(json), scale);
        };
    }

    static FlatObject.Reader flatDecimal(Schema schema) {
        Integer scale = scaleOf(schema);
        return value -> value instanceof Number
                ? Numbers.toDecimal(value)
                : decimal((byte[]) JsonPrimitive.BYTES.ofFlat(value), scale);
    }

    private static BigDecimal decimal(byte[] unscaled, @Nullable Integer scale) throws ValueException {
        if (unscaled.length == 0) {
            throw new ValueException("is an empty string: write a number, or null");
        }
        return new BigDecimal(new BigInteger(unscaled), require(scale));
    }

    static JsonEncoder decimalEncoder(Schema schema, DecimalFormat format) {
        Integer scale = scaleOf(schema);
        return (value, json) -> {
            BigDecimal decimal = as(BigDecimal.class, value);
            if (format == DecimalFormat.NUMERIC) {
                json.writeNumber(decimal);
            } else if (decimal.scale() == require(scale)) {
                JsonPrimitive.BYTES.write(decimal.unscaledValue().toByteArray(), json);
            } else {
                throw new ValueException("has the scale " + decimal.scale() + ", but its schema has " + scale
                        + ": correct the value or its schema");
            }
        };
    }

    private static @Nullable Integer scaleOf(Schema decimal) {
        try {
            return Integer.valueOf(ConnectTypes.parameters(decimal).get(Decimal.SCALE_FIELD));
        } catch (NumberFormatException e) {
            return null; // Only Base64 needs the scale, and refuses the value then.
        }
    }

    private static int require(@Nullable Integer scale) throws ValueException {
        if (scale == null) {
            throw new ValueException("is a Decimal without a whole number as its parameter scale: correct the schema");
        }
        return scale;
    }
}
