package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.function.DoubleUnaryOperator;

/** Arithmetic. It uses {@code StrictMath}, since a row that is taken back must give the same value on every machine. */
final class NumberFunctions {

    static final String NAMES = """
            +, -, *, /, %, ^, &, |, #, <<, >>, mod, div, abs, sign, round, trunc, floor, ceil, ceiling, trim_scale,
            power, pow, sqrt, cbrt, exp, ln, log, log10, pi, degrees, radians, sin, cos, tan, asin, acos, atan, atan2,
            variance_of, stddev_of, cents of""";

    private static final String WHOLES = "WHOLE, WHOLE: WHOLE";
    private static final String FLOATS = "FLOAT, FLOAT: FLOAT";
    private static final String NUMERICS = "numeric, numeric: numeric";
    private static final String NUMERIC = "numeric: numeric";
    private static final String DOUBLE = "float8: float8";
    static final String NO_RESULT = "is outside the function's domain";

    private NumberFunctions() {}

    static void declare(String name, Overloads is) {
        switch (name) {
            case "+" ->
                is.<Long, Long>two(WHOLES, Math::addExact)
                        .two(FLOATS, (Double a, Double b) -> checked(a + b, a, b, true))
                        .<BigDecimal, BigDecimal>two(NUMERICS, BigDecimal::add)
                        .typed(Decimals::resultType)
                        .one("WHOLE: WHOLE; FLOAT: FLOAT; " + NUMERIC, a -> a)
                        .typed(NumberFunctions::sameType);
            case "-" ->
                is.<Long, Long>two(WHOLES, Math::subtractExact)
                        .two(FLOATS, (Double a, Double b) -> checked(a - b, a, b, true))
                        .<BigDecimal, BigDecimal>two(NUMERICS, BigDecimal::subtract)
                        .typed(Decimals::resultType)
                        .<Long>one("WHOLE: WHOLE", Math::negateExact)
                        .one("FLOAT: FLOAT", (Double a) -> -a)
                        .<BigDecimal>one(NUMERIC, BigDecimal::negate)
                        .typed(NumberFunctions::sameType);
            case "*" ->
                is.<Long, Long>two(WHOLES, Math::multiplyExact)
                        .two(FLOATS, (Double a, Double b) -> checked(a * b, a, b, a == 0 || b == 0))
                        .<BigDecimal, BigDecimal>two(NUMERICS, BigDecimal::multiply)
                        .typed(Decimals::resultType);
            case "/" ->
                is.two(WHOLES, (Long a, Long b) -> b == -1 ? Math.negateExact(a) : a / divisor(b))
                        .two(FLOATS, (Double a, Double b) -> a.isNaN() ? a : checked(a / divisor(b), a, b, a == 0))
                        .two(NUMERICS, (BigDecimal a, BigDecimal b) -> Decimals.divide(a, divisor(b)));
            case "%", "mod" ->
                is.two(WHOLES, (Long a, Long b) -> a % divisor(b))
                        .two(NUMERICS, (BigDecimal a, BigDecimal b) -> Decimals.remainder(a, divisor(b)))
                        .typed(Decimals::resultType);
            case "div" -> is.two(NUMERICS, (BigDecimal a, BigDecimal b) -> a.divide(divisor(b), 0, RoundingMode.DOWN));
            case "&" -> is.two(WHOLES, (Long a, Long b) -> a & b);
            case "|" -> is.two(WHOLES, (Long a, Long b) -> a | b);
            case "#" -> is.two(WHOLES, (Long a, Long b) -> a ^ b);
            case "<<", ">>" -> is.form("WHOLE, int: WHOLE", call -> shift(call, name.equals("<<")));
            case "abs" ->
                is.<Long>one("WHOLE: WHOLE", Math::absExact)
                        .<Double>one("FLOAT: FLOAT", Math::abs)
                        .<BigDecimal>one(NUMERIC, BigDecimal::abs)
                        .typed(NumberFunctions::sameType);
            case "sign" -> floating(is, a -> a > 0 ? 1 : a < 0 ? -1 : 0).one(NUMERIC, BigDecimal::signum);
            case "round" -> rounding(is, Math::rint, RoundingMode.HALF_UP);
            case "trunc" -> rounding(is, a -> a < 0 ? Math.ceil(a) : Math.floor(a), RoundingMode.DOWN);
            case "floor" -> rounding(is, Math::floor, RoundingMode.FLOOR);
            case "ceil", "ceiling" -> rounding(is, Math::ceil, RoundingMode.CEILING);
            case "trim_scale" -> is.one(NUMERIC, BigDecimal::stripTrailingZeros);
            case "^", "power", "pow" ->
                is.two("float8, " + DOUBLE, NumberFunctions::power).two(NUMERICS, Logarithms::power);
            case "sqrt" -> floating(is, Math::sqrt).one(NUMERIC, Decimals::sqrt);
            case "cbrt" -> floating(is, StrictMath::cbrt);
            case "exp" ->
                floating(is, a -> a == 1 ? Math.E : checked(StrictMath.exp(a), a, a, false))
                        .one(NUMERIC, Logarithms::exp);
            case "ln" -> floating(is, StrictMath::log).one(NUMERIC, Logarithms::ln);
            case "log10" -> commonLogarithm(is);
            case "log" -> commonLogarithm(is).two(NUMERICS, Logarithms::log);

            case "pi" -> is.many(": float8", none -> Math.PI);
            case "degrees" -> floating(is, a -> a / (Math.PI / 180));
            case "radians" -> floating(is, a -> a * (Math.PI / 180));
            case "sin" -> floating(is, StrictMath::sin);
            case "cos" -> floating(is, StrictMath::cos);
            case "tan" -> floating(is, StrictMath::tan);
            case "asin" -> floating(is, StrictMath::asin);
            case "acos" -> floating(is, StrictMath::acos);
            case "atan" -> floating(is, StrictMath::atan);
            case "atan2" -> is.two("float8, " + DOUBLE, StrictMath::atan2);
            case "variance_of", "stddev_of" ->
                is.many("numeric, numeric, " + NUMERICS, a -> Decimals.spread(a, name.equals("stddev_of")));
            case "cents of" -> is.one("text: bigint", Money::toCents);
            default -> throw new AssertionError(name);
        }
    }

