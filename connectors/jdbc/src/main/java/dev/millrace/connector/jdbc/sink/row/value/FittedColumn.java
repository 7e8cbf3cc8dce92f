package dev.millrace.connector.jdbc.sink.row.value;

import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.rows.contract.batch.ColumnVector;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The values of many rows for one column of a table. Immutable. */
public sealed interface FittedColumn {

    /** Returns the value at a row index, as the object that is passed to the driver. */
    @Nullable
    Object get(int row);

    record Boxed(@Nullable Object[] values) implements FittedColumn {

        @Override
        public @Nullable Object get(int row) {
            return values[row];
        }
    }

    /** @param vector has dates as days, and timestamps as microseconds in UTC, both since 1970 and within the years 1 to 9999 */
    record Primitive(ColumnType.Kind kind, ColumnVector vector) implements FittedColumn {

        @Override
        public @Nullable Object get(int row) {
            if (vector.isNull(row)) {
                return null;
            }
            return switch (kind) {
                case DATE -> LocalDate.ofEpochDay(vector.getLong(row));
                case TIMESTAMP -> moment(row).toLocalDateTime();
                case TIMESTAMP_WITH_ZONE -> moment(row);
                default -> vector.get(row);
            };
        }

        private OffsetDateTime moment(int row) {
            return Instant.EPOCH.plus(vector.getLong(row), ChronoUnit.MICROS).atOffset(ZoneOffset.UTC);
        }
    }
}
