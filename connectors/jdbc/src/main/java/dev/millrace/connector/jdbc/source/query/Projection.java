package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.source.row.ResultColumn;
import dev.millrace.connector.jdbc.sql.ColumnType;
import java.util.List;
import java.util.Map;

/**
 * Selects all columns of a relation.
 *
 * @param sql the list of a SELECT
 * @param visible the result of {@code SELECT *} when the relation was described
 * @param surveyed the types that the values have shown, by column
 */
record Projection(String sql, List<ResultColumn> visible, Map<String, ColumnType> surveyed) {

    static final String VISIBLE = Relation.ALIAS + ".*";

    List<ResultColumn> widened(List<ResultColumn> columns) {
        return columns.stream()
                .map(column -> new ResultColumn(
                        column.name(), surveyed.getOrDefault(column.name(), column.type()), column.optional()))
                .toList();
    }
}
