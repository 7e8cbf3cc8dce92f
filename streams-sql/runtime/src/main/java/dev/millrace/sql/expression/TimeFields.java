package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.rows.type.ValueType;
import dev.millrace.sql.plan.Expression.Call;
import dev.millrace.sql.plan.Expression.Literal;
import dev.millrace.sql.plan.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The units of {@code extract} and {@code date_trunc}. */
final class TimeFields {

    static final Map<String, ChronoUnit> LENGTHS = Map.ofEntries(
            Map.entry("microsecond", ChronoUnit.MICROS),
            Map.entry("millisecond", ChronoUnit.MILLIS),
            Map.entry("second", ChronoUnit.SECONDS),
            Map.entry("minute", ChronoUnit.MINUTES),
            Map.entry("hour", ChronoUnit.HOURS),
            Map.entry("day", ChronoUnit.DAYS),
            Map.entry("week", ChronoUnit.WEEKS),
            Map.entry("month", ChronoUnit.MONTHS),
            Map.entry("year", ChronoUnit.YEARS),
            Map.entry("decade", ChronoUnit.DECADES));

    private static final Set<String> UNBOUNDED = Set.of("epoch", "year", "isoyear", "decade", "century", "millennium");
    private static final Set<String> FRACTIONAL = Set.of("epoch", "second", "millisecond");
    private static final Text NO_UNIT =
            Text.withRemedy("is no supported unit for this type", HelpPage.SQL_FUNCTIONS.advice());

    private TimeFields() {}

    /** Returns the full name of a unit, in the singular. */
    static String unit(String text) {
        String word = text.toLowerCase(Locale.ROOT);
        String singular = word.length() > 2 && word.endsWith("s") ? word.substring(0, word.length() - 1) : word;
        return switch (singular) {
            case "us", "usec" -> "microsecond";
            case "ms", "msec" -> "millisecond";
            case "s", "sec" -> "second";
            case "m", "min" -> "minute";
            case "h", "hr" -> "hour";
            case "d" -> "day";
            case "w" -> "week";
            case "mon" -> "month";
            case "y", "yr" -> "year";
            default -> singular;
        };
    }

    static boolean isOfClock(String unit) {
        return LENGTHS.getOrDefault(unit, ChronoUnit.DAYS).isTimeBased();
    }

    static SqlType extractedType(Call call) {
        boolean isWhole = call.arguments().get(0) instanceof Literal name
                && !FRACTIONAL.contains(unit(String.valueOf(name.text())));
        return isWhole ? SqlType.decimal(10, 0) : call.type();
    }

    static Binding.Unary<Object> extraction(String name, ValueType kind) throws ValueException {
        String unit = unit(name);
        Operands.require(
                isOfClock(unit) ? kind != ValueType.DATE : kind != ValueType.TIME || unit.equals("epoch"), NO_UNIT);
        if (!Types.widens(kind, ValueType.TIMESTAMP)) {
            Function<Interval, Number> field = ofInterval(unit);
            return value -> field.apply(Interval.of(value));
        }
        Function<LocalDateTime, Number> field = kind == ValueType.DATE && unit.equals("epoch")
                ? time -> time.toEpochSecond(ZoneOffset.UTC)
                : ofTimestamp(unit);
        return value -> {
            LocalDateTime time = (LocalDateTime) value;
            if (Operands.isInfinite(time)) {
                return UNBOUNDED.contains(unit) ? time.getYear() * Double.POSITIVE_INFINITY : null;
            }
            return field.apply(time);
        };
    }

    static Function<LocalDateTime, Number> ofTimestamp(String unit) throws ValueException {
        return switch (unit) {
            case "epoch" -> time -> seconds(TimeFunctions.between(TimeFunctions.EPOCH, time));
            case "millennium" -> time -> ordinal(time.getYear(), 1000);
            case "century" -> time -> ordinal(time.getYear(), 100);
            case "decade" -> time -> Math.floorDiv(time.getYear(), 10);
            case "year" -> time -> ordinal(time.getYear(), 1);
            case "isoyear" -> time -> ordinal(time.get(IsoFields.WEEK_BASED_YEAR), 1);
            case "quarter" -> time -> time.get(IsoFields.QUARTER_OF_YEAR);
            case "month" -> LocalDateTime::getMonthValue;
            case "week" -> time -> time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case "day" -> LocalDateTime::getDayOfMonth;
            case "doy" -> LocalDateTime::getDayOfYear;
            case "dow" -> time -> time.getDayOfWeek().getValue() % 7;
            case "isodow" -> time -> time.getDayOfWeek().getValue();
            case "hour" -> LocalDateTime::getHour;
            case "minute" -> LocalDateTime::getMinute;
            default -> ofInterval(unit).compose(time -> Interval.of(time.toLocalTime()));
        };
    }

    private static Function<Interval, Number> ofInterval(String unit) throws ValueException {
        return switch (unit) {
            // A year counts as 365.25 days, which is 126 hours more than twelve months.
            case "epoch" -> span -> seconds(span.length().plusHours(span.months() / 12 * 126L));
            case "year" -> span -> span.months() / 12;
            case "month" -> span -> span.months() % 12;
            case "day" -> Interval::days;
            case "hour" -> span -> seconds(span.time()).longValue() / 3600;
            case "minute" -> span -> seconds(span.time()).longValue() / 60 % 60;
            case "second" -> TimeFields::secondOfMinute;
            case "millisecond" -> span -> secondOfMinute(span).movePointRight(3);
            case "microsecond" -> span -> secondOfMinute(span).movePointRight(6).longValue();
            default -> throw new ValueException(NO_UNIT);
        };
    }

    static UnaryOperator<LocalDateTime> truncation(String name) throws ValueException {
        String unit = unit(name);
        UnaryOperator<LocalDate> firstDay = switch (unit) {
            case "millennium" -> day -> LocalDate.of(Math.floorDiv(day.getYear() - 1, 1000) * 1000 + 1, 1, 1);
            case "century" -> day -> LocalDate.of(Math.floorDiv(day.getYear() - 1, 100) * 100 + 1, 1, 1);
            case "decade" -> day -> LocalDate.of(Math.floorDiv(day.getYear(), 10) * 10, 1, 1);
            case "year" -> day -> day.withDayOfYear(1);
            case "quarter" -> day -> day.with(IsoFields.DAY_OF_QUARTER, 1);
            case "month" -> day -> day.withDayOfMonth(1);
            case "week" -> day -> day.with(DayOfWeek.MONDAY);
            default -> null;
        };
        if (firstDay != null) {
            return time -> firstDay.apply(time.toLocalDate()).atStartOfDay();
        }
        ChronoUnit length = LENGTHS.get(unit);
        Operands.require(length != null, NO_UNIT);
        return time -> time.truncatedTo(length);
    }

    /** Counts periods from 1, and back from -1. */
    private static int ordinal(int year, int years) {
        return Math.floorDiv(year - 1, years) + (year > 0 ? 1 : 0);
    }

    private static BigDecimal secondOfMinute(Interval span) {
        return Decimals.remainder(seconds(span.time()), BigDecimal.valueOf(60));
    }

    private static BigDecimal seconds(Duration time) {
        return Interval.seconds(time).setScale(time.toNanosPart() % 1000 == 0 ? 6 : 9, RoundingMode.UNNECESSARY);
    }
}
