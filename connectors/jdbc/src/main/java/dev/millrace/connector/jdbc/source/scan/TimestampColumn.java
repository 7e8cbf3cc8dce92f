package dev.millrace.connector.jdbc.source.scan;

import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;

/**
 * Converts instants to values of a scan's timestamp column.
 *
 * @param zone of a column that has none
 */
public record TimestampColumn(Kind kind, ZoneId zone, SourceDialect dialect) {

    public String valueAt(Instant instant) {
        return kind == Kind.TIMESTAMP_WITH_ZONE
                ? dialect.moment(instant)
                : text(LocalDateTime.ofInstant(instant, zone));
    }

    private String text(LocalDateTime time) {
        return kind == Kind.DATE ? dialect.day(time) : dialect.moment(time);
    }

    /** Returns the lowest value that a row can get at or after the instant. Columns cut off fractions, and local time goes back in autumn. */
    String lowestValueFrom(Instant instant) {
        Instant second = instant.truncatedTo(ChronoUnit.SECONDS);
        if (kind == Kind.TIMESTAMP_WITH_ZONE) {
            return dialect.moment(second);
        }
        LocalDateTime local = LocalDateTime.ofInstant(second, zone);
        ZoneOffsetTransition next = zone.getRules().nextTransition(second);
        if (next != null && next.getDateTimeAfter().isBefore(local)) {
            local = next.getDateTimeAfter();
        }
        return text(kind == Kind.DATE ? local.truncatedTo(ChronoUnit.DAYS) : local);
    }
}
