package dev.millrace.connector.csv.source.row;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.infer.FoundType;
import dev.millrace.rows.infer.NumberTraits;
import dev.millrace.rows.infer.Traits;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.TimeFormat;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cells of a type that was found in the first rows, with more care than those of a declared type. A value that may mean
 * something else is malformed, such as 007 or a date with a time of day. A value is {@link Inexact} if it fits, but its spelling
 * would have given the column another type.
 *
 * @param symbols null unless the cells are numbers
 * @param time null unless they are times
 * @param hasOpenPoint whether neither the first rows nor the settings tell the meaning of a point
 */
public record FoundCells(
        String field,
        FoundType found,
        FieldType.Parse declared,
        @Nullable NumberSymbols symbols,
        @Nullable TimeFormat time,
        boolean hasOpenPoint)
        implements FieldType.Parse {

    private static final Pattern THOUSANDS = Pattern.compile("[-\u2212]?[1-9][0-9]{0,2}[.]000");

    /** An exponent needs a point or a sign: 12E5 could be a code. */
    private static final Pattern CODE = Pattern.compile("-?[0-9]+[eE][0-9]+");

    /** @param symbolsAreSet whether the settings have chosen the symbols */
    public static FieldType type(
            FoundType found, String field, ZoneId zone, NumberSymbols given, boolean symbolsAreSet) {
        String format = found.format();
        NumberSymbols symbols = format == null || symbolsAreSet || !found.isNumber() ? given : NumberSymbols.of(format);
        TimeFormat time = FieldType.needsFormat(found.name())
                ? TimeFormat.of(format == null ? TimeFormat.ISO_8601 : format, zone)
                : null;
        FieldType type = FieldType.of(found.name(), time, symbols);
        boolean hasOpenPoint = found.equals(FoundType.WHOLE) && !symbolsAreSet;
        var cells = new FoundCells(field, found, type.parse(), found.isNumber() ? symbols : null, time, hasOpenPoint);
        return found.equals(FoundType.TEXT) ? type : new FieldType(type.name(), type.schema(), cells, type.usual());
    }

    @Override
    public Object value(Schema schema, String text) throws ValueException {
        Object value;
        try {
            value = declared.value(schema, text);
        } catch (ValueException e) {
            boolean isNumber = symbols != null && NumberTraits.join(Traits.NONE, text, symbols) != Traits.TEXT;
            throw unfit(e.typedReason(), isNumber ? "decimal" : "string");
        }
        if (hasOpenPoint && text.endsWith(".000") && THOUSANDS.matcher(text).matches()) {
            throw ValueException.of(
                    "has a point that may separate thousands or a fraction, unlike the first rows (set {csv.decimal.char=,}"
                            + " and {csv.thousands.char=.} or {csv.decimal.char=.})");
        } else if (symbols != null) {
            return Numbers.notFinite(text) == null ? checkedNumber(value, symbols.plain(text)) : value;
        } else if (time != null) {
            return checkedTime(value, text, time);
        }
        return FoundType.isBoolean(text) ? value : respelt(value, "other words than true and false");
    }

    private Object checkedNumber(Object value, String plain) throws ValueException {
        boolean hasPrefix = NumberTraits.hasPrefix(plain);
        if (hasPrefix || (found.name().equals("float64") && !NumberTraits.fitsFloat64(plain))) {
            throw unfit("would lose digits as " + found.name(), hasPrefix ? "string" : "decimal");
        }
        if (NumberTraits.hasExponent(plain) && CODE.matcher(plain).matches()) {
            throw unfit("may be a code, and would change as " + found.name(), "string");
        }
        int point = plain.indexOf('.');
        if (point >= 0 && !(NumberTraits.hasDigitAt(plain, point - 1) && NumberTraits.hasDigitAt(plain, point + 1))) {
            return respelt(value, "a point without a digit on each side");
        }
        return point >= 0 && value instanceof Long ? respelt(value, "zeros after a point") : value;
    }

    private Object checkedTime(Object value, String text, TimeFormat format) throws ValueException {
        if (found.name().equals("date")) {
            ZoneId zone =
                    text.length() > "2024-01-31".length() ? format.read(text).zone() : null;
            if (value instanceof Inexact || (zone != null && !zone.normalized().equals(ZoneOffset.UTC))) {
                throw unfit("would lose its time of day as date", "timestamp");
            }
        }
        return found.format() != null || value instanceof Inexact || FoundType.beginsWithYear(text)
                ? value
                : respelt(value, "times that don't begin with a year of four digits and a separator");
    }

    private Inexact respelt(Object value, String spelling) {
        return new Inexact(
                value, "has " + spelling + ", unlike its first rows, and is read as " + found.name(), "string");
    }

    private ValueException unfit(Object reason, String wider) {
        return ValueException.of(
                "{}, the type of the first rows ({field.{}.type={}} would hold it)", reason, field, wider);
    }
}
