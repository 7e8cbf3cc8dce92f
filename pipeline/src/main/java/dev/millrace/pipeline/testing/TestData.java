package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/** Reads the schemas and values of test records. All schemas are optional. */
final class TestData {

    private static final Pattern SCALAR = Pattern.compile(
            "string|boolean|int(8|16|32|64)|float(32|64)|bytes|decimal\\(\\d{1,3}\\)|timestamp|date|time");

    private TestData() {}

    static Schema schema(TestNode node) {
        if (node.isList() && node.list().size() == 1) {
            return SchemaBuilder.array(schema(node.list().get(0))).optional().build();
        }
        if (!node.isMap()) {
            return scalarSchema(node);
        }
        if (node.map().keySet().equals(Set.of("*"))) {
            return SchemaBuilder.map(Schema.STRING_SCHEMA, schema(node.required("*")))
                    .optional()
                    .build();
        }
        SchemaBuilder struct = SchemaBuilder.struct().optional();
        node.map().forEach((name, type) -> struct.field(name, schema(type)));
        return struct.build();
    }

    private static Schema scalarSchema(TestNode node) {
        if (!SCALAR.matcher(node.text()).matches()) {
            throw node.error(
                    "unknown type '" + node.text()
                            + "'; there are string, boolean, int8 to int64, float32, float64, bytes, decimal(SCALE), timestamp, date, time");
        }
        return TypeNames.optional(node.text());
    }

    static @Nullable Object value(@Nullable Schema schema, @Nullable TestNode node) {
        if (node == null || node.isNull()) {
            return null;
        }
        if (schema == null ? node.isList() : schema.type() == Schema.Type.ARRAY) {
            return node.list().stream()
                    .map(item -> value(schema == null ? null : schema.valueSchema(), item))
                    .collect(Collectors.toCollection(ArrayList::new));
        }
        if (schema == null ? node.isMap() : schema.type() == Schema.Type.MAP) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            node.map().forEach((key, item) -> map.put(key, value(schema == null ? null : schema.valueSchema(), item)));
            return map;
        }
        if (schema != null && schema.type() == Schema.Type.STRUCT) {
            Struct struct = new Struct(schema);
            node.map(schema.fields().stream().map(Field::name).toList())
                    .forEach((name, item) ->
                            struct.put(name, value(schema.field(name).schema(), item)));
            return struct;
        }
        try {
            return schema == null ? schemaless(node.json()) : scalar(schema, node.text());
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw node.error("'" + node.text() + "' does not fit its type: " + e.getMessage());
        }
    }

    /** Reads a record's timestamp: milliseconds since 1970, or ISO 8601. */
    static long timestampMs(TestNode node) {
        try {
            return node.text().matches("\\d{1,18}")
                    ? Long.parseLong(node.text())
                    : Instant.parse(node.text()).toEpochMilli();
        } catch (DateTimeException e) {
            throw node.error("'" + node.text()
                    + "' is no timestamp: write milliseconds, or a time such as 2025-03-01T12:00:00Z");
        }
    }

    /** Returns the types that the JSON converter gives a record without a schema. */
    private static Object schemaless(JsonNode json) {
        if (!json.isNumber()) {
            return json.isBoolean() ? json.booleanValue() : json.asText();
        }
        BigDecimal number = json.decimalValue();
        if (number.scale() != 0) {
            Double real = Numbers.exactFloat64(number);
            return real != null ? real : number;
        }
        return number.unscaledValue().bitLength() < Long.SIZE ? (Object) number.longValueExact() : number;
    }

    private static Object scalar(Schema schema, String text) {
        return switch (Objects.requireNonNullElse(schema.name(), schema.type().getName())) {
            case Decimal.LOGICAL_NAME ->
                new BigDecimal(text).setScale(ConnectTypes.scale(schema), RoundingMode.UNNECESSARY);
            case Timestamp.LOGICAL_NAME ->
                Timestamp.toLogical(schema, Instant.parse(text).toEpochMilli());
            case Date.LOGICAL_NAME ->
                Date.toLogical(schema, Math.toIntExact(LocalDate.parse(text).toEpochDay()));
            case Time.LOGICAL_NAME ->
                Time.toLogical(schema, LocalTime.parse(text).get(ChronoField.MILLI_OF_DAY));
            case "int8" -> Byte.valueOf(text);
            case "int16" -> Short.valueOf(text);
            case "int32" -> Integer.valueOf(text);
            case "int64" -> Long.valueOf(text);
            case "float32" -> Float.valueOf(text);
            case "float64" -> Double.valueOf(text);
            case "bytes" -> Base64.getDecoder().decode(text);
            case "boolean" ->
                switch (text) {
                    case "true" -> true;
                    case "false" -> false;
                    default -> throw new IllegalArgumentException("expected true or false");
                };
            default -> text;
        };
    }
}