    static <N extends Number> N divisor(N number) throws ValueException {
        boolean isZero = number instanceof BigDecimal decimal ? decimal.signum() == 0 : number.doubleValue() == 0;
        Operands.require(!isZero, "causes a division by zero", "divide by nullif(x, 0)");
        return number;
    }

    private static Overloads floating(Overloads is, DoubleUnaryOperator function) {
        return is.one(DOUBLE, (Double a) -> {
            double result = function.applyAsDouble(a);
            Operands.require(!Double.isNaN(result) || a.isNaN(), NO_RESULT);
            return checked(result, a, a, true);
        });
    }

    private static void rounding(Overloads is, DoubleUnaryOperator function, RoundingMode mode) {
        floating(is, function)
                .two("numeric, int=0: numeric", (BigDecimal a, Long digits) -> Decimals.round(a, digits, mode))
                .typed(Decimals::roundedType);
    }

    private static Overloads commonLogarithm(Overloads is) {
        return floating(is, StrictMath::log10).one(NUMERIC, (BigDecimal a) -> Logarithms.log(BigDecimal.TEN, a));
    }

    private static SqlType sameType(Call call) {
        return call.arguments().get(0).type();
    }

    /** Fails if finite operands overflow or underflow. */
    private static double checked(double result, double a, double b, boolean mayBeZero) {
        Operands.requireRange(Double.isInfinite(a)
                || Double.isInfinite(b)
                || (!Double.isInfinite(result) && (result != 0 || mayBeZero)));
        return result;
    }

    private static double power(double base, double exponent) throws ValueException {
        Operands.require(!(base == 0 && exponent < 0) && !(base < 0 && Math.floor(exponent) < exponent), NO_RESULT);
        boolean isOne = base == 1 || (base == -1 && Double.isInfinite(exponent));
        return isOne ? 1 : checked(StrictMath.pow(base, exponent), base, exponent, base == 0);
    }

    private static Evaluator shift(Binding call, boolean left) {
        ValueType kind = call.resultType().kind();
        int mask = kind == ValueType.INT64 ? Long.SIZE - 1 : Integer.SIZE - 1;
        return call.two((Long a, Long bits) -> Operands.wrapped(left ? a << (bits & mask) : a >> (bits & mask), kind));
    }
}
