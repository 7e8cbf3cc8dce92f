package dev.millrace.connector.transforms;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Decides the schemas of the results of expressions. New schemas are optional. */
final class ResultSchemas {

    static final Set<String> NUMBERS = Set.of("int", "double", "decimal");

    private static final Pattern DECIMAL = Pattern.compile("decimal\\((\\d{1,3})\\)");
    private static final Map<Class<?>, Schema> SCALARS = Map.of(
            String.class,
            Schema.OPTIONAL_STRING_SCHEMA,
            Boolean.class,
            Schema.OPTIONAL_BOOLEAN_SCHEMA,
            Long.class,
            Schema.OPTIONAL_INT64_SCHEMA,
            Double.class,
            Schema.OPTIONAL_FLOAT64_SCHEMA,
            CelByteString.class,
            Schema.OPTIONAL_BYTES_SCHEMA,
            Instant.class,
            Timestamp.builder().optional().build());

    private ResultSchemas() {}

    /** Returns the schema of a declared type. */
    static Schema named(String name) {
        if (name.startsWith("[") && name.endsWith("]")) {
            return SchemaBuilder.array(named(name.substring(1, name.length() - 1)))
                    .optional()
                    .build();
        }
        Matcher decimal = DECIMAL.matcher(name);
        if (decimal.matches()) {
            return Decimal.builder(Integer.parseInt(decimal.group(1)))
                    .optional()
                    .build();
        }
        SchemaBuilder scalar =
                switch (name) {
                    case "timestamp" -> Timestamp.builder();
                    case "date" -> Date.builder();
                    case "time" -> Time.builder();
                    default ->
                        Arrays.stream(Schema.Type.values())
                                .filter(type ->
                                        type.isPrimitive() && type.getName().equals(name))
                                .findFirst()
                                .map(SchemaBuilder::type)
                                .orElseThrow(
                                        () -> new IllegalArgumentException(
                                                "unknown type '" + name
                                                        + "'; there are string, boolean, int8 to int64, float32, float64, bytes, decimal(SCALE), timestamp, date, time and [TYPE]"));
                };
        return scalar.optional().build();
    }

    /** Returns the schema that the field had before if the result fits it, else the result's own. */
    static Schema of(Object result, @Nullable Schema before) {
        return before != null && fits(result, before) ? before : own(result, before);
    }

    private static boolean fits(Object result, Schema schema) {
        if (result instanceof NullValue) {
            return schema.isOptional();
        }
        if (result instanceof List<?> list) {
            return schema.type() == Schema.Type.ARRAY
                    && list.stream().allMatch(item -> fits(item, schema.valueSchema()));
        }
        if (result instanceof Map<?, ?> map) {
            return switch (schema.type()) {
                case MAP ->
                    map.entrySet().stream()
                            .allMatch(entry -> fits(entry.getKey(), schema.keySchema())
                                    && fits(entry.getValue(), schema.valueSchema()));
                case STRUCT ->
                    map.size() == schema.fields().size()
                            && schema.fields().stream().allMatch(field -> Optional.ofNullable(map.get(field.name()))
                                    .filter(item -> fits(item, field.schema()))
                                    .isPresent());
                default -> false;
            };
        }
        String kind = kind(schema);
        if (result instanceof DecimalValue) {
            return kind.equals("decimal") && DecimalValue.exact(result).scale() <= scale(schema);
        }
        return kind.equals(kind(own(result, null))) || (result instanceof Long && NUMBERS.contains(kind));
    }

    private static Schema own(Object result, @Nullable Schema before) {
        if (result instanceof NullValue) {
            if (before == null) {
                throw new DataException(
                        "null and an empty list have no type: declare one, as in value.note: string = ...");
            }
            return Fields.optional(before);
        }
        if (result instanceof List<?> list) {
            return SchemaBuilder.array(ofItems(list)).optional().build();
        }
        if (result instanceof Map<?, ?> map) {
            SchemaBuilder struct = SchemaBuilder.struct().optional();
            map.forEach(
                    (name, item) -> struct.field(name.toString(), of(item, Fields.schema(before, name.toString()))));
            return struct.build();
        }
        if (result instanceof DecimalValue) {
            return Decimal.builder(DecimalValue.exact(result).scale())
                    .optional()
                    .build();
        }
        return Optional.ofNullable(SCALARS.get(result.getClass()))
                .orElseThrow(() -> new DataException("a record cannot hold a "
                        + result.getClass().getSimpleName() + ": convert it with string() or int()"));
    }

    private static Schema ofItems(List<?> list) {
        Schema widest = null;
        for (Object item : list) {
            widest = item instanceof NullValue ? widest : of(item, widest);
        }
        Schema items = of(NullValue.NULL_VALUE, widest);
        if (!list.stream().allMatch(item -> fits(item, items))) {
            throw new DataException("the items of the list have different types: convert them to one");
        }
        return items;
    }

    /** Returns the type that values of a schema have in an expression. */
    static String kind(Schema schema) {
        return switch (String.valueOf(schema.name())) {
            case Decimal.LOGICAL_NAME -> "decimal";
            case Timestamp.LOGICAL_NAME, Date.LOGICAL_NAME, Time.LOGICAL_NAME -> "timestamp";
            default ->
                switch (schema.type()) {
                    case INT8, INT16, INT32, INT64 -> "int";
                    case FLOAT32, FLOAT64 -> "double";
                    default -> schema.type().getName();
                };
        };
    }

    static int scale(Schema decimal) {
        return Integer.parseInt(decimal.parameters().get(Decimal.SCALE_FIELD));
    }
}
