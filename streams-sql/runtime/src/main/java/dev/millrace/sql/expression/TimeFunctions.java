package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRulesProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Functions of dates, times and intervals, in the time zone UTC. */
final class TimeFunctions {

    static final String NAMES = """
            +, -, *, /, extract, date_part, date_trunc, date_bin, date, age, isfinite, timezone, to_char, to_date,
            to_timestamp, make_date, make_time, make_timestamp, make_timestamptz, make_interval,
            generate_series, months of, days of, time of, interval of""";

    static final LocalDateTime EPOCH = LocalDate.EPOCH.atStartOfDay();

    private static final int SECONDS_TO_2000 = 946_684_800;

    private TimeFunctions() {}

    static void declare(String name, Overloads is) {
        switch (name) {
            case "+" ->
                is.two("interval, interval: interval", Interval::plus)
                        .two("date, int: date; date, interval: timestamp; date, time: timestamp", TimeFunctions::plus)
                        .two("STAMP, interval: STAMP; time, interval: time", TimeFunctions::plus)
                        .two("int, date: date; interval, date: timestamp; time, date: timestamp", (a, b) -> plus(b, a))
                        .two("interval, STAMP: STAMP; interval, time: time", (a, b) -> plus(b, a));
            case "-" ->
                is.one("interval: interval", Interval::negated)
                        .two("interval, interval: interval", (Interval a, Interval b) -> a.plus(b.negated()))
                        .two(
                                "date, date: int",
                                (LocalDateTime a, LocalDateTime b) ->
                                        between(b, a).toDays())
                        .two("STAMP, STAMP: interval", (LocalDateTime a, LocalDateTime b) -> between(b, a))
                        .two("time, time: interval", (LocalTime a, LocalTime b) -> Duration.between(b, a))
                        .two("date, int: date", (Object date, Long days) -> plus(date, -days))
                        .two(
                                "date, interval: timestamp; STAMP, interval: STAMP; time, interval: time",
                                (Object time, Interval span) -> plus(time, span.negated()));
            case "*" ->
                is.two("interval, float8: interval", (Interval span, Double n) -> span.scaled(part -> part * n))
                        .two("float8, interval: interval", (Double n, Interval span) -> span.scaled(part -> part * n));
            case "/" -> is.two("interval, float8: interval", TimeFunctions::divide);
            case "extract" ->
                is.form("text, STAMP: numeric; text, date: numeric", TimeFunctions::extract)
                        .typed(TimeFields::extractedType)
                        .form("text, time: numeric; text, interval: numeric", TimeFunctions::extract)
                        .typed(TimeFields::extractedType);
            case "date_part" ->
                is.form("text, STAMP: float8; text, time: float8; text, interval: float8", TimeFunctions::extract);
            case "date_trunc" ->
                is.prepared("text, STAMP: STAMP", 1, a -> finite(TimeFields.truncation(a.text(0))))
                        .prepared(
                                "text, timestamptz, text: timestamptz", 1, a -> truncation(a.text(0), zone(a.text(2))));
            case "generate_series" ->
                is.form(
                        "STAMP, STAMP, interval: STAMP[]",
                        call -> call.many(3, a -> series(a, call.type(0).kind())));
            case "date_bin" -> is.prepared("interval, STAMP, STAMP: STAMP", 1, TimeFunctions::bins);
            case "date" -> is.one("date: date; STAMP: date", time -> time);
            case "age" -> is.two("STAMP, STAMP: interval", TimeFunctions::age).typed(call -> Types.named("interval"));
            case "isfinite" -> is.one("date: bool; STAMP: bool", (LocalDateTime time) -> !Operands.isInfinite(time));
            case "timezone" ->
                is.prepared("text, timestamptz: timestamp", 1, a -> shift(zone(a.text(0)), false))
                        .prepared("text, timestamp: timestamptz", 1, a -> shift(zone(a.text(0)), true));
            case "to_char" ->
                is.prepared("timestamptz, text: text", 0, a -> TimeFormat.writer(a.text(1), "UTC"))
                        .prepared("timestamp, text: text", 0, a -> TimeFormat.writer(a.text(1), ""))
                        .form(
                                "numeric, text: text; WHOLE, text: text; FLOAT, text: text",
                                call -> call.prepared(
                                        0,
                                        a -> NumberFormat.writer(
                                                a.text(1), call.type(0).kind())));
            case "to_date" -> is.prepared("text, text: date", 0, a -> TimeFormat.reader(a.text(1)));
            case "to_timestamp" ->
                is.one("float8: timestamptz", TimeFunctions::ofEpoch)
                        .prepared("text, text: timestamptz", 0, a -> TimeFormat.reader(a.text(1)));
            case "make_date" -> is.many("int, int, int: date", TimeFunctions::day);
            case "make_time" ->
                is.many(
                        "int, int, float8: time",
                        a -> LocalTime.ofNanoOfDay(clock(a, 0).toNanos()));
            case "make_timestamp", "make_timestamptz" ->
                is.many("int, int, int, int, int, float8: " + name.replace("make_", ""), a -> day(a).plus(clock(a, 3)));
            case "make_interval" ->
                is.many("int=0, int=0, int=0, int=0, int=0, int=0, float8=0: interval", TimeFunctions::interval)
                        .typed(call -> Types.named("interval"));
            case "months of" -> is.one("interval: int", Interval::months);
            case "days of" -> is.one("interval: int", Interval::days);
            case "time of" -> is.one("interval: interval", Interval::time);
            case "interval of" ->
                is.many(
                        "bigint, bigint, interval: interval",
                        a -> new Interval(
                                Math.toIntExact((Long) a.get(0)),
                                Math.toIntExact((Long) a.get(1)),
                                ((Interval) a.get(2)).length()));
            default -> throw new AssertionError(name);
        }
    }

