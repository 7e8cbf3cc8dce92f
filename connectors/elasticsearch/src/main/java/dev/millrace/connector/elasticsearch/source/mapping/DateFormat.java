package dev.millrace.connector.elasticsearch.source.mapping;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.value.Numbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses dates as the {@code format} of a mapping describes them: names of formats or patterns, separated by {@code ||}. The time
 * is UTC if a value has no zone. Immutable.
 */
final class DateFormat {

    /** The format of a date field without one. */
    static final String DEFAULT = "strict_date_optional_time||epoch_millis";

    private static final Pattern NAME = Pattern.compile("[a-z_]+");

    /** Formats that accept nothing but beginnings of an ISO 8601 time. */
    private static final Set<String> ISO = Set.of(
            "date_optional_time",
            "date_optional_time_nanos",
            "date_time",
            "date_time_no_millis",
            "date",
            "date_hour",
            "date_hour_minute",
            "date_hour_minute_second",
            "date_hour_minute_second_fraction",
            "date_hour_minute_second_millis",
            "year",
            "year_month",
            "year_month_day");

    private interface Parser {
        Instant parse(String text);
    }

    /** A year has four digits, which tells it from a number of milliseconds. */
    private static final DateTimeFormatter ISO_FORMATTER = formatter(new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR, 4, 4, SignStyle.NORMAL)
            .appendPattern("[-MM[-dd['T'HH[:mm[:ss]]]]]")
            .optionalStart()
            .appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true)
            .optionalEnd()
            .appendPattern("[XXXXX][XXX][XX][X]"));

    private final List<Parser> parsers;

    private DateFormat(List<Parser> parsers) {
        this.parsers = parsers;
    }

    /** Returns null for a format that only Elasticsearch knows. */
    static @Nullable DateFormat of(String formats) {
        List<Parser> parsers = new ArrayList<>();
        for (String format : formats.split("\\|\\|")) {
            Parser parser = parser(format.strip());
            if (parser == null) {
                return null;
            }
            parsers.add(parser);
        }
        return new DateFormat(parsers);
    }

    private static @Nullable Parser parser(String format) {
        String name = format.startsWith("strict_") ? format.substring("strict_".length()) : format;
        if (ISO.contains(name)) {
            return DateFormat::iso;
        }
        return switch (name) {
            case "epoch_millis" -> text -> sinceEpoch(text, 3);
            case "epoch_second" -> text -> sinceEpoch(text, 0);
            case "basic_date" -> pattern("yyyyMMdd");
            case "basic_date_time" -> pattern("yyyyMMdd'T'HHmmss.SSSX");
            case "basic_date_time_no_millis" -> pattern("yyyyMMdd'T'HHmmssX");
            default -> NAME.matcher(name).matches() ? null : pattern(format);
        };
    }

    private static @Nullable Parser pattern(String pattern) {
        try {
            DateTimeFormatter formatter = formatter(new DateTimeFormatterBuilder().appendPattern(pattern));
            return text -> instant(formatter.parse(text));
        } catch (IllegalArgumentException e) {
            return null; // Elasticsearch has accepted it, so it is none of Java's.
        }
    }

    /** @param digits the digits of the number that are a fraction of a second */
    private static Instant sinceEpoch(String text, int digits) {
        try {
            BigDecimal seconds = Numbers.toDecimal(text).movePointLeft(digits);
            BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
            return Instant.ofEpochSecond(
                    whole.longValueExact(),
                    seconds.subtract(whole).movePointRight(9).longValue());
        } catch (ValueException e) {
            throw new DateTimeException("no number", e);
        }
    }

    private static DateTimeFormatter formatter(DateTimeFormatterBuilder builder) {
        return builder.parseDefaulting(ChronoField.MONTH_OF_YEAR, 1)
                .parseDefaulting(ChronoField.DAY_OF_MONTH, 1)
                .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
                .parseDefaulting(ChronoField.MINUTE_OF_HOUR, 0)
                .parseDefaulting(ChronoField.SECOND_OF_MINUTE, 0)
                .toFormatter(Locale.ROOT);
    }

    private static Instant iso(String text) {
        return instant(ISO_FORMATTER.parse(text.replace(',', '.')));
    }

    private static Instant instant(TemporalAccessor time) {
        ZoneId zone = time.query(TemporalQueries.zone());
        return LocalDateTime.from(time)
                .atZone(zone == null ? ZoneOffset.UTC : zone)
                .toInstant();
    }

    /** @throws DateTimeException for a text in none of the formats */
    Instant parse(String text) {
        for (Parser parser : parsers) {
            try {
                return parser.parse(text);
            } catch (DateTimeException | ArithmeticException e) {
                // In another format, or in none.
            }
        }
        throw new DateTimeException("in none of the mapping's formats");
    }
}
