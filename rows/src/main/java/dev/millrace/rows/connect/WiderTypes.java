package dev.millrace.rows.connect;

import static dev.millrace.rows.connect.ConnectTypes.members;
import static dev.millrace.rows.connect.ConnectTypes.scale;
import static dev.millrace.rows.type.ValueType.BYTES;
import static dev.millrace.rows.type.ValueType.DATE;
import static dev.millrace.rows.type.ValueType.DECIMAL;
import static dev.millrace.rows.type.ValueType.DURATION;
import static dev.millrace.rows.type.ValueType.FLOAT64;
import static dev.millrace.rows.type.ValueType.JSON;
import static dev.millrace.rows.type.ValueType.LOCAL_TIMESTAMP;
import static dev.millrace.rows.type.ValueType.STRING;
import static dev.millrace.rows.type.ValueType.TIME;
import static dev.millrace.rows.type.ValueType.TIMESTAMP;

import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.infer.Typing;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Finds the schema that holds the values of two others: their {@linkplain ValueType#widerWith wider type}, with enough digits. */
public final class WiderTypes {
    /** The knowledge about a column's values that its type does not show. */
    public enum Mark {
        /** Only nulls, which any type holds. */
        NO_VALUES,
        /** Whole numbers that a float64 may round. */
        LARGE;

        public Schema on(Schema scalar) {
            return withParameters(scalar, parameters -> parameters.put(name(), "true"));
        }

        public boolean isOn(Schema schema) {
            return schema.parameters() != null && schema.parameters().containsKey(name());
        }
    }

    private static final Map<ValueType, Integer> WHOLE_DIGITS =
            Map.of(ValueType.INT8, 3, ValueType.INT16, 5, ValueType.INT32, 10, ValueType.INT64, 19);

    /** The schemas for values without one, by the names of their types. */
    private static final Map<String, Schema> INFERRED = Stream.of(
                    "boolean", "int64", "float64", "decimal", "string", "bytes", "timestamp(6)", "json")
            .collect(Collectors.toMap(name -> name, TypeNames::optional));

    private static final Map<Schema, Long> TRAITS =
            INFERRED.keySet().stream().collect(Collectors.toMap(INFERRED::get, Traits::ofType));

    private WiderTypes() {}

    /** Returns a schema that equals the first one if that is wide enough. The fields of the first come first. */
    public static Schema of(Schema first, Schema second) {
        if (first.equals(second)) {
            return first;
        }
        boolean isOptional = first.isOptional() || second.isOptional();
        if (Mark.NO_VALUES.isOn(first) || Mark.NO_VALUES.isOn(second)) {
            return withOptional(Mark.NO_VALUES.isOn(second) ? first : second, isOptional);
        }
        return withOptional(type(first, second), isOptional);
    }

    /** Returns the type for a field's earlier values and a further one without a schema; null while all are null. Mixed values are JSON. */
    public static @Nullable Schema holding(@Nullable Schema before, @Nullable Object value) {
        if (value == null) {
            return before;
        }
        long known = before == null ? Traits.NONE : TRAITS.getOrDefault(before, Traits.ALL_KINDS);
        return INFERRED.get(Typing.DOCUMENTS.typeName(known | Traits.of(value), false));
    }

    /** Returns whether the values of two types, or of a part of them, have only their text in common. */
    public static boolean losesKind(Schema first, Schema second) {
        if (first.type() == second.type() && !first.type().isPrimitive()) {
            return first.type() == Schema.Type.STRUCT
                    ? first.fields().stream()
                            .anyMatch(field -> second.field(field.name()) != null
                                    && losesKind(
                                            field.schema(),
                                            second.field(field.name()).schema()))
                    : losesKind(first.valueSchema(), second.valueSchema());
        }
        return !Mark.NO_VALUES.isOn(first)
                && !Mark.NO_VALUES.isOn(second)
                && ConnectTypes.valueType(first) != ConnectTypes.valueType(second)
                && Set.of(STRING, JSON, BYTES).contains(ConnectTypes.valueType(type(first, second)));
    }

    private static Schema type(Schema first, Schema second) {
        ValueType one = ConnectTypes.valueType(first);
        ValueType other = ConnectTypes.valueType(second);
        if (one == ValueType.BOOLEAN ? other.isNumber() : other == ValueType.BOOLEAN && one.isNumber()) {
            return one.isNumber() ? first : second; // As 1 and 0.
        } else if (one != other && (one == BYTES || other == BYTES)) {
            return Schema.BYTES_SCHEMA;
        }
        ValueType wide = one.widerWith(other);
        return switch (wide) {
            case INT8, INT16, INT32, INT64 -> Mark.LARGE.isOn(second) || wide != one ? second : first;
            case FLOAT64 ->
                one == other
                        ? first
                        : fitsFloat64(first) && fitsFloat64(second) ? Schema.FLOAT64_SCHEMA : Schema.STRING_SCHEMA;
            case DECIMAL -> decimal(first, second);
            case DATE, TIME, TIMESTAMP, LOCAL_TIMESTAMP, DURATION -> time(first, second, wide);
            case STRUCT, ARRAY, MAP -> nested(first, second);
            default -> one == other ? first : wide == JSON ? TypeNames.optional("json") : Schema.STRING_SCHEMA;
        };
    }

    /** A field that only one of two structs has becomes optional. */
    private static Schema nested(Schema first, Schema second) {
        Map<String, Schema> all = members(first);
        Map<String, Schema> others = members(second);
        all.replaceAll((name, own) -> others.containsKey(name) ? of(own, others.get(name)) : withOptional(own, true));
        others.forEach((name, other) -> all.putIfAbsent(name, withOptional(other, true)));
        return ConnectTypes.withMembers(first, all);
    }

    private static Schema decimal(Schema first, Schema second) {
        if (first.type() == Schema.Type.STRUCT || second.type() == Schema.Type.STRUCT) {
            return first.type() == Schema.Type.STRUCT ? first : second;
        }
        int scale = Math.max(scale(first), scale(second));
        int wholeDigits = Math.max(wholeDigits(first), wholeDigits(second));
        int precision = wholeDigits == Integer.MAX_VALUE ? 0 : wholeDigits + scale;
        return ConnectTypes.decimal(precision, scale).build();
    }

    private static boolean fitsFloat64(Schema number) {
        return ConnectTypes.valueType(number) == DECIMAL
                ? wholeDigits(number) <= NumberTraits.FLOAT64_DIGITS - scale(number)
                : !Mark.LARGE.isOn(number);
    }

    /** Returns the digits before the point; the largest number for a decimal without a precision. */
    private static int wholeDigits(Schema number) {
        int precision = ConnectTypes.precision(number);
        return WHOLE_DIGITS.getOrDefault(
                ConnectTypes.valueType(number), precision == 0 ? Integer.MAX_VALUE : precision - scale(number));
    }

    /** A count of nanoseconds ends in the year 2262, so timestamps with so many digits are carried as text. */
    private static Schema time(Schema first, Schema second, ValueType wide) {
        LogicalType one = Objects.requireNonNull(ConnectTypes.logicalType(first));
        LogicalType other = Objects.requireNonNull(ConnectTypes.logicalType(second));
        if (one == other) {
            return first;
        }
        int digits = Math.max(one.fractionDigits(), other.fractionDigits());
        LogicalType type =
                switch (wide) {
                    case TIMESTAMP ->
                        byDigits(
                                digits,
                                LogicalType.TIMESTAMP,
                                LogicalType.MICRO_TIMESTAMP,
                                LogicalType.ZONED_TIMESTAMP);
                    case LOCAL_TIMESTAMP ->
                        byDigits(
                                digits,
                                LogicalType.LOCAL_TIMESTAMP,
                                LogicalType.LOCAL_MICRO_TIMESTAMP,
                                LogicalType.ISO_TIMESTAMP);
                    case TIME -> byDigits(digits, LogicalType.TIME, LogicalType.MICRO_TIME, LogicalType.NANO_TIME);
                    case DURATION -> LogicalType.NANO_DURATION;
                    default -> LogicalType.DATE;
                };
        return ConnectTypes.builder(type).build();
    }

    private static LogicalType byDigits(int digits, LogicalType millis, LogicalType micros, LogicalType nanos) {
        return digits <= 3 ? millis : digits == 6 ? micros : nanos;
    }

    /** Returns the schema for records. */
    public static Schema withoutMarks(Schema schema) {
        Map<String, Schema> members = members(schema);
        members.replaceAll((name, member) -> withoutMarks(member));
        List<String> marks = Stream.of(Mark.values()).map(Mark::name).toList();
        return withParameters(ConnectTypes.withMembers(schema, members), all -> marks.forEach(all::remove));
    }

    private static Schema withOptional(Schema schema, boolean isOptional) {
        return schema.isOptional() == isOptional
                ? schema
                : ConnectTypes.copy(schema, isOptional, null, schema.parameters());
    }

    private static Schema withParameters(Schema schema, Consumer<Map<String, String>> change) {
        Map<String, String> parameters = new LinkedHashMap<>(Objects.requireNonNullElse(schema.parameters(), Map.of()));
        change.accept(parameters);
        return ConnectTypes.copy(schema, schema.isOptional(), parameters.isEmpty() ? null : parameters);
    }
}
