package dev.millrace.connector.csv.source.row;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The format of times in a column. Implementations are immutable. */
@FunctionalInterface
public interface TimeFormat {

    /** The default format of timestamps. */
    String ISO_8601 = "iso-8601";

    /** Formats that are no patterns. */
    Set<String> NAMED = Set.of("epoch-ms", "epoch-s", "snowflake", ISO_8601);

    /** The time of a snowflake id of zero, in Twitter's epoch. */
    long SNOWFLAKE_EPOCH_MS = 1288834974657L;
    /** The bits below the time in a snowflake id: machine, data centre and sequence number. */
    int SNOWFLAKE_TIME_SHIFT = 22;
    /** Lower ids were counted one by one, before 4 November 2010, and contain no time. */
    long SNOWFLAKE_ID_MIN = 29_700_859_247L;

    /** Returns milliseconds since the epoch. */
    long epochMs(String text) throws MalformedRowException;

    /** Returns days since the epoch. For text with an offset, the written day: another zone could change it. */
    default long epochDay(String text) throws MalformedRowException {
        return Math.floorDiv(epochMs(text), TimeUnit.DAYS.toMillis(1));
    }

    /**
     * Returns a format.
     *
     * @param format {@code epoch-ms}, {@code epoch-s}, {@code snowflake}, {@code iso-8601} or a pattern of {@link
     *     DateTimeFormatter}; a date without a time means its first moment
     * @param zone for times without zone and offset
     * @throws IllegalArgumentException for any other text
     */
    static TimeFormat of(String format, ZoneId zone) {
        return switch (format) {
            case "epoch-ms" -> text -> number(text, format);
            case "epoch-s" ->
                text -> {
                    try {
                        return Math.multiplyExact(number(text, format), 1000L);
                    } catch (ArithmeticException e) {
                        throw new MalformedRowException("is no time as " + format);
                    }
                };
            case "snowflake" ->
                text -> {
                    long id = number(text, format);
                    if (id < SNOWFLAKE_ID_MIN) {
                        throw new MalformedRowException("is no time as " + format);
                    }
                    return (id >> SNOWFLAKE_TIME_SHIFT) + SNOWFLAKE_EPOCH_MS;
                };
            case ISO_8601 ->
                new OfCalendar(
                        WrittenTime::ofIso,
                        zone,
                        "is no time as iso-8601; the field's format can be set, for example to dd/MM/yyyy or MM/dd/yyyy");
            default -> {
                DateTimeFormatter formatter = strict(format);
                yield new OfCalendar(text -> WrittenTime.of(formatter.parse(text)), zone, "is no time as " + format);
            }
        };
    }

    /**
     * Returns the first format of a list that fits, for each text.
     *
     * @param formats not empty
     */
    static TimeFormat firstOf(List<String> formats, ZoneId zone) {
        if (formats.size() == 1) {
            return of(formats.get(0), zone);
        }
        return new FirstOf(
                formats.stream().map(format -> of(format, zone)).toList(),
                "is no time as " + String.join(" or ", formats));
    }

    /**
     * Splits a list of formats. A single format may contain commas, but never two years.
     *
     * @param text one or more formats, separated by commas
     */
    static List<String> split(String text) {
        List<String> formats = Arrays.stream(text.split(",")).map(String::strip).toList();
        boolean areWhole = formats.stream().allMatch(format -> NAMED.contains(format) || format.matches(".*[yu].*"));
        return areWhole ? formats : List.of(text);
    }

    /** Strict, so that the 30th of February is an error, not the 28th. */
    private static DateTimeFormatter strict(String pattern) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                // "yyyy" is a year of an era, which strict resolving wants to be told.
                .parseDefaulting(ChronoField.ERA, 1)
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
    }

    private static long number(String text, String format) throws MalformedRowException {
        try {
            return Long.parseLong(NumberSymbols.PLAIN.wholePlain(text));
        } catch (NumberFormatException e) {
            throw new MalformedRowException("is no time as " + format);
        }
    }

    /** Years, months and days, with an optional time. */
    record OfCalendar(Function<String, WrittenTime> parse, ZoneId zone, String problem) implements TimeFormat {

        @Override
        public long epochMs(String text) throws MalformedRowException {
            try {
                return written(text).epochMs(zone);
            } catch (ArithmeticException e) {
                throw new MalformedRowException(problem);
            }
        }

        @Override
        public long epochDay(String text) throws MalformedRowException {
            return written(text).local().toLocalDate().toEpochDay();
        }

        private WrittenTime written(String text) throws MalformedRowException {
            try {
                return parse.apply(text);
            } catch (DateTimeException e) {
                throw new MalformedRowException(problem);
            }
        }
    }

    /** Several formats, in the order in which they are tried. */
    record FirstOf(List<TimeFormat> formats, String problem) implements TimeFormat {

        private interface Reading {
            long of(TimeFormat format) throws MalformedRowException;
        }

        @Override
        public long epochMs(String text) throws MalformedRowException {
            return first(format -> format.epochMs(text));
        }

        @Override
        public long epochDay(String text) throws MalformedRowException {
            return first(format -> format.epochDay(text));
        }

        private long first(Reading reading) throws MalformedRowException {
            for (TimeFormat format : formats) {
                try {
                    return reading.of(format);
                } catch (MalformedRowException e) {
                    // The next one may fit.
                }
            }
            throw new MalformedRowException(problem);
        }
    }
}