    /** Takes no abbreviation and no offset, which PostgreSQL reads with the opposite sign. */
    static ZoneId zone(String name) throws ValueException {
        if (name.equalsIgnoreCase("UTC") || name.equalsIgnoreCase("GMT")) {
            return ZoneOffset.UTC;
        }
        Set<String> known = ZoneRulesProvider.getAvailableZoneIds();
        String region = known.contains(name)
                ? name
                : known.stream().filter(name::equalsIgnoreCase).findAny().orElse("");
        Operands.require(region.contains("/"), "has no known time zone", "use UTC, or a region such as Europe/Berlin");
        return ZoneId.of(region);
    }

    static LocalDateTime toUtc(LocalDateTime local, ZoneId zone) {
        return LocalDateTime.ofInstant(
                local.atZone(zone).withLaterOffsetAtOverlap().toInstant(), ZoneOffset.UTC);
    }

    static Duration between(LocalDateTime start, LocalDateTime end) {
        Operands.requireRange(!Operands.isInfinite(start) && !Operands.isInfinite(end));
        return Duration.between(start.toLocalTime(), end.toLocalTime())
                .plusDays(ChronoUnit.DAYS.between(start.toLocalDate(), end.toLocalDate()));
    }

    private static Object plus(Object time, Object amount) {
        if (time instanceof LocalDateTime start && Operands.isInfinite(start)) {
            return start;
        }
        Interval span = Interval.of(amount instanceof Long days ? Duration.ofDays(days) : amount);
        return time instanceof LocalTime clock ? clock.plus(span.time()) : span.after((LocalDateTime) time);
    }

    private static Interval divide(Interval span, Double number) throws ValueException {
        double divisor = NumberFunctions.divisor(number);
        return span.scaled(part -> part / divisor);
    }

    private static Evaluator extract(Binding call) {
        return call.prepared(
                1, a -> TimeFields.extraction(a.text(0), call.type(1).kind()));
    }

    private static Binding.Unary<LocalDateTime> finite(UnaryOperator<LocalDateTime> function) {
        return time -> Operands.isInfinite(time) ? time : function.apply(time);
    }

    private static Binding.Unary<LocalDateTime> shift(ZoneId zone, boolean isLocal) {
        return finite(
                time -> isLocal ? toUtc(time, zone) : LocalDateTime.ofInstant(time.toInstant(ZoneOffset.UTC), zone));
    }

