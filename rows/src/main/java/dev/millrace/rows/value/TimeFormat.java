package dev.millrace.rows.value;

import dev.millrace.rows.ValueException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The formats of the times in a column. Immutable. */
public final class TimeFormat {

    /** The default format of timestamps. */
    public static final String ISO_8601 = "iso-8601";

    /** Formats that are no patterns. */
    private static final Set<String> NAMED = Set.of("epoch-ms", "epoch-s", "snowflake", ISO_8601);

    /** The time of a snowflake id of zero, in Twitter's epoch. */
    private static final long SNOWFLAKE_EPOCH_MS = 1288834974657L;

    /** The bits below the time in a snowflake id: machine, data centre and sequence number. */
    private static final int SNOWFLAKE_TIME_SHIFT = 22;

    /** Lower ids were counted one by one, before 4 November 2010, and contain no time. */
    private static final long SNOWFLAKE_ID_MIN = 29_700_859_247L;

    /** Each throws a {@link DateTimeException} for text of another format. */
    private final List<Function<String, WrittenTime>> parsers;

    private final ZoneId zone;
    private final String problem;
    private final boolean isIsoFirst;

    private TimeFormat(List<String> formats, ZoneId zone) {
        this.parsers = formats.stream().map(TimeFormat::parser).toList();
        this.zone = zone.normalized();
        this.isIsoFirst = formats.get(0).equals(ISO_8601);
        this.problem = "is no time as " + String.join(" or ", formats) + hint(formats);
    }

    /**
     * Returns a format.
     *
     * @param format {@code epoch-ms}, {@code epoch-s}, {@code snowflake}, {@code iso-8601} or a pattern of {@link
     *     DateTimeFormatter}; a date without a time means its first moment
     * @param zone for times without zone and offset
     * @throws IllegalArgumentException for any other text
     */
    public static TimeFormat of(String format, ZoneId zone) {
        return firstOf(List.of(format), zone);
    }

    /**
     * Returns the first format of a list that fits, for each text.
     *
     * @param formats not empty
     */
    public static TimeFormat firstOf(List<String> formats, ZoneId zone) {
        try {
            return new TimeFormat(formats, zone);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + String.join(",", formats)
                            + "' is neither epoch-ms, epoch-s, snowflake, iso-8601 nor a pattern: " + e.getMessage(),
                    e);
        }
    }

    /** Returns the offset of a time in ISO 8601 that has none; null if it depends on the day, or if another format comes first. */
    public @Nullable ZoneOffset offsetOfIsoTimes() {
        return isIsoFirst && zone instanceof ZoneOffset offset ? offset : null;
    }

    public WrittenTime read(String text) throws ValueException {
        for (Function<String, WrittenTime> parser : parsers) {
            try {
                return parser.apply(text);
            } catch (DateTimeException e) {
                // The next one may fit.
            }
        }
        throw new ValueException(problem);
    }

    /**
     * Returns the moment of a time.
     *
     * @throws ValueException for a time that the zone's clocks skip
     */
    public Instant instant(WrittenTime time) throws ValueException {
        return Times.toInstant(time.local(), time.zone() == null ? zone : time.zone());
    }

    private static Function<String, WrittenTime> parser(String format) {
        return switch (format) {
            case "epoch-ms" -> text -> inUtc(Instant.ofEpochMilli(number(text)));
            case "epoch-s" -> text -> inUtc(Instant.ofEpochSecond(number(text)));
            case "snowflake" -> text -> inUtc(snowflakeTime(number(text)));
            case ISO_8601 -> WrittenTime::ofIso;
            default -> {
                DateTimeFormatter formatter = strict(format);
                yield text -> WrittenTime.of(formatter.parse(text));
            }
        };
    }

    private static String hint(List<String> formats) {
        if (formats.equals(List.of(ISO_8601))) {
            return "; the field's format can be set, for example to dd/MM/yyyy or MM/dd/yyyy";
        }
        boolean lacksHalfOfDay =
                formats.stream().anyMatch(format -> !NAMED.contains(format) && format.matches("[^a]*[hK][^a]*"));
        return lacksHalfOfDay ? "; hh counts 12 hours and needs the letter a for AM or PM, while HH counts 24" : "";
    }

    /**
     * Splits a list of formats. A single format may contain commas, but never two years.
     *
     * @param text one or more formats, separated by commas
     */
    public static List<String> split(String text) {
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

    private static long number(String text) {
        try {
            return Long.parseLong(NumberSymbols.PLAIN.wholePlain(text));
        } catch (NumberFormatException e) {
            throw new DateTimeException("no whole number", e);
        }
    }

    private static Instant snowflakeTime(long id) {
        if (id < SNOWFLAKE_ID_MIN) {
            throw new DateTimeException("an id without a time");
        }
        return Instant.ofEpochMilli((id >> SNOWFLAKE_TIME_SHIFT) + SNOWFLAKE_EPOCH_MS);
    }

    private static WrittenTime inUtc(Instant instant) {
        return new WrittenTime(LocalDateTime.ofInstant(instant, ZoneOffset.UTC), ZoneOffset.UTC);
    }
}
