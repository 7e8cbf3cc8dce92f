package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.sql.SqlText;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;

/** Writes values as PostgreSQL reads them, whatever the session's DateStyle and time zone are. */
public final class PostgresText {

    private PostgresText() {}

    /** Writes one of the driver's values. */
    public static String of(Object value) {
        if (value instanceof LocalDateTime time) {
            return timestamp(time);
        }
        if (value instanceof OffsetDateTime time) {
            return timestamp(time);
        }
        if (value instanceof LocalDate date) {
            return withEra(ofEra(date), date);
        }
        return value instanceof byte[] bytes ? "\\x" + HexFormat.of().formatHex(bytes) : value.toString();
    }

    /** Writes a list of the driver's values, or of such lists. */
    public static String array(List<?> elements, char separator) {
        StringBuilder text = new StringBuilder("{");
        for (Object element : elements) {
            if (text.length() > 1) {
                text.append(separator);
            }
            if (element == null) {
                text.append("NULL");
            } else if (element instanceof Number) {
                text.append(element);
            } else if (!(element instanceof String) && element instanceof List<?> list) {
                text.append(array(list, separator));
            } else {
                text.append('"')
                        .append(of(element).replace("\\", "\\\\").replace("\"", "\\\""))
                        .append('"');
            }
        }
        return text.append('}').toString();
    }

    private static String timestamp(LocalDateTime time) {
        return withEra(SqlText.appendTime(ofEra(time.toLocalDate()), time.toLocalTime()), time.toLocalDate());
    }

    private static String timestamp(OffsetDateTime time) {
        OffsetDateTime utc = time.withOffsetSameInstant(ZoneOffset.UTC);
        return withEra(
                SqlText.appendTime(ofEra(utc.toLocalDate()), utc.toLocalTime()).append("+00"), utc.toLocalDate());
    }

    private static StringBuilder ofEra(LocalDate date) {
        return SqlText.date(date.getYear() > 0 ? date.getYear() : 1 - date.getYear(), date);
    }

    private static String withEra(StringBuilder text, LocalDate date) {
        return (date.getYear() > 0 ? text : text.append(" BC")).toString();
    }
}
