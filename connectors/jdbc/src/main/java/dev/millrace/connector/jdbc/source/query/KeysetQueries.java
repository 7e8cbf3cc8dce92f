package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.source.scan.Key;
import dev.millrace.connector.jdbc.source.scan.Range;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the statements that read a relation by its key. The key's values follow the row's in a result.
 *
 * @param filter a condition for all rows, or null
 */
public record KeysetQueries(Relation relation, @Nullable String filter, List<KeyColumn> key, SourceDialect dialect) {

    /** Rows up to this size are sorted whole. */
    private static final int SORTED_ROW_BYTES_MAX = 2 << 10;

    Sql page(Selection selection, Range range, int limit) {
        Sql rows = from(conditions(range)).plus(orderBy("", limit));
        if (relation.rowId() != null && selection.rowBytesMax() > SORTED_ROW_BYTES_MAX && !sortsByPrimaryKey()) {
            String rowId = Relation.ALIAS + "." + relation.rowId();
            rows = Sql.of(" FROM (SELECT " + rowId + " AS id")
                    .plus(rows)
                    .plus(") sorted LEFT JOIN " + relation.sql() + " " + Relation.ALIAS + " ON " + rowId
                            + " = sorted.id");
        }
        return selection.select(keyValues(), rows, dialect);
    }

    Sql keys(Range range, int limit) {
        return select(keyValues(), conditions(range)).plus(orderBy("", limit));
    }

    Sql lastKey(Range range) {
        return select(keyValues(), conditions(range)).plus(orderBy(" DESC", 1));
    }

    Sql any(Range range) {
        return select(List.of("1"), conditions(range)).plus(" LIMIT 1");
    }

    Sql count(Range range) {
        return select(List.of("COUNT(*)"), conditions(range));
    }

    Sql group(Selection selection, Key of) {
        boolean isWholeQuery = key.isEmpty() && filter == null && relation.table() == null;
        return selection.select(
                keyValues(),
                isWholeQuery ? Sql.of(Relation.from(null, dialect.ordered(relation.sql()))) : from(conditions(of)),
                dialect);
    }

    /** Returns the statement for the size of a group's widest row. */
    Sql widest(Selection selection, Key of) {
        return select(List.of("MAX(" + selection.size() + ")"), conditions(of));
    }

    /** Reads the key of a result's current row. */
    Key readKey(ResultSet row, int columnsBefore) throws SQLException {
        Object[] values = new Object[key.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = key.get(i).read(row, columnsBefore + i + 1);
        }
        return Key.of(values);
    }

    boolean sortsByPrimaryKey() {
        return key.stream().map(KeyColumn::name).toList().equals(relation.primaryKey());
    }

    private Sql select(List<String> values, List<Sql> conditions) {
        return Sql.of("SELECT " + String.join(", ", values)).plus(from(conditions));
    }

    private Sql from(List<Sql> conditions) {
        Sql sql = Sql.of(relation.from() + " WHERE " + (filter == null ? "1 = 1" : filter));
        for (Sql condition : conditions) {
            sql = sql.plus(" AND ").plus(condition);
        }
        return sql;
    }

    private List<String> keyValues() {
        return key.stream().map(column -> column.selected(dialect)).toList();
    }

    private String orderBy(String direction, int limit) {
        return key.stream()
                .map(column -> column.expression() + direction)
                .collect(Collectors.joining(", ", " ORDER BY ", " LIMIT " + limit));
    }

    private List<Sql> conditions(Key of) {
        return IntStream.range(0, key.size()).mapToObj(i -> compare(of, i, "=")).toList();
    }

    private List<Sql> conditions(Range range) {
        List<Sql> conditions = new ArrayList<>();
        if (!range.after().isEmpty()) {
            conditions.add(beyond(range.after(), ">", false));
        }
        if (!range.end().isEmpty()) {
            conditions.add(beyond(range.end(), "<", range.includesEnd()));
        }
        return conditions;
    }

    private Sql beyond(Key bound, String operator, boolean orEqual) {
        int size = bound.values().size();
        String lastOperator = orEqual ? operator + "=" : operator;
        if (size > 1 && dialect.seeksByRowValue()) {
            String columns = key.stream().limit(size).map(KeyColumn::expression).collect(Collectors.joining(", "));
            return new Sql(
                    "(" + columns + ") " + lastOperator + " (?" + ", ?".repeat(size - 1) + ")",
                    IntStream.range(0, size).mapToObj(i -> parameter(bound, i)).toList());
        }
        Sql condition = compare(bound, size - 1, lastOperator);
        for (int i = size - 2; i >= 0; i--) {
            condition = Sql.of("(")
                    .plus(compare(bound, i, operator))
                    .plus(" OR ")
                    .plus(compare(bound, i, "="))
                    .plus(" AND ")
                    .plus(condition)
                    .plus(")");
        }
        return condition;
    }

    private Sql compare(Key bound, int index, String operator) {
        return new Sql(key.get(index).expression() + " " + operator + " ?", List.of(parameter(bound, index)));
    }

    private Object parameter(Key bound, int index) {
        return key.get(index).parameter(bound.values().get(index));
    }
}
