package dev.millrace.rows.connect;

import static dev.millrace.rows.connect.ConnectTypes.members;
import static dev.millrace.rows.connect.ConnectTypes.scale;
import static dev.millrace.rows.type.ValueType.BYTES;
import static dev.millrace.rows.type.ValueType.DATE;
import static dev.millrace.rows.type.ValueType.DURATION;
import static dev.millrace.rows.type.ValueType.JSON;
import static dev.millrace.rows.type.ValueType.LOCAL_TIMESTAMP;
import static dev.millrace.rows.type.ValueType.STRING;
import static dev.millrace.rows.type.ValueType.TIME;
import static dev.millrace.rows.type.ValueType.TIMESTAMP;

import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.infer.TypeBounds;
import dev.millrace.rows.infer.Typing;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.type.ValueType;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Joins schemas: it maps their types to {@link TypeBounds}, joins those, and makes the schema for the result. */
public final class WiderTypes {
    /** The knowledge about a column's values that its type does not show. */
    public enum Mark {
        /** Only nulls, which any type holds. */
        NO_VALUES,
        /** Whole numbers that a float64 may round. */
        LARGE;

        public Schema on(Schema scalar) {
            return ConnectTypes.withParameter(scalar, name(), "true");
        }

        public boolean isOn(Schema schema) {
            return ConnectTypes.parameters(schema).containsKey(name());
        }
    }

    /** The schemas for values without one, by the names of their types. */
    private static final Map<String, Schema> INFERRED = Stream.of(
                    "boolean", "int64", "float64", "decimal", "string", "bytes", "timestamp(6)", "json")
            .collect(Collectors.toMap(name -> name, TypeNames::optional));

    private static final Map<Schema, Long> TRAITS =
            INFERRED.keySet().stream().collect(Collectors.toMap(INFERRED::get, Traits::ofType));

    private WiderTypes() {}

    /** Returns a schema that equals the first one if that is wide enough. The fields of the first come first. */
    public static Schema of(Schema first, Schema second) {
        return first.equals(second)
                ? first
                : withOptional(type(first, second), first.isOptional() || second.isOptional());
    }

    /** Returns the place of a schema's type in the lattice, without its members. */
    public static TypeBounds boundsOf(Schema schema) {
        LogicalType logical = ConnectTypes.logicalType(schema);
        if (Mark.NO_VALUES.isOn(schema)) {
            return TypeBounds.NO_VALUES;
        } else if (logical == LogicalType.CONNECT_DECIMAL) {
            return TypeBounds.decimal(ConnectTypes.precision(schema), scale(schema));
        } else if (logical != null && logical.fractionDigits() > 0) {
            return TypeBounds.time(logical.valueType(), logical.fractionDigits());
        }
        return TypeBounds.of(ConnectTypes.valueType(schema))
                .with(Mark.LARGE.isOn(schema) ? Traits.BEYOND_FLOAT64 : Traits.NONE);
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

    /** Where one of the two schemas has the joined type, it stays, with its name and parameters. */
    private static Schema type(Schema first, Schema second) {
        if (Mark.NO_VALUES.isOn(first) || Mark.NO_VALUES.isOn(second)) {
            return Mark.NO_VALUES.isOn(second) ? first : second;
        }
        ValueType one = ConnectTypes.valueType(first);
        ValueType other = ConnectTypes.valueType(second);
        TypeBounds both = boundsOf(first).join(boundsOf(second));
        ValueType wide = both.storedType();
        Schema number = one.isNumber() ? first : second;
        if (wide.isNumber()
                && one.isNumber() != other.isNumber()
                && boundsOf(number).holds(both)) {
            return number; // The other has booleans.
        }
        return switch (wide) {
            case INT8, INT16, INT32, INT64 -> Mark.LARGE.isOn(second) || wide != one ? second : first;
            case DECIMAL ->
                both.scale() != TypeBounds.ANY
                        ? ConnectTypes.decimal(both.precision(), both.scale()).build()
                        : first.type() == Schema.Type.STRUCT ? first : second;
            case DATE, TIME, TIMESTAMP, LOCAL_TIMESTAMP, DURATION ->
                ConnectTypes.logicalType(first) == ConnectTypes.logicalType(second)
                        ? first
                        : ConnectTypes.builder(time(wide, both.scale())).build();
            case STRUCT, ARRAY, MAP -> nested(first, second);
            default -> one == other ? first : TypeNames.optional(wide.name().toLowerCase(Locale.ROOT));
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

    /** A count of nanoseconds ends in the year 2262, so timestamps with so many digits are carried as text. */
    private static LogicalType time(ValueType wide, int digits) {
        return switch (wide) {
            case TIMESTAMP ->
                byDigits(digits, LogicalType.TIMESTAMP, LogicalType.MICRO_TIMESTAMP, LogicalType.ZONED_TIMESTAMP);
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
    }

    private static LogicalType byDigits(int digits, LogicalType millis, LogicalType micros, LogicalType nanos) {
        return digits <= 3 ? millis : digits == 6 ? micros : nanos;
    }

    /** Returns the schema for records. */
    public static Schema withoutMarks(Schema schema) {
        Map<String, Schema> members = members(schema);
        members.replaceAll((name, member) -> withoutMarks(member));
        Schema plain = ConnectTypes.withMembers(schema, members);
        for (Mark mark : Mark.values()) {
            plain = ConnectTypes.withParameter(plain, mark.name(), null);
        }
        return plain;
    }

    private static Schema withOptional(Schema schema, boolean isOptional) {
        return schema.isOptional() == isOptional
                ? schema
                : ConnectTypes.copy(schema, isOptional, null, schema.parameters());
    }
}
