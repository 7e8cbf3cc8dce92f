package dev.millrace.sql.plan;

import dev.millrace.rows.type.ValueType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The type of a column or an expression. Values have the classes that {@link ValueType} names, with two exceptions: every whole
 * number is a {@code Long}, and an infinite date or timestamp is the {@code MIN} or {@code MAX} of its class.
 *
 * @param precision the digits of a decimal, or 0 for any number of them; for text, its {@link #length}
 * @param scale the digits after the point of a decimal, or {@link #ANY_SCALE}; for a time, those after the second
 * @param members the fields of a struct, the element of an array, or the key and the value of a map
 * @param foreign for text that stands for a type which SQL lacks here, such as {@code inet}: its name, or {@link #ENUM}; see also
 *     {@link #JSONB} and {@link #DAY_TIME}
 * @param collation of a text, as its source describes it; null if it has none, and sorts by code points
 */
public record SqlType(
        ValueType kind,
        int precision,
        int scale,
        List<Column> members,
        @Nullable String foreign,
        @Nullable String collation) {

    public static final String ENUM = "enum";

    /** It differs from other JSON in one rule: a position takes a single value as an array of one. */
    public static final SqlType JSONB = new SqlType(ValueType.JSON, 0, 0, List.of(), "jsonb");

    /** An interval that a query has computed, and that has no months. Unlike a duration, it may have more than 24 hours beside its days. */
    public static final SqlType DAY_TIME = new SqlType(ValueType.INTERVAL, 0, 0, List.of(), "day to second");

    /** Each decimal has its own scale, as in PostgreSQL's {@code numeric}. */
    public static final int ANY_SCALE = -1;

    private static final int MICROSECONDS = 6;

    public SqlType(ValueType kind, int precision, int scale, List<Column> members) {
        this(kind, precision, scale, members, null);
    }

    public SqlType(ValueType kind, int precision, int scale, List<Column> members, @Nullable String foreign) {
        this(kind, precision, scale, members, foreign, null);
    }

    public static SqlType textOf(String foreign) {
        return new SqlType(ValueType.STRING, 0, 0, List.of(), foreign);
    }

    /** Returns a type without members, with any digits for a decimal and microseconds for a time. */
    public static SqlType of(ValueType kind) {
        int scale = switch (kind) {
            case DECIMAL -> ANY_SCALE;
            case TIME, TIME_WITH_ZONE, TIMESTAMP, LOCAL_TIMESTAMP, DURATION -> MICROSECONDS;
            default -> 0;
        };
        return new SqlType(kind, 0, scale, List.of());
    }

    /** Returns whether this is {@link #DAY_TIME}, which may have nanoseconds as a duration may. */
    public boolean hasDaysAndTime() {
        return kind == ValueType.INTERVAL && foreign != null;
    }

    public static SqlType decimal(int precision, int scale) {
        return new SqlType(ValueType.DECIMAL, precision, scale, List.of());
    }

    /** Returns whether equal values can't be told apart, as 1.0 and 1.00 can, or 0 and -0. */
    public boolean hasOneForm() {
        return members.isEmpty() && scale != ANY_SCALE && kind != ValueType.FLOAT32 && kind != ValueType.FLOAT64;
    }

    /** Returns text, or an array of it, with another collation. Any other type stays as it is. */
    public SqlType collated(@Nullable String other) {
        if (kind == ValueType.ARRAY) {
            Column element = members.get(0);
            return new SqlType(
                    kind,
                    0,
                    0,
                    List.of(new Column(element.name(), element.type().collated(other), element.mark())));
        }
        return kind == ValueType.STRING && foreign == null
                ? new SqlType(kind, precision, scale, members, null, other)
                : this;
    }

    /**
     * Returns the n of text that is a {@code char(n)}; 0 for any other type. Its values have no blanks at their end. A target's column of
     * this length adds them again.
     */
    public int length() {
        return kind == ValueType.STRING ? precision : 0;
    }

    /** Returns whether both types have a {@link #length}, and not the same one. */
    public boolean differsInLength(SqlType other) {
        return length() > 0 && other.length() > 0 && length() != other.length();
    }

    /** Returns text with another {@link #length}. Any other type stays as it is. */
    public SqlType withLength(int other) {
        return kind == ValueType.STRING ? new SqlType(kind, other, scale, members, foreign, collation) : this;
    }

    /** Returns this type without any {@link #foreign} name, collation or length. It has the same values. */
    public SqlType plain() {
        return new SqlType(
                        kind,
                        precision,
                        scale,
                        members.stream().map(Column::plain).toList())
                .withLength(0);
    }
}
