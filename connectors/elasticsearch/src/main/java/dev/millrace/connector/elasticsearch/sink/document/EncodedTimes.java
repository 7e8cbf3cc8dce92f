package dev.millrace.connector.elasticsearch.sink.document;

import dev.millrace.connector.elasticsearch.sink.mapping.MappedField;
import dev.millrace.rows.type.LogicalType;
import java.time.Duration;
import java.util.Date;
import java.util.EnumSet;
import java.util.Set;

/** Writes dates, times and durations as the numbers that records have for them. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types are java.util.Date by contract.
final class EncodedTimes {

    private static final long MS_PER_DAY = Duration.ofDays(1).toMillis();

    /** Elasticsearch takes any number in a date field for milliseconds. */
    private static final Set<LogicalType> MISREAD_AS_MILLIS = EnumSet.of(
            LogicalType.CONNECT_DATE,
            LogicalType.DATE,
            LogicalType.MICRO_TIMESTAMP,
            LogicalType.NANO_TIMESTAMP,
            LogicalType.LOCAL_MICRO_TIMESTAMP,
            LogicalType.LOCAL_NANO_TIMESTAMP);

    private EncodedTimes() {}

    /** Returns whether a new field for this type is mapped as a plain number. */
    static boolean isMappedAsNumber(LogicalType type) {
        return type.isCount() && type != LogicalType.CONNECT_DATE && type != LogicalType.CONNECT_TIMESTAMP;
    }

    /** Returns whether the type has a number, and the field would not take it for another date. */
    static boolean fits(LogicalType type, MappedField field) {
        return type.isCount() && !(field.isDate() && MISREAD_AS_MILLIS.contains(type));
    }

    static Object number(LogicalType type, Object value) {
        if (value instanceof Date date) {
            return type == LogicalType.CONNECT_DATE ? Math.floorDiv(date.getTime(), MS_PER_DAY) : date.getTime();
        }
        return value;
    }
}
