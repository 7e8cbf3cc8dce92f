package dev.millrace.sql.expression;

import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Column;
import dev.millrace.sql.plan.SqlException;
import dev.millrace.sql.plan.SqlType;
import java.time.OffsetTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** PostgreSQL's order of values: 1.0 equals 1.00, -0 equals 0, NaN is the largest float, and text sorts by code points. */
public final class ValueOrder {

    private ValueOrder() {}

    /** Returns the order of values that are not null. Throws an {@link SqlException} for a type that has none. */
    @SuppressWarnings("unchecked") // The values of the remaining types are comparable.
    public static Comparator<Object> of(SqlType type) {
        return switch (type.kind()) {
            case INT8, INT16, INT32, INT64 -> (a, b) -> Long.compare((Long) a, (Long) b);
            case FLOAT32, FLOAT64 -> Comparator.comparingDouble(value -> ((Number) value).doubleValue() + 0.0);
            case STRING -> (a, b) -> compareText((String) a, (String) b);
            case UUID -> (a, b) -> ((String) a).compareToIgnoreCase((String) b);
            case BYTES -> (a, b) -> Arrays.compareUnsigned((byte[]) a, (byte[]) b);
            case INTERVAL -> Comparator.comparing(value -> Interval.of(value).length());
            case TIME_WITH_ZONE ->
                (a, b) -> ((OffsetTime) a).isEqual((OffsetTime) b)
                        ? ((OffsetTime) b).compareTo((OffsetTime) a)
                        : ((OffsetTime) a).compareTo((OffsetTime) b);
            case ARRAY -> {
                Comparator<Object> elements = Comparator.nullsLast(of(Types.member(type, 0)));
                yield (a, b) -> Arrays.compare(((List<?>) a).toArray(), ((List<?>) b).toArray(), elements);
            }
            case STRUCT ->
                type.members().stream()
                        .map(ValueOrder::byField)
                        .reduce((unusedOne, unusedOther) -> 0, Comparator::thenComparing);
            case JSON, MAP ->
                throw new SqlException("values of type " + Types.name(type) + " can't be compared: "
                        + (type.kind() == ValueType.JSON ? "cast them to jsonb, or " : "") + "compare their parts");
            default -> (a, b) -> ((Comparable<Object>) a).compareTo(b);
        };
    }

    private static Comparator<Object> byField(Column field) {
        Comparator<Object> order = Comparator.nullsLast(of(field.type()));
        return (a, b) -> order.compare(((Map<?, ?>) a).get(field.name()), ((Map<?, ?>) b).get(field.name()));
    }

    static int compareText(String a, String b) {
        for (int at = 0; at < Math.min(a.length(), b.length()); at++) {
            if (a.charAt(at) != b.charAt(at)) {
                return Integer.compare(a.codePointAt(at), b.codePointAt(at));
            }
        }
        return Integer.compare(a.length(), b.length());
    }
}
