package dev.millrace.schemas.formats.json;

import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.FirstWarnings;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Conversions;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.Numbers;
import dev.millrace.schemas.formats.type.Embedded;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/** Converts what {@link JsonReader} reads to Connect's data. Any thread. */
final class JsonDecoder {

    private static final int UNFIT = Integer.MAX_VALUE;

    private final FirstWarnings warnings = new FirstWarnings();

    @Nullable
    Object toConnect(Schema schema, @Nullable Object value) throws ValueException {
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (value == null) {
            return ConnectValues.toConnect(schema, null);
        } else if (Embedded.is(schema)) {
            return Embedded.text(value);
        } else if (logical == LogicalType.CONNECT_DECIMAL && value instanceof String) {
            return Numbers.ofDigits(Conversions.toBytes(value), ConnectTypes.scale(schema));
        } else if (logical != null && schema.name().startsWith("org.apache.kafka.")) {
            return ConnectValues.toConnect(schema, value);
        }
        return switch (schema.type()) {
            case STRUCT -> Keywords.isOneOf(schema) ? oneOf(schema, value) : struct(schema, Conversions.toMap(value));
            case ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                for (Object item : Conversions.toList(value)) {
                    items.add(toConnect(schema.valueSchema(), item));
                }
                yield items;
            }
            case MAP -> map(schema, value);
            // Debezium's types are written as their carriers.
            default -> ConnectValues.toConnect(logical == null ? schema : SchemaBuilder.type(schema.type()), value);
        };
    }

    private Struct struct(Schema schema, Map<?, ?> fields) throws ValueException {
        var struct = new Struct(schema);
        int known = 0;
        for (Field field : schema.fields()) {
            boolean isPresent = fields.containsKey(field.name());
            known += isPresent ? 1 : 0;
            Object byDefault = isPresent ? null : field.schema().defaultValue();
            try {
                Object value = isPresent ? fields.get(field.name()) : nestedDefault(field.schema());
                struct.put(field, byDefault != null ? byDefault : toConnect(field.schema(), value));
            } catch (ValueException e) {
                throw e.in(field.name());
            }
        }
        if (known < fields.size()) {
            undeclared(schema, fields)
                    .forEach(name -> warnings.raiseOnce(
                            name,
                            () -> Code.LEFT_OUT.of(
                                    "The property {} of a record is left out, since it is not among the properties of its object in the JSON Schema; add it there.",
                                    Printable.line(name))));
        }
        return struct;
    }

    private static @Nullable Object nestedDefault(Schema schema) throws ValueException {
        String json = ConnectTypes.parameters(schema).get(Keywords.DEFAULT);
        return json == null ? null : JsonReader.read(json);
    }

    /** Gives the absent properties in a document the defaults that {@link #toConnect} would. Its other properties stay. */
    static void addDefaults(Schema schema, @Nullable Object document) throws ValueException {
        if (schema.type() == Schema.Type.STRUCT && document instanceof Map<?, ?> map) {
            @SuppressWarnings("unchecked") // The reader makes such maps.
            var fields = (Map<String, @Nullable Object>) map;
            for (Field field : schema.fields()) {
                Schema type = field.schema();
                if (!fields.containsKey(field.name())) {
                    Object plain = type.defaultValue();
                    fields.put(
                            field.name(),
                            plain == null
                                    ? nestedDefault(type)
                                    : Embedded.is(type) ? JsonReader.read((String) plain) : plain);
                    fields.remove(field.name(), null);
                }
                addDefaults(type, fields.get(field.name()));
            }
        } else if (schema.type() == Schema.Type.ARRAY && document instanceof Collection<?> items) {
            for (Object item : items) {
                addDefaults(schema.valueSchema(), item);
            }
        } else if (schema.type() == Schema.Type.MAP && document instanceof Map<?, ?> entries) {
            addDefaults(SchemaBuilder.array(schema.valueSchema()), entries.values());
        }
    }

    private static Stream<String> undeclared(Schema struct, Map<?, ?> fields) {
        return fields.keySet().stream().map(String::valueOf).filter(name -> struct.field(name) == null);
    }

    private Map<@Nullable Object, @Nullable Object> map(Schema schema, Object value) throws ValueException {
        Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
        if (value instanceof List<?> pairs) {
            for (Object pair : pairs) {
                Map<?, ?> entry = Conversions.toMap(pair);
                entries.put(
                        toConnect(schema.keySchema(), entry.get("key")),
                        toConnect(schema.valueSchema(), entry.get("value")));
            }
            if (entries.size() < pairs.size()) {
                warnings.raiseOnce(
                        schema,
                        () -> Code.LEFT_OUT.of(
                                "A list is read as a map, and keeps only the last item of a repeated key; remove connect.type from its schema."));
            }
            return entries;
        }
        for (Map.Entry<?, ?> entry : Conversions.toMap(value).entrySet()) {
            entries.put(
                    toConnect(schema.keySchema(), entry.getKey()), toConnect(schema.valueSchema(), entry.getValue()));
        }
        return entries;
    }

    private Struct oneOf(Schema union, Object value) throws ValueException {
        Field nearest = Collections.min(
                union.fields(),
                Comparator.<Field>comparingInt(branch -> distance(branch.schema(), value))
                        .thenComparing(branch -> Embedded.is(branch.schema())));
        if (distance(nearest.schema(), value) == UNFIT) {
            throw new ValueException("is none of the alternatives in its schema");
        }
        return new Struct(union).put(nearest, toConnect(nearest.schema(), value));
    }

    /** Returns the number of properties that a type would lose of a value, and {@link #UNFIT} if the value has another type. */
    private static int distance(Schema schema, @Nullable Object value) {
        if (value == null) {
            return schema.isOptional() || schema.defaultValue() != null ? 0 : UNFIT;
        } else if (Embedded.is(schema)) {
            return 0;
        } else if (Keywords.isOneOf(schema)) {
            return schema.fields().stream()
                    .mapToInt(branch -> distance(branch.schema(), value))
                    .min()
                    .orElse(UNFIT);
        } else if (schema.type() == Schema.Type.STRUCT && value instanceof Map<?, ?> fields) {
            return sum(LongStream.concat(
                    LongStream.of(undeclared(schema, fields).count()),
                    schema.fields().stream().mapToLong(field -> distance(field.schema(), fields.get(field.name())))));
        } else if (schema.type() == Schema.Type.ARRAY && value instanceof List<?> items) {
            return sum(items.stream().mapToLong(item -> distance(schema.valueSchema(), item)));
        } else if (schema.type() == Schema.Type.MAP && value instanceof Map<?, ?> entries) {
            return sum(entries.values().stream().mapToLong(item -> distance(schema.valueSchema(), item)));
        }
        Map<String, String> parameters = ConnectTypes.parameters(schema);
        boolean fits = switch (schema.type()) {
            case BOOLEAN -> value instanceof Boolean;
            case INT8, INT16, INT32, INT64 ->
                value instanceof Long
                        || (value instanceof BigDecimal number
                                && number.stripTrailingZeros().scale() <= 0);
            case FLOAT32, FLOAT64 -> value instanceof Number;
            case STRING -> value instanceof String;
            case BYTES -> value instanceof String || (value instanceof Number && schema.name() != null);
            case MAP -> !Keywords.isObject(schema) && value instanceof List;
            case ARRAY, STRUCT -> false;
        };
        return fits && (!parameters.containsKey(Keywords.ENUM) || parameters.containsKey(Keywords.ENUM + "." + value))
                ? 0
                : UNFIT;
    }

    private static int sum(LongStream distances) {
        return (int) Math.min(distances.sum(), UNFIT);
    }
}
