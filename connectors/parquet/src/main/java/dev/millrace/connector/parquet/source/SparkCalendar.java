package dev.millrace.connector.parquet.source;

import dev.millrace.connector.parquet.type.LoadedType;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.type.ValueType;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import org.apache.kafka.connect.data.Schema;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Converts the old dates of files that Spark has written with Java's first calendar. That one is Julian before 1582, and has other
 * offsets of zones before 1900. The footer marks such files.
 */
final class SparkCalendar {
    private static final String PREFIX = "org.apache.spark.";
    private static final Instant CALENDARS_AGREE = Instant.parse("1900-01-02T00:00:00Z");
    private static final int CALENDARS_AGREE_JULIAN_DAY = 2_415_022;

    private final boolean hasOldCounts;
    private final boolean hasOldInt96;
    private final TimeZone zone;

    SparkCalendar(Map<String, String> footer) {
        String version = footer.get(PREFIX + "version");
        hasOldCounts =
                version != null && (version.matches("[12]\\..*") || footer.containsKey(PREFIX + "legacyDateTime"));
        hasOldInt96 =
                version != null && (version.matches("([12]|3\\.0)\\..*") || footer.containsKey(PREFIX + "legacyINT96"));
        zone = TimeZone.getTimeZone(footer.getOrDefault(PREFIX + "timeZone", "UTC"));
    }

    /** Returns the type with the dates that the writer has meant. */
    LoadedType adapt(PrimitiveType column, LoadedType type) {
        Schema schema = type.schema();
        ValueType kind = ConnectTypes.valueType(schema);
        boolean isInt96 = column.getPrimitiveTypeName() == PrimitiveTypeName.INT96;
        if (!(isInt96 ? hasOldInt96 : hasOldCounts) || (kind != ValueType.DATE && kind != ValueType.TIMESTAMP)) {
            return type;
        }
        return new LoadedType(schema, raw -> {
            Object value = type.toConnect().apply(raw);
            return mayBeOld(raw)
                    ? Objects.requireNonNull(
                            ConnectValues.toConnect(schema, meant(ConnectValues.toJava(schema, value))))
                    : value;
        });
    }

    private static boolean mayBeOld(Object raw) {
        return raw instanceof Binary int96
                ? int96.toByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN).getInt(Long.BYTES)
                        < CALENDARS_AGREE_JULIAN_DAY
                : ((Number) raw).longValue() < 0;
    }

    private @Nullable Object meant(@Nullable Object time) {
        if (time instanceof LocalDate date) {
            return local(date.atStartOfDay(ZoneOffset.UTC).toInstant(), TimeZone.getTimeZone("UTC"))
                    .toLocalDate();
        }
        return time instanceof Instant moment && moment.isBefore(CALENDARS_AGREE)
                ? local(moment, zone).atZone(zone.toZoneId()).toInstant()
                : time;
    }

    /** A leap day that only the Julian calendar has becomes March 1, as in Spark. */
    private static LocalDateTime local(Instant moment, TimeZone zone) {
        Calendar old = new GregorianCalendar(zone, Locale.ROOT);
        old.setTimeInMillis(moment.toEpochMilli());
        int year = old.get(Calendar.ERA) == GregorianCalendar.AD ? old.get(Calendar.YEAR) : 1 - old.get(Calendar.YEAR);
        return LocalDate.of(year, old.get(Calendar.MONTH) + 1, 1)
                .plusDays(old.get(Calendar.DAY_OF_MONTH) - 1L)
                .atTime(
                        old.get(Calendar.HOUR_OF_DAY),
                        old.get(Calendar.MINUTE),
                        old.get(Calendar.SECOND),
                        moment.get(ChronoField.NANO_OF_SECOND));
    }
}
