package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sink.row.value.ColumnValues;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.history.Version;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.type.LogicalType;
import dev.millrace.rows.value.Times;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the four extra columns of a history table, which keeps each version of a row: the hashes of the key and of the row, and the two times between which the
 * version is valid. It also converts these times to and from the driver's values. One thread.
 */
public final class HistoryColumns {
    public final TableColumn key;
    public final TableColumn from;
    public final TableColumn to;
    public final TableColumn hash;

    private final SqlTypes types;
    private final ColumnValues values;
    private final ZoneId zone;

    public HistoryColumns(Catalog.Table table, SqlTypes types, RowRules rules) {
        this.key = require(table, History.KEY_HASH);
        this.from = require(table, History.FROM);
        this.to = require(table, History.TO);
        this.hash = require(table, History.ROW_HASH);
        this.types = types;
        this.values = rules.valuesFor(types);
        this.zone = rules.zone();
    }

    private static TableColumn require(Catalog.Table table, String name) {
        return Optional.ofNullable(table.column(name)).orElseThrow(() -> History.mismatch(table.name(), false));
    }

    /** Fails if a history would be written to a plain table, or plain rows to a history table. */
    static void requireSameKind(Catalog.Table table, Shape shape) {
        boolean hasHistory = History.COLUMNS.stream().allMatch(name -> table.column(name) != null);
        List<Column> hashes = shape.inputs().stream()
                .map(Shape.Input::column)
                .filter(column -> column.name().equalsIgnoreCase(History.KEY_HASH))
                .toList();
        boolean isMismatch = hasHistory
                ? hashes.isEmpty()
                : table.column(History.KEY_HASH) == null && hashes.stream().anyMatch(Column::key);
        if (isMismatch) {
            throw History.mismatch(table.name(), hasHistory);
        }
    }

    /** Returns the driver's value for a time of a {@link Version}; null for {@link Version#OPEN}. */
    public @Nullable Object toDriver(long micros) {
        try {
            return values.fit(from.type(), History.TIME, micros == Version.OPEN ? null : History.timeOf(micros));
        } catch (ValueException e) {
            throw unfit(e);
        }
    }

    /** Reverses {@link #toDriver}. */
    public long toMicros(@Nullable Object value) {
        try {
            return value == null
                    ? Version.OPEN
                    : (Long) LogicalType.MICRO_TIMESTAMP.toCarrier(Times.toInstant(value, zone));
        } catch (ValueException e) {
            throw unfit(e);
        }
    }

    public long read(ResultSet row, int column) throws SQLException {
        return toMicros(types.read(row, column, from.type()));
    }

    private static ConnectException unfit(ValueException cause) {
        return Code.TABLE_MISMATCH.error(
                "a time of a history {}; make {} and {} timestamps with microseconds",
                cause.reason(),
                History.FROM,
                History.TO);
    }
}
