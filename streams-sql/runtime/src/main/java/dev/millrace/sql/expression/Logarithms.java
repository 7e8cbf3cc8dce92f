package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.function.IntFunction;

/** Computes logarithms and powers of numerics. PostgreSQL 18 takes each scale from an estimate of the result, which this class repeats. */
final class Logarithms {
    private static final int GUARD_DIGITS = 20;

    /** Bounds the time of one call. */
    private static final int WORKING_DIGITS_MAX = 5000;

    private static final int EXPONENT_MAX = 6000;
    private static final int ESTIMATE_DIGITS = 8;
    private static final double LOG10_E = 0.434294481903252;
    private static final BigDecimal NEAR = new BigDecimal("0.1");

    private Logarithms() {}

    static BigDecimal exp(BigDecimal exponent) {
        return raised(exponent.doubleValue(), exponent.scale(), digits -> exponent);
    }

    static BigDecimal ln(BigDecimal number) throws ValueException {
        int scale = Decimals.scale(weightOfLn(number), number.scale());
        return lnToScale(number, scale);
    }

    static BigDecimal log(BigDecimal base, BigDecimal number) throws ValueException {
        int weight = weightOfLn(number) - weightOfLn(base);
        int scale = Decimals.scale(weight, Math.max(base.scale(), number.scale()));
        int working = scale + Math.max(0, weight) - weightOfLn(base) + GUARD_DIGITS;
        return lnToScale(number, working)
                .divide(NumberFunctions.divisor(lnToScale(base, working)), scale, RoundingMode.HALF_UP);
    }

    static BigDecimal power(BigDecimal base, BigDecimal exponent) throws ValueException {
        boolean isWhole = exponent.stripTrailingZeros().scale() <= 0;
        if (isWhole && exponent.toBigInteger().bitLength() < Integer.SIZE) {
            return Decimals.power(base, exponent);
        } else if (base.signum() == 0 && exponent.signum() > 0) {
            return BigDecimal.valueOf(0, Decimals.scale(0, 0));
        }
        BigDecimal positive = isWhole ? base.abs() : base;
        int rough = ESTIMATE_DIGITS - weightOfLn(positive);
        BigDecimal estimate = lnToScale(positive, rough).multiply(exponent).setScale(rough, RoundingMode.HALF_UP);
        BigDecimal power = raised(
                estimate.doubleValue(),
                Math.max(base.scale(), exponent.scale()),
                digits -> lnToScale(positive, digits + Math.max(0, weight(exponent)))
                        .multiply(exponent));
        return base.signum() < 0 && exponent.toBigInteger().testBit(0) ? power.negate() : power;
    }

    /** Raises e to an exponent, which a function computes to a given scale. */
    private static BigDecimal raised(double estimate, int scaleMin, IntFunction<BigDecimal> exponent) {
        Operands.requireRange(estimate < EXPONENT_MAX);
        int weight = (int) (Math.max(estimate, -EXPONENT_MAX) * LOG10_E);
        int scale = Decimals.scale(weight, scaleMin);
        int digits = weight + scale + GUARD_DIGITS;
        return (digits <= 0 ? BigDecimal.ZERO : expToDigits(exponent.apply(digits), digits))
                .setScale(scale, RoundingMode.HALF_UP);
    }

    /** Sums Taylor's series for a small fraction of the exponent, and squares the sum. */
    private static BigDecimal expToDigits(BigDecimal exponent, int digits) {
        Operands.requireRange(digits <= WORKING_DIGITS_MAX);
        int halvings = exponent.toBigInteger().bitLength() + (int) Math.sqrt(digits);
        MathContext context = new MathContext(digits + halvings);
        BigDecimal small = exponent.divide(BigDecimal.valueOf(2).pow(halvings), context);
        BigDecimal sum = BigDecimal.ONE;
        BigDecimal term = small;
        for (int n = 2; term.signum() != 0; n++) {
            sum = sum.add(term);
            term = term.multiply(small).divide(BigDecimal.valueOf(n), context.getPrecision(), RoundingMode.DOWN);
        }
        for (int n = 0; n < halvings; n++) {
            sum = sum.multiply(sum, context);
        }
        return sum;
    }

    /** Each step of Newton's method doubles the right digits. */
    private static BigDecimal lnToScale(BigDecimal number, int scale) {
        BigDecimal ln = new BigDecimal(roughLn(number));
        for (int digits = ESTIMATE_DIGITS; digits < scale + GUARD_DIGITS; ) {
            digits = Math.min(2 * digits, scale + GUARD_DIGITS);
            BigDecimal error = number.multiply(expToDigits(ln.negate(), digits)).subtract(BigDecimal.ONE);
            ln = ln.add(error).setScale(digits, RoundingMode.HALF_UP);
        }
        return ln.setScale(scale, RoundingMode.HALF_UP);
    }

    private static double roughLn(BigDecimal number) {
        return StrictMath.log(number.scaleByPowerOfTen(-weight(number)).doubleValue()) + weight(number) / LOG10_E;
    }

    private static int weightOfLn(BigDecimal number) throws ValueException {
        Operands.require(number.signum() > 0, NumberFunctions.NO_RESULT);
        BigDecimal distance = number.subtract(BigDecimal.ONE).abs();
        if (distance.compareTo(NEAR) <= 0) {
            return weight(distance);
        }
        // PostgreSQL looks at the first two groups of four digits.
        BigDecimal leading = number.setScale(4 - 4 * Math.floorDiv(weight(number), 4), RoundingMode.DOWN);
        return (int) StrictMath.log10(Math.abs(roughLn(leading)));
    }

    /** Returns the power of ten of the first digit. */
    private static int weight(BigDecimal number) {
        return number.signum() == 0 ? 0 : number.precision() - number.scale() - 1;
    }
}
