package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.value.Numbers;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Reads numbers, also those written as text. A mapping limits only what is indexed: the source of a document may have 19.99 in a
 * field of the type long. Such a field is widened to the next type that holds the number.
 */
record NumberReader(String path, String type, Schema schema) implements FieldReader {

    private static final Schema WHOLE_DECIMAL = Decimal.builder(0).optional().build();
    private static final Schema ANY_DECIMAL = TypeNames.optional("decimal");

    /** Returns null for a type that is no number. */
    static @Nullable Schema schema(String type) {
        return switch (type) {
            case "long" -> Schema.OPTIONAL_INT64_SCHEMA;
            case "integer" -> Schema.OPTIONAL_INT32_SCHEMA;
            case "short" -> Schema.OPTIONAL_INT16_SCHEMA;
            case "byte" -> Schema.OPTIONAL_INT8_SCHEMA;
            case "unsigned_long" -> WHOLE_DECIMAL;
            case "double", "float", "half_float", "scaled_float" -> Schema.OPTIONAL_FLOAT64_SCHEMA;
            default -> null;
        };
    }

    @Override
    public @Nullable Object read(JsonNode value, Findings findings) {
        Object number = value.isNumber() ? value.numberValue() : value.asText();
        if (value.isTextual() && value.asText().isBlank()) {
            return null;
        }
        Object converted = convert(number);
        if (converted == null) {
            widen(number, findings);
        }
        return converted;
    }

    /** Returns null for a value that the schema does not hold. */
    private @Nullable Object convert(Object number) {
        try {
            return schema.type() == Schema.Type.FLOAT64
                    ? Numbers.exactFloat64(number)
                    : ConnectValues.toConnect(schema, number);
        } catch (ValueException e) {
            return null;
        }
    }

    private void widen(Object number, Findings findings) {
        try {
            Numbers.toDecimal(number);
        } catch (ValueException e) {
            findings.malformed(path, type);
            return;
        }
        boolean isNarrow = !schema.equals(Schema.OPTIONAL_FLOAT64_SCHEMA) && !schema.equals(WHOLE_DECIMAL);
        findings.widen(path, type, isNarrow ? Schema.OPTIONAL_FLOAT64_SCHEMA : ANY_DECIMAL);
    }
}
