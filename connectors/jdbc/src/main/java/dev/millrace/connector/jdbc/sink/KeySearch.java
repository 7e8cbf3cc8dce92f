package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds, updates and deletes rows by a condition on their key. It serves the rows of one target whose keys have the same nulls. */
final class KeySearch {

    record Found(List<SinkRow> present, List<SinkRow> missing) {}

    private static final int KEYS_PER_QUERY = 20;

    private final Dialect dialect;
    private final Target target;
    private final StringJoiner where = new StringJoiner(" AND ", " WHERE ", "");

    /** The column of each parameter of the condition. */
    private final List<Integer> parameters = new ArrayList<>();

    KeySearch(Dialect dialect, SinkRow first) {
        this.dialect = dialect;
        this.target = first.target();
        for (String column : target.identity()) {
            int i = target.indexOf(column);
            boolean isNull = first.values()[i] == null;
            List<String> conditions = dialect.isKey(target.columns().get(i), isNull);
            conditions.forEach(where::add);
            parameters.addAll(Collections.nCopies(isNull ? 0 : conditions.size(), i));
        }
    }

    /** Returns the last row of each key, in groups that one search serves. */
    static Collection<List<SinkRow>> groups(List<SinkRow> rows) {
        Map<@Nullable Key, SinkRow> last = new LinkedHashMap<>();
        rows.forEach(row -> last.put(row.key(), row));
        return last.values().stream()
                .collect(Collectors.groupingBy(KeySearch::nullsOf))
                .values();
    }

    private static BitSet nullsOf(SinkRow row) {
        var nulls = new BitSet();
        for (int i = 0; i < row.target().keys(); i++) {
            nulls.set(i, row.values()[i] == null);
        }
        return nulls;
    }

    void delete(Connection connection, List<SinkRow> rows) throws SQLException {
        send(connection, "DELETE FROM " + dialect.quote(target.table()), IntStream.empty(), rows);
    }

    /** Updates the rows that exist, and returns the others. It asks first, since drivers differ in what they count as updated. */
    List<SinkRow> update(Connection connection, List<SinkRow> rows) throws SQLException {
        Found found = find(connection, rows);
        List<String> others = Dialect.names(target.otherColumns().stream()
                .filter(column -> !column.identity())
                .toList());
        if (!others.isEmpty() && !found.present().isEmpty()) {
            String changes =
                    others.stream().map(name -> dialect.quote(name) + " = ?").collect(Collectors.joining(", "));
            send(
                    connection,
                    "UPDATE " + dialect.quote(target.table()) + " SET " + changes,
                    others.stream().mapToInt(target::indexOf),
                    found.present());
        }
        return found.missing();
    }

    /** Updates a column that is GENERATED ALWAYS AS IDENTITY where it differs. Narrows the condition, so call it last. */
    void renumber(Connection connection, TableColumn column, List<SinkRow> rows) throws SQLException {
        String table = dialect.quote(target.table());
        String name = dialect.quote(column.name());
        int index = target.indexOf(column.name());
        where.add(name + " <> ?");
        parameters.add(index);
        List<SinkRow> differing = find(connection, rows).present();
        if (differing.isEmpty()) {
            return;
        }
        String alter = "ALTER TABLE " + table + " ALTER COLUMN " + name + " SET GENERATED ";
        String refusal = "column '" + column.name() + "' of table " + target.table()
                + " has another number, and takes no update; as the table's owner, run: " + alter + "BY DEFAULT";
        if (!dialect.altersInTransactions()) {
            throw new RowStatements.RefusedRowException(refusal);
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(alter + "BY DEFAULT");
            send(connection, "UPDATE " + table + " SET " + name + " = ?", IntStream.of(index), differing);
            statement.execute(alter + "ALWAYS");
        } catch (SQLException e) {
            boolean isHandled = dialect.isConflict(e) || dialect.isTransient(e) || dialect.isOfRecord(e);
            throw isHandled ? e : new RowStatements.RefusedRowException(refusal + " (" + e.getMessage() + ")");
        }
    }

    Found find(Connection connection, List<SinkRow> rows) throws SQLException {
        var found = new Found(new ArrayList<>(), new ArrayList<>());
        for (int start = 0; start < rows.size(); start += KEYS_PER_QUERY) {
            find(connection, rows.subList(start, Math.min(rows.size(), start + KEYS_PER_QUERY)), found);
        }
        return found;
    }

    private void find(Connection connection, List<SinkRow> rows, Found found) throws SQLException {
        String exists = "EXISTS (SELECT 1 FROM " + dialect.quote(target.table()) + where + ")";
        try (PreparedStatement query =
                connection.prepareStatement("SELECT " + String.join(", ", Collections.nCopies(rows.size(), exists)))) {
            int parameter = 1;
            for (SinkRow row : rows) {
                for (int column : parameters) {
                    query.setObject(parameter++, dialect.types().parameter(row.values()[column]));
                }
            }
            try (ResultSet answers = query.executeQuery()) {
                answers.next();
                for (int i = 0; i < rows.size(); i++) {
                    (answers.getBoolean(i + 1) ? found.present() : found.missing()).add(rows.get(i));
                }
            }
        }
    }

    private void send(Connection connection, String sql, IntStream columns, List<SinkRow> rows) throws SQLException {
        int[] all = IntStream.concat(columns, parameters.stream().mapToInt(Integer::intValue))
                .toArray();
        RowStatements.batch(connection, dialect, sql + where, all, rows);
    }
}
