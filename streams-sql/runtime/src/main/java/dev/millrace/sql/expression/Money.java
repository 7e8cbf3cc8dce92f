package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's {@code money}. A value is its text, which the source writes by its {@code lc_monetary}, and a query as in the locale C.
 * So arithmetic takes only texts of that locale: it would change any other currency to dollars.
 */
public final class Money {

    public static final SqlType TYPE = SqlType.textOf("money");

    /** No locale has groups of two digits at the end, so those are a fraction. Three digits may be either. */
    private static final Pattern ANY_LOCALE = Pattern.compile("\\D*+\\d[\\d\\p{Z}.,'’]{0,30}[.,]\\d\\d\\D*");

    private static final Pattern LOCALE_C = Pattern.compile("-?\\$[\\d,]{1,23}\\.\\d\\d");
    private static final Pattern INPUT =
            Pattern.compile("[-+(]? *\\$? *[-+]?(\\d[\\d,]{0,30}(?:\\.\\d{0,30})?|\\.\\d{1,30})\\)?");

    private Money() {}

    /** Returns the hundredths of an amount, as a bigint. */
    public static Expression cents(Expression money) {
        return new Call("cents of", List.of(money), Types.named("bigint"));
    }

    public static Expression ofCents(Expression cents) {
        Expression whole = Functions.cast(cents, Types.named("bigint"));
        return Functions.cast(Functions.call("*", List.of(whole, Functions.number("0.01"))), TYPE);
    }

    /** Returns a sum, a difference, a product or a quotient of money; null for any other call. */
    static @Nullable Expression arithmetic(String operator, List<Expression> operands) {
        if (!operator.matches("[-+*/]")
                || operands.size() != 2
                || operands.stream().map(Expression::type).noneMatch(TYPE::equals)) {
            return null;
        }
        List<Expression> typed = operands.stream()
                .map(operand ->
                        Types.isUnknown(operand) && !operator.equals("*") ? Functions.cast(operand, TYPE) : operand)
                .toList();
        List<Expression> numbers = typed.stream().map(Money::asNumber).toList();
        return switch (kindOf(typed.get(0)) + operator + kindOf(typed.get(1))) {
            case "money+money", "money-money", "money*number", "number*money", "money/number" ->
                ofCents(Functions.call(operator, numbers));
            case "money/money" ->
                Functions.call("/", List.of(Functions.cast(numbers.get(0), Types.named("float8")), numbers.get(1)));
            default -> null;
        };
    }

    private static String kindOf(Expression operand) {
        return operand.type().equals(TYPE) ? "money" : operand.type().kind().isNumber() ? "number" : "other";
    }

    /** PostgreSQL has these operators only for whole numbers and floats. */
    private static Expression asNumber(Expression operand) {
        if (operand.type().equals(TYPE)) {
            return cents(operand);
        }
        return operand.type().kind() == ValueType.DECIMAL ? Functions.cast(operand, Types.named("float8")) : operand;
    }

    static BigDecimal amount(String text) throws ValueException {
        Operands.require(
                ANY_LOCALE.matcher(text).matches(),
                "is money without two digits after the point, so its text has no certain amount",
                "give the source's user the lc_monetary C, or cast it to numeric in a view of the source");
        return new BigDecimal(sign(text) + text.replaceAll("\\D", "")).movePointLeft(2);
    }

    static long toCents(String text) throws ValueException {
        Operands.require(
                LOCALE_C.matcher(text).matches(),
                "is money that is not written as $1,234.56, and a result would be",
                "cast it to numeric before you compute with it");
        return amount(text).unscaledValue().longValueExact();
    }

    /** Takes a number or a text. */
    static String of(Object value) throws ValueException {
        BigDecimal exact = value instanceof String text ? parse(text.strip()) : new BigDecimal(value.toString());
        BigDecimal amount = exact.setScale(2, RoundingMode.HALF_UP);
        Operands.requireRange(amount.unscaledValue().bitLength() < Long.SIZE);
        return String.format(Locale.ROOT, "%s$%,.2f", amount.signum() < 0 ? "-" : "", amount.abs());
    }

    private static BigDecimal parse(String text) throws ValueException {
        Matcher parts = INPUT.matcher(text);
        Operands.require(parts.matches(), "is no amount as $1,234.56");
        return new BigDecimal(sign(text) + parts.group(1).replace(",", ""));
    }

    private static String sign(String text) {
        return text.contains("-") || text.contains("(") ? "-" : "";
    }
}
