package dev.millrace.connector.transforms;

import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;

/** Decides the schemas of the results of expressions. New schemas are optional. */
final class ResultSchemas {

    static final Set<String> NUMBERS = Set.of("int", "double", "decimal");

    private static final Set<LogicalType> CONNECT_TIMES =
            EnumSet.of(LogicalType.CONNECT_DATE, LogicalType.CONNECT_TIME, LogicalType.CONNECT_TIMESTAMP);
    private static final Schema VARIABLE_SCALE_DECIMAL = TypeNames.optional("decimal");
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

    /** Returns whether values of a schema, or the items of its lists, are dates, times or durations. */
    static boolean isTime(Schema schema) {
        return switch (ConnectTypes.valueType(schema)) {
            case DATE, TIME, TIME_WITH_ZONE, TIMESTAMP, LOCAL_TIMESTAMP, DURATION -> true;
            case ARRAY -> isTime(schema.valueSchema());
            default -> false;
        };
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
                            && schema.fields().stream()
                                    .allMatch(field -> Optional.ofNullable(map.get(field.name()))
                                            .filter(item -> fits(item, field.schema()))
                                            .isPresent());
                default -> false;
            };
        }
        String kind = kind(schema);
        if (result instanceof DecimalValue decimal) {
            Integer scale = scale(schema);
            return kind.equals("decimal") && (scale == null || decimal.number().scale() <= scale);
        }
        return kind.equals(kind(own(result, null))) || (result instanceof Long && NUMBERS.contains(kind));
    }

    private static Schema own(Object result, @Nullable Schema before) {
        if (result instanceof NullValue) {
            if (before == null) {
                throw new DataException(
                        "null and an empty list have no type: declare one, as in value.note: string = ...");
            }
            return FieldAccess.optional(before);
        }
        if (result instanceof List<?> list) {
            return SchemaBuilder.array(ofItems(list)).optional().build();
        }
        if (result instanceof Map<?, ?> map) {
            SchemaBuilder struct = SchemaBuilder.struct().optional();
            map.forEach((name, item) ->
                    struct.field(name.toString(), of(item, FieldAccess.schema(before, name.toString()))));
            return struct.build();
        }
        if (result instanceof DecimalValue.OfStruct) {
            return VARIABLE_SCALE_DECIMAL;
        }
        if (result instanceof DecimalValue decimal) {
            return Decimal.builder(decimal.number().scale()).optional().build();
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

    /** Returns the type that values of a schema have in an expression. Debezium's times are numbers or text. */
    static String kind(Schema schema) {
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (logical != null && CONNECT_TIMES.contains(logical)) {
            return "timestamp";
        }
        if (ConnectTypes.valueType(schema) == ValueType.DECIMAL) {
            return "decimal";
        }
        return switch (schema.type()) {
            case INT8, INT16, INT32, INT64 -> "int";
            case FLOAT32, FLOAT64 -> "double";
            default -> schema.type().getName();
        };
    }

    /** Returns the scale of a decimal type; null if each value has its own. */
    static @Nullable Integer scale(Schema decimal) {
        return ConnectTypes.logicalType(decimal) == LogicalType.CONNECT_DECIMAL
                ? Integer.valueOf(decimal.parameters().get(Decimal.SCALE_FIELD))
                : null;
    }
}
