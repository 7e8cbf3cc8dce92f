package dev.millrace.pipeline.show;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The first rows of a query, as the driver's text.
 *
 * @param hasMore whether the query has further rows
 */
public record Rows(List<Column> columns, List<List<@Nullable String>> values, boolean hasMore) {

    private static final Set<Integer> NUMBERS = Set.of(
            Types.TINYINT,
            Types.SMALLINT,
            Types.INTEGER,
            Types.BIGINT,
            Types.REAL,
            Types.FLOAT,
            Types.DOUBLE,
            Types.DECIMAL,
            Types.NUMERIC);

    public record Column(String name, boolean numeric) {}

    /** @param lengthMax a longer value is cut there, and ends with an ellipsis */
    static Rows read(ResultSet result, int rowsMax, int lengthMax) throws SQLException {
        // SQLite takes the type of an expression from the present row.
        boolean hasRow = result.next();
        ResultSetMetaData meta = result.getMetaData();
        List<Column> columns = new ArrayList<>();
        for (int c = 1; c <= meta.getColumnCount(); c++) {
            columns.add(new Column(meta.getColumnLabel(c), hasRow && NUMBERS.contains(meta.getColumnType(c))));
        }
        List<List<@Nullable String>> values = new ArrayList<>();
        for (; hasRow && values.size() < rowsMax; hasRow = result.next()) {
            List<@Nullable String> row = new ArrayList<>();
            for (int c = 1; c <= columns.size(); c++) {
                String value = result.getString(c);
                row.add(value == null || value.length() <= lengthMax ? value : value.substring(0, lengthMax) + "…");
            }
            values.add(row);
        }
        return new Rows(columns, values, hasRow);
    }
}
