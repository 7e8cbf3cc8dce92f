package dev.millrace.connector.jdbc.dialect;

import java.math.BigDecimal;

/**
 * The type of a column in a query's result.
 *
 * @param kind of the value, or of an array's elements
 * @param precision the most digits of a decimal; 0 without a limit
 * @param scale the digits of a decimal after the point
 */
public record ResultType(ValueKind kind, int precision, int scale, boolean array) {

    /** Connect's decimals need a scale. This one leaves 20 digits before the point in a DECIMAL(38). */
    private static final int UNDECLARED_SCALE = 18;

    public static ResultType of(ValueKind kind) {
        return of(kind, 0, 0);
    }

    public static ResultType of(ValueKind kind, int precision, int scale) {
        return kind == ValueKind.DECIMAL
                ? new ResultType(kind, precision, precision == 0 ? UNDECLARED_SCALE : scale, false)
                : new ResultType(kind, 0, 0, false);
    }

    /** Returns a type that holds a single value. */
    public static ResultType holding(Object value) {
        if (value instanceof Matrix) {
            return of(ValueKind.JSON);
        }
        return value instanceof BigDecimal decimal
                ? new ResultType(ValueKind.DECIMAL, 0, Math.max(UNDECLARED_SCALE, decimal.scale()), false)
                : of(ValueKind.of(value));
    }

    public ResultType asArray() {
        return new ResultType(kind, precision, scale, true);
    }

    public boolean isDated() {
        return !array && kind.isDated();
    }

    public boolean isWholeNumber() {
        return switch (kind) {
            case INT8, INT16, INT32, INT64 -> !array;
            case DECIMAL -> !array && scale == 0;
            default -> false;
        };
    }

    /** Returns whether a single value, or an element of the array, is of this type without rounding. */
    public boolean holds(Object value) {
        if (kind == ValueKind.DECIMAL && value instanceof BigDecimal decimal && decimal.signum() != 0) {
            return (decimal.scale() <= scale || decimal.stripTrailingZeros().scale() <= scale)
                    && (precision == 0 || decimal.precision() - decimal.scale() <= precision - scale);
        }
        return kind.includes(value);
    }
}
