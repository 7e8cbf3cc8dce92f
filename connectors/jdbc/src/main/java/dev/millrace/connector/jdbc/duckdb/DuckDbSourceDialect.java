package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.dialect.ColumnSize;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sql.ColumnType;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;

/** Reads DuckDB. Times come as text, since the driver loses infinity and 24:00, and shifts moments by the JVM's zone. */
record DuckDbSourceDialect(SqlTypes types) implements SourceDialect {
    @Override
    public String selected(String expression, ColumnType type) {
        return switch (type.kind()) {
            case ARRAY -> "list_transform(" + expression + ", lambda e: " + selected("e", type.single()) + ")";
            case JSON -> "CAST(" + expression + " AS JSON)";
            default -> DuckDbTypes.isText(type) ? asText(expression) : expression;
        };
    }

    /** Writes a moment in UTC. DuckDB's own text drops the seconds of a zone's offset. */
    @Override
    public String asText(String expression) {
        return """
                COALESCE(CASE WHEN typeof(%1$s) = 'TIMESTAMP WITH TIME ZONE'
                  THEN make_timestamp(epoch_us(CAST(%1$s AS TIMESTAMPTZ))) || '+00' END, CAST(%1$s AS VARCHAR))""".formatted(expression);
    }

    @Override
    public ColumnSize size(ResultSetMetaData columns, int column, String expression) throws SQLException {
        ColumnType type = types.type(columns, column);
        String sql = type.kind() == ColumnType.Kind.BYTES ? "octet_length(%s)" : "strlen(CAST(%s AS VARCHAR))";
        return new ColumnSize(ColumnSize.declaredBytes(columns, column, type), sql.formatted(expression));
    }

    /** The driver copies 2,048 rows onto the heap at once, whatever the fetch size. Steps of 1/16 put that many before a row of 128 KiB. */
    @Override
    public String countdown(String first) {
        return "unnest(range(16 * floor(%1$s)::BIGINT, -1, if(%1$s < 128, -16, -1))) / 16".formatted(first);
    }

    @Override
    public boolean seeksByRowValue() {
        return false;
    }
}