    /** A unit below a day keeps the offset, so an hour that the clocks repeat is two hours. */
    private static Binding.Unary<LocalDateTime> truncation(String unit, ZoneId zone) throws ValueException {
        UnaryOperator<LocalDateTime> truncation = TimeFields.truncation(unit);
        boolean keepsOffset = TimeFields.isOfClock(TimeFields.unit(unit));
        return finite(time -> {
            ZonedDateTime local = time.toInstant(ZoneOffset.UTC).atZone(zone);
            return toUtc(truncation.apply(local.toLocalDateTime()), keepsOffset ? local.getOffset() : zone);
        });
    }

    private static List<Object> series(Arguments a, ValueType kind) throws ValueException {
        LocalDateTime last = (LocalDateTime) a.get(1);
        Interval step = (Interval) a.get(2);
        int direction = Integer.signum(step.length().compareTo(Duration.ZERO));
        Operands.require(direction != 0, "is a step of zero");
        List<Object> times = new ArrayList<>();
        for (LocalDateTime time = (LocalDateTime) a.get(0);
                Integer.signum(time.compareTo(last)) != direction;
                time = step.after(time)) {
            Operands.requireGrowth(times.size());
            times.add(Operands.close(time, kind));
        }
        return times;
    }

    private static Binding.Unary<LocalDateTime> bins(Arguments a) throws ValueException {
        Duration stride = ((Interval) a.get(0)).toDuration();
        Operands.require(stride.compareTo(Duration.ZERO) > 0, "is a stride of zero or less", "make it positive");
        LocalDateTime origin = (LocalDateTime) a.get(2);
        BigDecimal seconds = Interval.seconds(stride);
        return finite(time -> {
            BigDecimal bin = Interval.seconds(between(origin, time)).divide(seconds, 0, RoundingMode.FLOOR);
            return origin.plus(stride.multipliedBy(bin.longValueExact()));
        });
    }

    /** Subtracts field by field, and borrows the days of the earlier month. */
    private static Interval age(LocalDateTime end, LocalDateTime start) {
        Duration length = between(start, end);
        if (length.isNegative()) {
            return age(/* end= */ start, /* start= */ end).negated();
        }
        int days =
                end.getDayOfMonth() - start.getDayOfMonth() - (end.toLocalTime().isBefore(start.toLocalTime()) ? 1 : 0);
        int months = (end.getYear() - start.getYear()) * 12 + end.getMonthValue() - start.getMonthValue();
        Duration time = Interval.of(length).time();
        return days < 0
                ? new Interval(months - 1, days + start.toLocalDate().lengthOfMonth(), time)
                : new Interval(months, days, time);
    }

    /** Counts from the year 2000, to round as PostgreSQL does. */
    private static LocalDateTime ofEpoch(double seconds) throws ValueException {
        if (Double.isInfinite(seconds)) {
            return seconds > 0 ? LocalDateTime.MAX : LocalDateTime.MIN;
        }
        return EPOCH.plusSeconds(SECONDS_TO_2000).plus(Interval.ofSeconds(seconds - SECONDS_TO_2000));
    }

    private static LocalDateTime day(Arguments a) {
        int year = a.integer(0);
        Operands.requireRange(year != 0);
        return LocalDateTime.of(year < 0 ? year + 1 : year, a.integer(1), a.integer(2), 0, 0);
    }

    private static Duration clock(Arguments a, int first) throws ValueException {
        double seconds = (Double) a.get(first + 2);
        Operands.requireRange(seconds >= 0 && seconds <= 60);
        return Interval.ofSeconds(seconds)
                .plusSeconds(
                        LocalTime.of(a.integer(first), a.integer(first + 1)).toSecondOfDay());
    }

    private static Interval interval(Arguments a) throws ValueException {
        return new Interval(
                Math.toIntExact(12L * a.integer(0) + a.integer(1)),
                Math.toIntExact(7L * a.integer(2) + a.integer(3)),
                Interval.ofSeconds((Double) a.get(6)).plusHours(a.integer(4)).plusMinutes(a.integer(5)));
    }
}
