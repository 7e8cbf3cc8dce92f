package dev.millrace.sql.expression;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.type.ValueType;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.JulianFields;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the other texts of dates and times that PostgreSQL takes by default, where the month comes before the day. */
final class DateText {
    private static final String PROBLEM = "is no date or timestamp as 2024-03-01 10:15:30";
    private static final int LENGTH_MAX = 128;

    private static final String OFFSET =
            "(?: *(?<sign>[-+])(?<hours>\\d\\d??)(?::?(?<minutes>\\d\\d)(?::(?<seconds>\\d\\d))?)?(?![-\\d]))?";
    private static final String FRACTION = "(?:\\.(?<fraction>\\d*))?";
    private static final String HALF = "(?: *(?<half>[ap])m\\b)?";
    private static final Pattern CLOCK =
            Pattern.compile("(?:^|[\\s,]|(?<![a-z])t)(?<hour>\\d\\d?):(?<minute>\\d\\d?)(?::(?<second>\\d\\d?)"
                    + FRACTION + ")?+(?![\\d.:])" + HALF + OFFSET);

    /** Digits alone are a time only behind a whole date. */
    private static final Pattern SHORT_CLOCK = Pattern.compile(
            "(?<=\\d{6}|[-/]\\d{1,2}[-/]\\d{1,4})[ t](?<hour>\\d\\d)(?<minute>\\d\\d)(?:(?<second>\\d\\d)" + FRACTION
                    + ")?+(?![\\d.:])" + HALF + OFFSET);

