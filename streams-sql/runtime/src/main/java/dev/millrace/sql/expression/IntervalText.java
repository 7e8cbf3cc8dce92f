package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the text of intervals. */
final class IntervalText {

    private static final String PROBLEM = "is no interval as 1 day 02:30:00";
    private static final String AMOUNT = "[-+]?(?:\\d{1,19}+(?:\\.\\d{0,19}+)?|\\.\\d{1,19}+)";
    private static final List<String> ISO_UNITS = List.of("year", "month", "week", "day", "hour", "minute", "second");
    private static final Pattern ISO = Pattern.compile(
            "(-)?P(?=.)(?:(#)Y)?(?:(#)M)?(?:(#)W)?(?:(#)D)?(?:T(?:(#)H)?(?:(#)M)?(?:(#)S)?)?".replace("#", AMOUNT));
    private static final Pattern PART = Pattern.compile("\\G[@\\s]*+(?:(?<sign>[-+]?)(?<first>\\d{1,10})"
            + "(?::(?<minute>[0-5]?\\d)(?::(?<second>[0-5]?\\d(?:\\.\\d{0,19})?))?|-(?<month>1[01]|0?\\d))(?!\\S)"
            + "|(?<amount>" + AMOUNT + ")(?:\\s*+(?<unit>[a-z]+)|(?=\\s+[-+]?\\d+:|$)))");

    private IntervalText() {}

    static Interval read(String text) throws ValueException {
        Matcher iso = ISO.matcher(text);
        Map<String, String> amounts = new HashMap<>();
        boolean isNegated = text.endsWith(" ago");
        int digits = 6;
        if (iso.matches()) {
            for (int at = 0; at < ISO_UNITS.size(); at++) {
                amounts.put(ISO_UNITS.get(at), Objects.toString(iso.group(at + 2), "0"));
            }
            isNegated = iso.group(1) != null;
            digits = 9;
        } else {
            String words = text.substring(0, text.length() - (isNegated ? 4 : 0));
            readWords(words.toLowerCase(Locale.ROOT).replace("- ", "-").replace("+ ", "+"), amounts);
        }
        Interval sum = Interval.ZERO;
        for (Map.Entry<String, String> amount : amounts.entrySet()) {
            sum = sum.plus(of(new BigDecimal(amount.getValue()), amount.getKey(), digits));
        }
        return isNegated ? sum.negated() : sum;
    }

    /**
     * Reads the text of a type such as {@code interval day to hour}, and drops the parts below its last field.
     *
     * @param fields the words behind {@code interval}
     */
    static Interval read(String text, String fields) throws ValueException {
        String last = fields.substring(fields.lastIndexOf(' ') + 1);
        String timed = fields.equals("minute to second") ? text.replaceFirst("(?<![\\d:])\\d+:[\\d.]+$", "0:$0") : text;
        Interval whole = read(timed.matches("(.* )?" + AMOUNT) ? timed + " " + last : timed);
        return switch (last) {
            case "year" -> new Interval(whole.months() / 12 * 12, 0, Duration.ZERO);
            case "month" -> new Interval(whole.months(), 0, Duration.ZERO);
            case "day" -> new Interval(whole.months(), whole.days(), Duration.ZERO);
            case "hour", "minute" ->
                new Interval(
                        whole.months(),
                        whole.days(),
                        whole.time().truncatedTo(last.equals("hour") ? ChronoUnit.HOURS : ChronoUnit.MINUTES));
            default -> whole;
        };
    }

    private static void readWords(String text, Map<String, String> amounts) throws ValueException {
        Matcher part = PART.matcher(text);
        do {
            Operands.require(part.find(), PROBLEM);
            if (part.group("amount") != null) {
                String unit = TimeFields.unit(
                        Objects.toString(part.group("unit"), part.end() < text.length() ? "day" : "second"));
                Operands.require(amounts.put(unit, part.group("amount")) == null, PROBLEM);
            } else {
                List<String> units = part.group("month") == null ? ISO_UNITS.subList(4, 7) : ISO_UNITS.subList(0, 2);
                for (String unit : units) {
                    String amount = Objects.toString(part.group(unit.equals(units.get(0)) ? "first" : unit), "0");
                    Operands.require(amounts.put(unit, part.group("sign") + amount) == null, PROBLEM);
                }
            }
        } while (part.end() < text.length());
    }

    private static Interval of(BigDecimal amount, String name, int digits) throws ValueException {
        ChronoUnit unit = TimeFields.LENGTHS.get(name);
        if (unit == null) {
            throw new ValueException(PROBLEM);
        }
        if (unit.isTimeBased()) {
            BigDecimal seconds =
                    amount.multiply(Interval.seconds(unit.getDuration())).setScale(digits, RoundingMode.HALF_EVEN);
            long nanos = seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue();
            return new Interval(0, 0, Duration.ofSeconds(seconds.toBigInteger().longValueExact(), nanos));
        }
        int months = (int) (unit.getDuration().toSeconds()
                / ChronoUnit.MONTHS.getDuration().toSeconds());
        Interval one =
                new Interval(months, months > 0 ? 0 : (int) unit.getDuration().toDays(), Duration.ZERO);
        return one.scaled(part -> months > 1 ? Math.rint(part * amount.doubleValue()) : part * amount.doubleValue());
    }

    static String write(Interval interval) {
        StringJoiner text = new StringJoiner(" ");
        int[] amounts = {interval.months() / 12, interval.months() % 12, interval.days()};
        String[] units = {" year", " mon", " day"};
        String plus = "";
        for (int at = 0; at < units.length; at++) {
            if (amounts[at] != 0) {
                text.add((amounts[at] > 0 ? plus : "") + amounts[at] + units[at] + (amounts[at] == 1 ? "" : "s"));
                plus = amounts[at] < 0 ? "+" : "";
            }
        }
        Duration time = interval.time();
        if (!time.isZero() || text.length() == 0) {
            text.add((time.isNegative() ? "-" : plus) + TextForms.clock(time.abs()));
        }
        return text.toString();
    }
}
