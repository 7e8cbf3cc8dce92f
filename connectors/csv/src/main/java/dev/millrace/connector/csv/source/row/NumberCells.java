package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.type.ValueType;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;

/** Reads numbers. */
record NumberCells(String name, ValueType type, NumberSymbols symbols) implements FieldType.Parse {

    /** The most digits that an exponent may add. A few bytes such as 1e99999 must not become a huge value. */
    private static final int EXPONENT_MAX = 1000;

    /** A float32 tells all numbers apart that have at most this many characters, and no exponent. */
    private static final int FLOAT32_LENGTH = 6;

    /** Digits and the characters that separate them in some countries, without single points. */
    private static final Pattern GROUPED =
            Pattern.compile("(?![-+]?[0-9]+[.][0-9]+$)[-+]?[0-9]++([.,' \u00A0\u202F\u2019][0-9]++)++");

    /** A currency, a per cent sign or a quote beside the digits. */
    private static final Pattern WITH_SIGN = Pattern.compile("[\\p{Sc}%'\"]+ ?[-+0-9.,]+|[-+0-9.,]+ ?[\\p{Sc}%'\"]+");

    @Override
    public Object value(Schema schema, String text) throws ValueException {
        try {
            return switch (type) {
                case INT8 -> Byte.valueOf(symbols.wholePlain(text));
                case INT16 -> Short.valueOf(symbols.wholePlain(text));
                case INT32 -> Integer.valueOf(symbols.wholePlain(text));
                case INT64 -> Long.valueOf(symbols.wholePlain(text));
                case FLOAT32, FLOAT64 -> floating(schema, text);
                default -> decimal(schema, symbols.plain(text));
            };
        } catch (NumberFormatException | ValueException e) {
            throw ValueException.of("is no {}{}", name, hint(text));
        }
    }

    private Object floating(Schema schema, String text) throws ValueException {
        if (Numbers.notFinite(text) != null) {
            return FieldType.exact(schema, text);
        }
        String plain = symbols.plain(text);
        boolean isSingle = type == ValueType.FLOAT32;
        Number nearest = isSingle ? (Number) Float.valueOf(plain) : (Number) Double.valueOf(plain);
        if (plain.length() <= (isSingle ? FLOAT32_LENGTH : NumberTraits.FLOAT64_DIGITS)
                && !NumberTraits.hasExponent(plain)) {
            return nearest;
        }
        try {
            return FieldType.exact(schema, plain);
        } catch (ValueException e) {
            if (nearest.doubleValue() == 0 || Double.isInfinite(nearest.doubleValue())) {
                throw e;
            }
            return new Inexact(nearest, "has more digits than its floating-point type holds", "decimal(SCALE)");
        }
    }

    private static Object decimal(Schema schema, String plain) throws ValueException {
        BigDecimal number = Numbers.toDecimal(plain);
        if (Math.abs(number.scale()) > plain.length() + EXPONENT_MAX) {
            throw new NumberFormatException();
        }
        return FieldType.exact(schema, number);
    }

    private static Object hint(String text) {
        Double special = Numbers.notFinite(text);
        if (special != null) {
            return Text.format("; only a float holds {}, and {csv.null.value={}} makes it null", special, text);
        }
        if (GROUPED.matcher(text).matches()) {
            return Text.format("; {csv.decimal.char} and {csv.thousands.char} tell how numbers are written");
        }
        return WITH_SIGN.matcher(text).matches()
                ? "; the field's strip setting removes characters around a number"
                : "";
    }
}