    private static final Pattern REGION = Pattern.compile("[a-z]+/[a-z][-+/\\w]*");
    private static final Pattern ERA = Pattern.compile("\\b(?:bc|ad)\\b");
    private static final Pattern WEEKDAY =
            Pattern.compile("\\b(?:(?:sun|mon|tues|fri|thurs)(?:day)?|tue|weds?|wednesday|thur?|sat|saturday)\\b");
    private static final Pattern MONTH = Pattern.compile(
            "(?<![a-z])(?:"
                    + Stream.of(Month.values())
                            .map(month -> month + "|" + month.name().substring(0, 3))
                            .collect(Collectors.joining("|"))
                    + "|sept)(?![a-z])",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern WORD = Pattern.compile("\\b[a-z]+\\b");
    private static final Pattern SEPARATORS = Pattern.compile("[-/.,\\s]+");
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,8}) (\\d{1,8})(?: (\\d{1,8}))?");
    private static final Pattern JOINED = Pattern.compile("(\\d{2,7})(\\d\\d)(\\d\\d)");

    /** The common ones of PostgreSQL's abbreviations, with their hours. */
    private static final Map<String, Integer> ZONES = Stream.of("""
            z 0, zulu 0, ut 0, utc 0, gmt 0, wet 0, bst 1, cet 1, cest 2, eet 2, eest 3, hkt 8, jst 9, kst 9, aest 10, aedt 11,
            nzst 12, nzdt 13, adt -3, ast -4, edt -4, est -5, cdt -5, cst -6, mdt -6, mst -7, pdt -7, pst -8, akdt -8, akst -9,
            hst -10""".split(",\\s"))
            .map(zone -> zone.split(" ", 2))
            .collect(Collectors.toUnmodifiableMap(zone -> zone[0], zone -> Integer.valueOf(zone[1])));

    /** The text without the parts that have been read. */
    private String rest;

    private @Nullable ZoneId zone;
    private final @Nullable Duration clock;
    private final LocalDate date;

    private DateText(String text) throws ValueException {
        Operands.require(text.length() <= LENGTH_MAX, PROBLEM);
        rest = text.toLowerCase(Locale.ROOT);
        Matcher time = take(rest.contains(":") ? CLOCK : SHORT_CLOCK);
        zone = time == null ? null : offset(time);
        clock = time == null ? null : clock(time);
        Matcher region = zone == null ? take(REGION) : null;
        zone = region == null ? zone : TimeFunctions.zone(region.group());
        take(WEEKDAY);
        Matcher era = take(ERA);
        Matcher month = take(MONTH);
        Matcher abbreviation = zone == null ? take(WORD) : null;
        if (abbreviation != null) {
            Integer hours = ZONES.get(abbreviation.group());
            if (hours == null) {
                throw new ValueException(PROBLEM);
            }
            zone = ZoneOffset.ofHours(hours);
        }
        Operands.require(month != null || !rest.strip().startsWith("-"), PROBLEM);
        try {
            date = date(
                    SEPARATORS.matcher(rest).replaceAll(" ").strip(),
                    month,
                    era != null && era.group().equals("bc"));
        } catch (DateTimeException e) {
            throw new ValueException("is a day that does not exist");
        }
    }

    /** Returns the time in UTC for a type with a zone. Other types ignore the text's zone. */
    static LocalDateTime timestamp(String text, ValueType kind) throws ValueException {
        DateText read = new DateText(text);
        LocalDateTime local = read.date
                .atStartOfDay()
                .plus(read.clock == null || kind == ValueType.DATE ? Duration.ZERO : read.clock);
        return read.zone != null && kind == ValueType.TIMESTAMP ? TimeFunctions.toUtc(local, read.zone) : local;
    }

    /** Reads a time of day, with or without a date before it. Returns null for any other text. */
    static @Nullable Temporal time(String text) {
        try {
            DateText read = new DateText(
                    text.matches("(\\d\\d?:|\\d{4}(\\d\\d)?\\b(?![-/]\\d+[-/]))[^/]*") ? "1970-01-01 " + text : text);
            return read.clock == null || read.clock.toDays() > 0
                    ? null
                    : read.date
                            .atStartOfDay()
                            .plus(read.clock)
                            .atZone(Objects.requireNonNullElse(read.zone, ZoneOffset.UTC))
                            .withLaterOffsetAtOverlap();
        } catch (ValueException ofOtherForm) {
            return null;
        }
    }

    private @Nullable Matcher take(Pattern part) {
        Matcher found = part.matcher(rest);
        if (!found.find()) {
            return null;
        }
        rest = rest.substring(0, found.start()) + " " + rest.substring(found.end());
        return found;
    }

    private static Duration clock(Matcher time) throws ValueException {
        int hour = number(time, "hour");
        String half = time.group("half");
        String nanos = (Objects.toString(time.group("fraction"), "") + "000000000").substring(0, 9);
        Duration clock = Duration.ofHours(half == null ? hour : hour % 12 + (half.equals("p") ? 12 : 0))
                .plusMinutes(number(time, "minute"))
                .plusSeconds(number(time, "second"))
                .plusNanos(Long.parseLong(nanos));
        Operands.require(
                (half == null || hour <= 12)
                        && number(time, "minute") < 60
                        && number(time, "second") <= 60
                        && clock.compareTo(Duration.ofDays(1)) <= 0,
                "has no time of day from 00:00 to 24:00");
        return clock;
    }

    private static @Nullable ZoneOffset offset(Matcher time) {
        int sign = "-".equals(time.group("sign")) ? -1 : 1;
        return time.group("sign") == null
                ? null
                : ZoneOffset.ofHoursMinutesSeconds(
                        sign * number(time, "hours"), sign * number(time, "minutes"), sign * number(time, "seconds"));
    }

    private static int number(Matcher time, String group) {
        return Integer.parseInt(Objects.toString(time.group(group), "0"));
    }

    private static LocalDate date(String numbers, @Nullable Matcher month, boolean isBc) throws ValueException {
        if (month == null && numbers.startsWith("j") && numbers.matches("j\\d{1,9}")) {
            return LocalDate.EPOCH.with(JulianFields.JULIAN_DAY, Long.parseLong(numbers.substring(1)));
        }
        boolean isJoined = !numbers.contains(" ");
        Matcher fields = (isJoined ? JOINED : NUMBERS).matcher(numbers);
        Operands.require(fields.matches() && (month == null || fields.group(3) == null), PROBLEM);
        boolean yearLeads = isJoined || fields.group(1).length() > 2;
        int first = Integer.parseInt(fields.group(yearLeads ? 2 : 1));
        if (month != null) {
            String name = month.group().toUpperCase(Locale.ROOT);
            return year(fields.group(yearLeads ? 1 : 2), isBc)
                    .atMonth(Stream.of(Month.values())
                            .filter(each -> each.name().startsWith(name))
                            .findFirst()
                            .orElseThrow())
                    .atDay(first);
        } else if (fields.group(3) == null) {
            Operands.require(yearLeads && fields.group(2).length() == 3, PROBLEM);
            return year(fields.group(1), isBc).atDay(first);
        }
        return year(fields.group(yearLeads ? 1 : 3), isBc)
                .atMonth(first)
                .atDay(Integer.parseInt(fields.group(yearLeads ? 3 : 2)));
    }

    /** Two digits stand for 1970 to 2069. */
    private static Year year(String digits, boolean isBc) throws ValueException {
        int year = Integer.parseInt(digits);
        if (digits.length() <= 2 && !isBc) {
            return Year.of(year + (year < 70 ? 2000 : 1900));
        }
        Operands.require(year > 0, PROBLEM);
        return Year.of(isBc ? 1 - year : year);
    }
}
