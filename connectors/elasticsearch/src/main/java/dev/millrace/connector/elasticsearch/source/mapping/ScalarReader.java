package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** Reads values of one of Elasticsearch's plain types. Takes numbers that are written as text, as Elasticsearch does. */
record ScalarReader(String path, String type, Schema schema, Conversion conversion) implements FieldReader {

    /** Returns null for a value that counts as missing. */
    interface Conversion {
        @Nullable
        Object convert(JsonNode value) throws IOException;
    }

    @Override
    public @Nullable Object read(JsonNode value, Findings findings) {
        try {
            return conversion.convert(value);
        } catch (IOException | DateTimeException | ArithmeticException | IllegalArgumentException e) {
            findings.malformed(path, type); // Without the value: messages go to logs, which should contain no data.
            return null;
        }
    }

    static ScalarReader text(String path) {
        return new ScalarReader(path, "text", Schema.OPTIONAL_STRING_SCHEMA, ScalarReader::plainText);
    }

    /** A type without a counterpart in Connect. */
    static ScalarReader json(String path) {
        return new ScalarReader(
                path,
                "JSON",
                Schema.OPTIONAL_STRING_SCHEMA,
                value -> value.isContainerNode() ? value.toString() : value.asText());
    }

    static ScalarReader bool(String path) {
        return new ScalarReader(path, "boolean", Schema.OPTIONAL_BOOLEAN_SCHEMA, value -> {
            if (value.isBoolean()) {
                return value.booleanValue();
            }
            return switch (plainText(value)) {
                case "true" -> true;
                case "false", "" -> false;
                default -> throw new IllegalArgumentException();
            };
        });
    }

    static ScalarReader binary(String path) {
        return new ScalarReader(path, "Base64", Schema.OPTIONAL_BYTES_SCHEMA, JsonNode::binaryValue);
    }

    static ScalarReader date(String path, DateFormat format) {
        return new ScalarReader(path, "date of the mapping's format", OPTIONAL_TIMESTAMP, value -> {
            String text = plainText(value);
            return text.isEmpty() ? null : Date.from(format.parse(text));
        });
    }

    /** Returns null for a type that is no number. */
    static @Nullable ScalarReader number(String path, String type) {
        return switch (type) {
            case "long" -> whole(path, type, Schema.OPTIONAL_INT64_SCHEMA, BigDecimal::longValueExact);
            case "integer" -> whole(path, type, Schema.OPTIONAL_INT32_SCHEMA, BigDecimal::intValueExact);
            case "short" -> whole(path, type, Schema.OPTIONAL_INT16_SCHEMA, BigDecimal::shortValueExact);
            case "byte" -> whole(path, type, Schema.OPTIONAL_INT8_SCHEMA, BigDecimal::byteValueExact);
            case "unsigned_long" -> whole(path, type, OPTIONAL_WHOLE_DECIMAL, number -> number);
            case "double", "scaled_float" ->
                new ScalarReader(path, type, Schema.OPTIONAL_FLOAT64_SCHEMA, value -> {
                    if (value.isNumber()) {
                        return value.doubleValue();
                    }
                    BigDecimal number = number(value);
                    return number == null ? null : number.doubleValue();
                });
            case "float", "half_float" ->
                new ScalarReader(path, type, Schema.OPTIONAL_FLOAT32_SCHEMA, value -> {
                    BigDecimal number = number(value);
                    return number == null ? null : number.floatValue();
                });
            default -> null;
        };
    }

    private static final Schema OPTIONAL_TIMESTAMP =
            Timestamp.builder().optional().build();
    private static final Schema OPTIONAL_WHOLE_DECIMAL =
            Decimal.builder(0).optional().build();

    private interface Narrowing {
        Object narrow(BigDecimal number);
    }

    /** Elasticsearch cuts off the decimals of a number in a field for whole ones. */
    private static ScalarReader whole(String path, String type, Schema schema, Narrowing narrowing) {
        return new ScalarReader(path, type, schema, value -> {
            BigDecimal number = number(value);
            return number == null ? null : narrowing.narrow(new BigDecimal(number.toBigInteger()));
        });
    }

    private static @Nullable BigDecimal number(JsonNode value) {
        if (value.isNumber()) {
            return value.decimalValue();
        }
        String text = plainText(value).strip();
        return text.isEmpty() ? null : new BigDecimal(text);
    }

    private static String plainText(JsonNode value) {
        if (value.isContainerNode()) {
            throw new IllegalArgumentException();
        }
        return value.asText();
    }
}
