package dev.millrace.connector.storage.sink.row;

import dev.millrace.connector.support.BadRowException;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;

/** Names the folders for a record's time. Immutable. */
public final class TimeFolders {

    /** Returns a record's time in milliseconds since the epoch. */
    public interface Source {
        long of(SinkRecord record) throws BadRowException;
    }

    private static final Pattern QUOTED_OR_YEAR = Pattern.compile("'[^']*'|Y");

    private final DateTimeFormatter format;
    private final ZoneId zone;
    private final long durationMs;
    private final Source source;

    /**
     * @param pattern as in Joda-Time, where Y is the calendar year
     * @param durationMs less than 1 for no rounding
     * @throws IllegalArgumentException for an invalid pattern
     */
    public TimeFolders(String pattern, ZoneId zone, long durationMs, Source source) {
        if (pattern.replaceAll("'[^']*'", "'").matches(".*\\p{Alpha}=.*")) {
            throw new IllegalArgumentException("the letters before = would stand for parts of a date");
        }
        this.format = DateTimeFormatter.ofPattern(
                QUOTED_OR_YEAR
                        .matcher(pattern)
                        .replaceAll(match -> match.group().equals("Y") ? "y" : "$0"),
                Locale.US);
        this.zone = zone;
        this.durationMs = Math.max(1, durationMs);
        this.source = source;
    }

    public static long recordTime(SinkRecord record) throws BadRowException {
        if (record.timestamp() == null) {
            throw new BadRowException("the record has no timestamp, which the name of its file needs");
        }
        return record.timestamp();
    }

    /** @param zone of dates and times that have none */
    public static Source fieldTime(String name, ZoneId zone) {
        return record -> {
            SchemaAndValue field = Fields.find(record.value(), name);
            try {
                Object time = field == null ? null : ConnectValues.toJava(field.schema(), field.value());
                if (time == null) {
                    throw ValueException.of("is null or missing, but {path.format} needs its time");
                }
                return time instanceof Number
                        ? Numbers.toInt64(time)
                        : Times.toInstant(time, zone).toEpochMilli();
            } catch (ValueException e) {
                throw new BadRowException(e.in(name));
            } catch (ArithmeticException e) {
                throw new BadRowException(new ValueException("is beyond the range of timestamps").in(name));
            }
        };
    }

    /** Returns the folders of any time, such as {@code day=*}. */
    List<String> glob() {
        return Stream.of(format.format(Instant.EPOCH.atZone(zone)).split("/"))
                .filter(name -> !name.isEmpty())
                .map(name -> PathSegment.escaped(name.substring(0, name.indexOf('=') + 1), PathSegment::isPlain) + "*")
                .toList();
    }

    /** Returns the names of the folders, the highest first. */
    List<String> of(SinkRecord record) throws BadRowException {
        long epochMs = source.of(record);
        ZonedDateTime time = Instant.ofEpochMilli(epochMs).atZone(zone);
        // Rounds on the zone's clocks, so that a day begins at their midnight also when they are changed.
        long excessMs = Math.floorMod(epochMs + time.getOffset().getTotalSeconds() * 1000L, durationMs);
        String path = format.format(time.with(time.toLocalDateTime().minus(Duration.ofMillis(excessMs))));
        return Stream.of(path.split("/")).filter(name -> !name.isEmpty()).toList();
    }
}
