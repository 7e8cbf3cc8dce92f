package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.connector.jdbc.sql.SpecialDate;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Times;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.Date;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the field type of a column.
 *
 * @param zone of moments that are stored without one
 * @param hasInfiniteDates whether dates have a type that holds PostgreSQL's infinities
 */
public record TypeMapping(
        NumericMapping numeric, TimestampGranularity granularity, ZoneId zone, boolean hasInfiniteDates) {
    /** These two stand in for PostgreSQL's infinities. */
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

    private static final Instant LAST = Instant.parse("9999-12-31T00:00:00Z");

    public TypeMapping {
        zone = zone.normalized();
    }

    public TypeMapping(NumericMapping numeric, TimestampGranularity granularity, ZoneId zone) {
        this(numeric, granularity, zone, false);
    }

    /** Returns the mapping whose fields have no stand-ins for values. */
    TypeMapping exact() {
        return new TypeMapping(
                numeric == NumericMapping.EXACT ? numeric : NumericMapping.NONE,
                granularity.keepsLocalTimes() ? TimestampGranularity.EXACT_LOCAL : TimestampGranularity.EXACT,
                zone,
                granularity.keepsLocalTimes());
    }

    boolean keepsTimes() {
        return granularity == TimestampGranularity.EXACT || granularity.keepsLocalTimes();
    }

    FieldType fieldType(ColumnType column) {
        return switch (column.kind()) {
            case BOOLEAN -> FieldType.unchanged(SchemaBuilder.bool());
            case WHOLE_NUMBER -> FieldType.unchanged(new SchemaBuilder(ConnectSchema.schemaType(column.javaClass())));
            case ARRAY -> fieldType(column.single()).asArray();
            case FLOAT32 -> FieldType.unchanged(SchemaBuilder.float32());
            case FLOAT64 -> FieldType.unchanged(SchemaBuilder.float64());
            case DECIMAL -> numeric.fieldType(column);
            case TEXT, PADDED_TEXT, BITS, INTERVAL, ENUM, UUID, OTHER -> FieldType.unchanged(SchemaBuilder.string());
            case JSON -> FieldType.unchanged(ConnectTypes.builder(LogicalType.JSON));
            case BYTES, PADDED_BYTES -> FieldType.unchanged(SchemaBuilder.bytes());
            case DATE ->
                hasInfiniteDates
                        ? infiniteDates()
                        : new FieldType(ConnectTypes.builder(LogicalType.CONNECT_DATE), this::date);
            case TIME ->
                keepsTimes()
                        ? FieldType.exact(LogicalType.ISO_TIME)
                        : FieldType.of(Time.builder(), LocalTime.class, TypeMapping::timeOfDay);
            case TIME_WITH_ZONE ->
                keepsTimes()
                        ? FieldType.exact(LogicalType.ZONED_TIME)
                        : FieldType.of(Time.builder(), OffsetTime.class, TypeMapping::timeOfDayInUtc);
            case TIMESTAMP, TIMESTAMP_WITH_ZONE -> {
                if (granularity.keepsLocalTimes() && column.kind() == Kind.TIMESTAMP) {
                    FieldType local = FieldType.exact(LogicalType.ISO_TIMESTAMP);
                    yield new FieldType(local.schema(), value -> localTimestamp(value, local.conversion()));
                }
                FieldType instants = granularity.fieldType(zone);
                yield new FieldType(instants.schema(), value -> timestamp(value, instants.conversion()));
            }
        };
    }

    /** This is a number like Connect's date, so a schema registry takes both in one topic. */
    private FieldType infiniteDates() {
        FieldType days = FieldType.exact(LogicalType.DATE);
        return new FieldType(
                days.schema(),
                value -> days.conversion()
                        .apply(
                                value == SpecialDate.INFINITY
                                        ? Times.INFINITY
                                        : value == SpecialDate.NEGATIVE_INFINITY ? Times.NEGATIVE_INFINITY : value));
    }

    private Object date(Object value) {
        if (value instanceof SpecialDate special) {
            return standIn(special, instant -> Date.from((Instant) instant));
        }
        LocalDate date = (LocalDate) value;
        return date.toEpochDay() == (int) date.toEpochDay()
                ? Date.from(date.atStartOfDay().toInstant(ZoneOffset.UTC))
                : Inexact.UNFIT;
    }

    private static Object timeOfDay(LocalTime time) {
        Date millis = Date.from(time.atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC));
        return Times.fractionDigits(time.get(ChronoField.NANO_OF_SECOND)) > TimestampGranularity.MILLIS
                ? new Inexact(millis, Loss.FRACTION)
                : millis;
    }

    private static Object timeOfDayInUtc(OffsetTime time) {
        Object utc = timeOfDay(time.withOffsetSameInstant(ZoneOffset.UTC).toLocalTime());
        return time.getOffset().equals(ZoneOffset.UTC) ? utc : Inexact.of(utc, Loss.OFFSET);
    }

    private Object timestamp(Object value, UnaryOperator<Object> ofInstant) {
        if (value instanceof OffsetDateTime zoned) {
            return ofInstant.apply(zoned.toInstant());
        }
        if (value instanceof LocalDateTime local) {
            if (zone instanceof ZoneOffset offset) {
                return ofInstant.apply(local.toInstant(offset));
            }
            ZonedDateTime zoned = local.atZone(zone);
            Object converted = ofInstant.apply(zoned.toInstant());
            return zoned.toLocalDateTime().equals(local) ? converted : changed(converted, Loss.SKIPPED_TIME);
        }
        if (keepsTimes() && value != SpecialDate.ZERO) {
            return value == SpecialDate.INFINITY ? Times.INFINITY : Times.NEGATIVE_INFINITY;
        }
        return standIn((SpecialDate) value, ofInstant);
    }

    /** A column of SQLite may have moments too. */
    private Object localTimestamp(Object value, UnaryOperator<Object> ofLocal) {
        if (value instanceof OffsetDateTime zoned) {
            return ofLocal.apply(LocalDateTime.ofInstant(zoned.toInstant(), zone));
        }
        return value instanceof LocalDateTime ? ofLocal.apply(value) : timestamp(value, ofLocal);
    }

    private Inexact standIn(SpecialDate special, UnaryOperator<Object> ofInstant) {
        return switch (special) {
            case INFINITY -> changed(ofInstant.apply(LAST), Loss.INFINITY);
            case NEGATIVE_INFINITY -> changed(ofInstant.apply(FIRST), Loss.INFINITY);
            case ZERO ->
                granularity == TimestampGranularity.EXACT_LOCAL_ZERO_NULL
                        ? new Inexact(null, Loss.ZERO_DATE_IN_TARGET)
                        : changed(null, Loss.ZERO_DATE);
        };
    }

    private Inexact changed(@Nullable Object converted, Loss loss) {
        return keepsTimes() ? Inexact.UNFIT : Inexact.of(converted, loss);
    }
}
