package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.sink.row.ColumnarRows;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.value.FittedColumn;
import dev.millrace.connector.jdbc.sql.ColumnType;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBLogicalType;
import org.duckdb.DuckDBTableFunction;
import org.duckdb.DuckDBTableFunctionBindInfo;
import org.duckdb.DuckDBTableFunctionCallInfo;
import org.duckdb.DuckDBTableFunctionInitInfo;
import org.duckdb.DuckDBWritableVector;

/** A table function that gives rows to a statement. It takes half the time of the appender, which runs an INSERT for each 2,048 rows. */
final class BatchFunction implements DuckDBTableFunction<Object, Object, Object> {
    private static final long CHUNK_BYTES_MAX = 8 << 20;

    private final String name = "millrace_" + UUID.randomUUID().toString().replace('-', '_');

    /** The rows that the statement has yet to read, which it may do on any thread. */
    private volatile List<SinkRow> rows = List.of();

    /**
     * Runs a statement, and returns the number of rows that it has changed. It may read the table millrace_batch once, whose columns are c0, c1
     * and so on, ordinality, and equal_rows, which is -1 unless the row deletes by its values. A BLOB is in Base64.
     */
    int execute(Connection connection, String sql, List<SinkRow> batch) throws SQLException {
        // A rollback or a closed file loses the function. Registering it twice has no effect.
        DuckDBFunctions.tableFunction().withName(name).withFunction(this).register(connection);
        DuckDBDriver.clearFunctionsRegistry();
        rows = batch;
        try (var statement = connection.createStatement()) {
            return statement.executeUpdate("WITH millrace_batch AS (FROM " + name + "() WITH ORDINALITY) " + sql);
        } finally {
            rows = List.of();
        }
    }

    @Override
    public Object bind(DuckDBTableFunctionBindInfo info) throws SQLException {
        for (int i = 0; i < rows.get(0).values().length; i++) {
            try (var type = type(rows.get(0).target().columns().get(i).type(), i)) {
                info.addResultColumn("c" + i, type);
            }
        }
        info.addResultColumn("equal_rows", Long.class).setCardinality(rows.size(), true);
        return this;
    }

    /** Infinity is text, and so are the values by which a repair deletes. */
    private DuckDBLogicalType type(ColumnType type, int column) throws SQLException {
        boolean isText = rows.get(0).action() == SinkRow.Action.DELETE || (type.isDated() && hasText(column));
        String declared = isText || type.name().endsWith("]") ? "" : type.name().replace(' ', '_');
        return switch (declared.split("\\(", 2)[0]) {
            case "DECIMAL" -> DuckDBLogicalType.decimal(type.size(), type.scale());
            case "TINYINT", "SMALLINT", "INTEGER", "BIGINT" -> DuckDBLogicalType.of(DuckDBColumnType.BIGINT);
            case "BOOLEAN", "FLOAT", "DOUBLE", "DATE", "TIMESTAMP", "TIMESTAMP_WITH_TIME_ZONE" ->
                DuckDBLogicalType.of(DuckDBColumnType.valueOf(declared));
            default -> DuckDBLogicalType.of(DuckDBColumnType.VARCHAR);
        };
    }

    private boolean hasText(int column) {
        boolean isPrimitive = rows instanceof ColumnarRows all
                && all.blocks().stream()
                        .allMatch(block -> block.columns().get(column) instanceof FittedColumn.Primitive);
        return !isPrimitive && rows.stream().anyMatch(row -> row.values()[column] instanceof String);
    }

    @Override
    public Object init(DuckDBTableFunctionInitInfo info) {
        return this;
    }

    /** Goes row by row, since a pass for each column would miss the processor's cache each time. */
    @Override
    public long apply(DuckDBTableFunctionCallInfo info, DuckDBDataChunkWriter chunk) {
        List<SinkRow> next = rows.subList(0, (int) Math.min(rows.size(), chunk.capacity()));
        int columns = (int) chunk.columnCount() - 1;
        byte[][][] texts = new byte[columns][next.size()][];
        int count = 0;
        for (long bytes = 0; count < next.size() && bytes < CHUNK_BYTES_MAX; count++) {
            SinkRow row = next.get(count);
            bytes += row.heapBytes();
            for (int column = 0; column < columns; column++) {
                set(chunk.vector(column), texts[column], count, row, column);
            }
            chunk.vector(columns).setLong(count, row.deletesByValues() ? row.equalRows() : -1);
        }
        for (int column = 0; column < columns; column++) {
            if (chunk.vector(column).getType() == DuckDBColumnType.VARCHAR) {
                chunk.vector(column).setStringUtf8Batch(0, Arrays.copyOf(texts[column], count));
            }
        }
        rows = rows.subList(count, rows.size());
        return count;
    }

    private static void set(DuckDBWritableVector vector, byte[][] texts, int i, SinkRow row, int column) {
        Object value = row.values()[column];
        if (value == null) {
            vector.setNull(i);
            return;
        }
        switch (vector.getType()) {
            case BOOLEAN -> vector.setBoolean(i, (Boolean) value);
            case BIGINT -> vector.setLong(i, ((Number) value).longValue());
            case FLOAT -> vector.setFloat(i, (Float) value);
            case DOUBLE -> vector.setDouble(i, (Double) value);
            case DECIMAL -> vector.setBigDecimal(i, (BigDecimal) value);
            case DATE -> vector.setDate(i, (LocalDate) value);
            case TIMESTAMP -> vector.setTimestamp(i, (LocalDateTime) value);
            case TIMESTAMP_WITH_TIME_ZONE -> vector.setOffsetDateTime(i, (OffsetDateTime) value);
            default ->
                texts[i] = row.target().columns().get(column).type().name().equals("BLOB")
                        ? Base64.getEncoder().encode((byte[]) value)
                        : DuckDbTypes.text(value).getBytes(StandardCharsets.UTF_8);
        }
    }
}
