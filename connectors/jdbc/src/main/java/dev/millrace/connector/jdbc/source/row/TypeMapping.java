package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.source.dialect.ResultType;
import dev.millrace.connector.values.LogicalType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;

/**
 * Chooses the field type of a column.
 *
 * @param zone of moments that are stored without one
 */
public record TypeMapping(NumericMapping numeric, TimestampGranularity granularity, ZoneId zone) {

    /** These two stand for PostgreSQL's infinities, which its driver returns as the extreme years of java.time. */
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");

    private static final Instant LAST = Instant.parse("9999-12-31T00:00:00Z");

    FieldType fieldType(ResultType column) {
        FieldType type =
                switch (column.kind()) {
                    case BOOLEAN -> FieldType.unchanged(SchemaBuilder.bool());
                    case INT8 -> FieldType.unchanged(SchemaBuilder.int8());
                    case INT16 -> FieldType.unchanged(SchemaBuilder.int16());
                    case INT32 -> FieldType.unchanged(SchemaBuilder.int32());
                    case INT64 -> FieldType.unchanged(SchemaBuilder.int64());
                    case FLOAT32 -> FieldType.unchanged(SchemaBuilder.float32());
                    case FLOAT64 -> FieldType.unchanged(SchemaBuilder.float64());
                    case DECIMAL -> numeric.fieldType(column);
                    case TEXT -> FieldType.unchanged(SchemaBuilder.string());
                    case JSON -> FieldType.unchanged(LogicalType.JSON.builder());
                    case BYTES -> FieldType.unchanged(SchemaBuilder.bytes());
                    case DATE ->
                        FieldType.of(
                                org.apache.kafka.connect.data.Date.builder(),
                                LocalDate.class,
                                date -> Date.from(instant(date.atStartOfDay(), ZoneOffset.UTC)));
                    case TIME -> FieldType.of(Time.builder(), LocalTime.class, TypeMapping::timeOfDay);
                    case TIME_WITH_ZONE ->
                        FieldType.of(
                                Time.builder(),
                                OffsetTime.class,
                                time -> timeOfDay(time.withOffsetSameInstant(ZoneOffset.UTC)
                                        .toLocalTime()));
                    case TIMESTAMP, TIMESTAMP_WITH_ZONE ->
                        granularity.fieldType().after(this::instant);
                };
        return column.array() ? type.asArray() : type;
    }

    private static Date timeOfDay(LocalTime time) {
        return Date.from(time.atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC));
    }

    private Instant instant(Object moment) {
        return moment instanceof OffsetDateTime zoned
                ? instant(zoned.toLocalDateTime(), zoned.getOffset())
                : instant((LocalDateTime) moment, zone);
    }

    private static Instant instant(LocalDateTime time, ZoneId zone) {
        return switch (time.getYear()) {
            case Year.MIN_VALUE -> FIRST;
            case Year.MAX_VALUE -> LAST;
            default -> time.atZone(zone).toInstant();
        };
    }
}
