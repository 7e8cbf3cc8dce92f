package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** Computes numerics with the scales that PostgreSQL 18 gives them. */
final class Decimals {

    private static final int SIGNIFICANT_DIGITS = 16;
    private static final int DIGITS_MAX = 1000;
    private static final int SCALE_MAX = 16_383;
    private static final int WHOLE_DIGITS_MAX = 131_072;

    /** PostgreSQL stores digits in groups, and estimates the size of a result from those. */
    private static final int GROUP = 4;

    private Decimals() {}

    static SqlType type(int precision, int scale) {
        return SqlType.decimal(precision > DIGITS_MAX ? 0 : precision, scale);
    }

    /** Returns the type of a sum, a difference, a product or a remainder. */
    static SqlType resultType(Call call) {
        SqlType a = call.arguments().get(0).type();
        SqlType b = call.arguments().get(1).type();
        if (a.scale() < 0 || b.scale() < 0) {
            return call.type();
        }
        boolean isProduct = call.function().equals("*");
        int scale = isProduct ? a.scale() + b.scale() : Math.max(a.scale(), b.scale());
        int precision = isProduct ? a.precision() + b.precision() : Math.max(whole(a), whole(b)) + 1 + scale;
        return type(a.precision() == 0 || b.precision() == 0 ? 0 : precision, scale);
    }

    /** Returns the type of a number that is rounded to the digits in the second argument, or to none. */
    static SqlType roundedType(Call call) {
        Expression digits = call.arguments().size() > 1 ? call.arguments().get(1) : Functions.number("0");
        if (!(digits instanceof Literal literal && TextInput.valueOf(literal) instanceof Long count)
                || count > DIGITS_MAX) {
            return call.type();
        }
        SqlType from = call.arguments().get(0).type();
        int scale = Math.max(0, count.intValue());
        return type(from.precision() == 0 ? 0 : whole(from) + 1 + scale, scale);
    }

    static BigDecimal plain(BigDecimal number) {
        return number.scale() < 0 ? number.setScale(0, RoundingMode.UNNECESSARY) : number;
    }

    static BigDecimal round(BigDecimal number, long digits, RoundingMode mode) {
        return number.setScale((int) Math.max(-WHOLE_DIGITS_MAX - 1, Math.min(digits, SCALE_MAX)), mode);
    }

    static BigDecimal divide(BigDecimal a, BigDecimal b) {
        int weight = weight(a) - weight(b) - (firstGroup(a) <= firstGroup(b) ? 1 : 0);
        return a.divide(b, scale(weight * GROUP, Math.max(a.scale(), b.scale())), RoundingMode.HALF_UP);
    }

    static BigDecimal remainder(BigDecimal a, BigDecimal b) {
        return a.subtract(a.divide(b, 0, RoundingMode.DOWN).multiply(b));
    }

    static BigDecimal sqrt(BigDecimal number) throws ValueException {
        Operands.require(number.signum() >= 0, "is negative");
        return sqrt(number, scale(weight(number) * GROUP / 2 + 1, number.scale()));
    }

    /** Takes a count, a sum, a sum of squares and the degrees of freedom. Returns the variance or its root; null without freedom. */
    static @Nullable BigDecimal spread(Arguments a, boolean isRoot) {
        BigDecimal count = (BigDecimal) a.get(0);
        BigDecimal deviations = count.multiply((BigDecimal) a.get(2)).subtract(((BigDecimal) a.get(1)).pow(2));
        BigDecimal divisor = count.multiply((BigDecimal) a.get(3));
        if (divisor.signum() == 0 || deviations.signum() <= 0) {
            return divisor.signum() == 0 ? null : BigDecimal.ZERO;
        }
        BigDecimal variance = divide(deviations, divisor);
        return isRoot ? sqrt(variance, variance.scale()) : variance;
    }

    private static BigDecimal sqrt(BigDecimal number, int scale) {
        BigInteger digits =
                number.movePointRight(2 * (scale + 1)).toBigInteger().sqrt();
        return new BigDecimal(digits, scale + 1).setScale(scale, RoundingMode.HALF_UP);
    }

    static BigDecimal power(BigDecimal base, BigDecimal exponent) {
        int times = exponent.intValueExact();
        int shift = weight(base) * GROUP;
        double digits = base.signum() == 0
                ? 0
                : times * (StrictMath.log10(base.abs().movePointLeft(shift).doubleValue()) + shift);
        Operands.requireRange(digits <= WHOLE_DIGITS_MAX);
        if (digits + 1 < -DIGITS_MAX) {
            return BigDecimal.valueOf(0, DIGITS_MAX);
        }
        int scale = scale((int) digits, Math.max(base.scale(), exponent.scale()));
        return base.pow(times, new MathContext((int) digits + scale + SIGNIFICANT_DIGITS))
                .setScale(scale, RoundingMode.HALF_UP);
    }

    private static int whole(SqlType type) {
        return Math.max(0, type.precision() - type.scale());
    }

    static int scale(int wholeDigits, int scaleMin) {
        return Math.min(DIGITS_MAX, Math.max(SIGNIFICANT_DIGITS - wholeDigits, scaleMin));
    }

    private static int weight(BigDecimal number) {
        return number.signum() == 0 ? 0 : Math.floorDiv(number.precision() - number.scale() - 1, GROUP);
    }

    private static int firstGroup(BigDecimal number) {
        return number.abs().movePointLeft(weight(number) * GROUP).intValue();
    }
}
