package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds, updates and deletes the rows of one target by a condition on their values. */
final class KeySearch {

    record Found(List<SinkRow> present, List<SinkRow> missing) {}

    private static final int KEYS_PER_QUERY = 20;

    private final ValueStatements statements;
    private final Dialect dialect;
    private final Target target;
    private final String table;
    private final StringJoiner where = new StringJoiner(" AND ", " WHERE ", "");

    /** For each parameter of the WHERE clause, the index of the target's column that gives its value. */
    private final List<Integer> parameters = new ArrayList<>();

    private KeySearch(ValueStatements statements, Target target) {
        this.statements = statements;
        this.dialect = statements.dialect();
        this.target = target;
        this.table = dialect.quote(target.table());
    }

    /** Returns a search that compares the key with a plain {@code =}, as the table's unique key does. So 'a' finds 'A' if the column ignores case. */
    static KeySearch byUniqueKey(ValueStatements statements, Target target) {
        var search = new KeySearch(statements, target);
        target.identity().forEach(name -> search.add(search.dialect.quote(name) + " = ?", target.indexOf(name)));
        return search;
    }

    /**
     * Returns a search that compares the key exactly. A null in the key needs another condition than a value does, so the search fits only the rows whose keys
     * have nulls in the same columns as the key of {@code first}.
     */
    static KeySearch byKey(ValueStatements statements, SinkRow first) {
        var search = new KeySearch(statements, first.target());
        for (String column : first.target().identity()) {
            int i = first.target().indexOf(column);
            boolean isNull = first.values()[i] == null;
            search.dialect
                    .isKey(first.target().columns().get(i), isNull)
                    .forEach(isNull ? search.where::add : condition -> search.add(condition, i));
        }
        return search;
    }

    /**
     * Deletes a stored row that has all values of this row, and returns whether it did. A table without a key may have several equal rows, of which this method
     * deletes at most one. It deletes none if that would leave fewer of them than {@link SinkRow#equalRows}, the number that must remain.
     */
    static boolean deleteByValues(ValueStatements statements, SinkRow row) throws SQLException {
        var search = new KeySearch(statements, row.target());
        IntStream.range(0, row.values().length).forEach(i -> search.addValue(i, row.values()[i] == null));
        String rows = " FROM " + search.table + search.where;
        String delete = row.target().keys() == 0
                ? search.dialect.deleteOne(row.target().table(), search.where.toString())
                : "DELETE" + rows;
        String surplus = "SELECT 1" + rows + " LIMIT 1 OFFSET " + row.equalRows();
        List<?> values = search.parametersOf(row);
        return (row.equalRows() == 0 || statements.meetsRow(surplus, values)) && statements.meetsRow(delete, values);
    }

    /** Sends rows with the action {@code RESPELL} or {@code DELETE_AS_SPELLED}. All their keys must have nulls in the same columns; see {@link #byNulls}. */
    static void sendBySpelling(ValueStatements statements, List<SinkRow> rows) throws SQLException {
        SinkRow first = rows.get(0);
        KeySearch search = first.isSearched() ? byKey(statements, first) : byUniqueKey(statements, first.target());
        var isSame = new StringJoiner(" AND ");
        var changes = new StringJoiner(", ");
        for (int i : first.spelledKeys()) {
            TableColumn column = first.target().columns().get(i);
            isSame.add(search.dialect.isSame(column));
            search.parameters.add(i);
            changes.add(search.dialect.quote(column.name()) + " = ?");
        }
        String hasSpelling = search.dialect.onStoredRow(first.target().table(), isSame.toString());
        if (first.action() == SinkRow.Action.RESPELL) {
            search.where.add("NOT " + hasSpelling);
            search.send("UPDATE " + search.table + " SET " + changes, IntStream.of(first.spelledKeys()), rows);
        } else {
            search.where.add(hasSpelling);
            search.delete(rows);
        }
    }

    /** Returns a row's key as the table spells it, such as 'a' for 'A' where case is ignored. Returns the row's own key if the table lacks it. */
    static Key storedKey(ValueStatements statements, SinkRow row) throws SQLException {
        Target target = row.target();
        Object[] key = Objects.requireNonNull(row.key()).values().toArray();
        SinkRow stored = row.clearing(List.of());
        for (int i = 0; i < key.length; i++) {
            if (key[i] instanceof String text) {
                String query = statements
                        .dialect()
                        .select(target.table(), List.of(target.names().get(i)), target.identity());
                stored.values()[i] =
                        statements.text("SELECT (" + query + ")", key).orElse(text);
            }
        }
        return Objects.requireNonNull(stored.key());
    }

    private void addValue(int index, boolean isNull) {
        TableColumn column = target.columns().get(index);
        if (isNull) {
            where.add(dialect.quote(column.name()) + " IS NULL");
            return;
        }
        if (index < target.keys()) {
            dialect.isKey(column, false).forEach(condition -> add(condition, index));
        }
        dialect.isValue(column).forEach(condition -> add(condition, index));
    }

    private void add(String condition, int column) {
        where.add(condition);
        parameters.add(column);
    }

    private List<?> parametersOf(SinkRow row) {
        return parameters.stream().map(column -> row.values()[column]).toList();
    }

    /** Returns the last row of each key, grouped by the nulls in their keys, since each group needs its own WHERE clause. */
    static Collection<List<SinkRow>> groups(List<SinkRow> rows) {
        Map<@Nullable Key, SinkRow> last = new LinkedHashMap<>();
        rows.forEach(row -> last.put(row.key(), row));
        return byNulls(last.values());
    }

    /** Groups rows by the nulls in their keys. */
    static Collection<List<SinkRow>> byNulls(Collection<SinkRow> rows) {
        return rows.stream().collect(Collectors.groupingBy(KeySearch::nullsOf)).values();
    }

    private static BitSet nullsOf(SinkRow row) {
        var nulls = new BitSet();
        for (int i = 0; i < row.target().keys(); i++) {
            nulls.set(i, row.values()[i] == null);
        }
        return nulls;
    }

    void delete(List<SinkRow> rows) throws SQLException {
        send("DELETE FROM " + table, IntStream.empty(), rows);
    }

    /**
     * Updates the columns outside the key, except for identity columns. It does not report rows that the table lacks, since drivers differ in what they count
     * as updated. Use {@link #find} for that.
     */
    void update(List<SinkRow> rows) throws SQLException {
        List<String> key = target.identity();
        List<String> others = Dialect.names(target.columns().stream()
                .filter(column -> !column.identity() && !key.contains(column.name()))
                .toList());
        if (!others.isEmpty() && !rows.isEmpty()) {
            String changes =
                    others.stream().map(name -> dialect.quote(name) + " = ?").collect(Collectors.joining(", "));
            send("UPDATE " + table + " SET " + changes, others.stream().mapToInt(target::indexOf), rows);
        }
    }

    /** Updates a GENERATED ALWAYS AS IDENTITY column where its stored value differs from the row's. This extends the WHERE clause, so call it last. */
    void renumber(TableColumn column, List<SinkRow> rows) throws SQLException {
        String name = dialect.quote(column.name());
        int index = target.indexOf(column.name());
        add(name + " <> ?", index);
        List<SinkRow> differing = find(rows).present();
        if (differing.isEmpty()) {
            return;
        }
        String alter = "ALTER TABLE " + table + " ALTER COLUMN " + name + " SET GENERATED ";
        String refusal = "column '" + column.name() + "' of table " + target.table()
                + " has another number, and takes no update; as the table's owner, run: " + alter + "BY DEFAULT";
        if (!dialect.altersInTransactions()) {
            throw new RowStatements.RefusedRowException(refusal);
        }
        try (Statement statement = statements.connection().createStatement()) {
            statement.execute(alter + "BY DEFAULT");
            send("UPDATE " + table + " SET " + name + " = ?", IntStream.of(index), differing);
            statement.execute(alter + "ALWAYS");
        } catch (SQLException e) {
            boolean isHandled =
                    dialect.kindOf(e).isTransient() || dialect.kindOf(e).isOfRecord();
            throw isHandled ? e : new RowStatements.RefusedRowException(refusal + " (" + e.getMessage() + ")");
        }
    }

    Found find(List<SinkRow> rows) throws SQLException {
        var found = new Found(new ArrayList<>(), new ArrayList<>());
        for (int start = 0; start < rows.size(); start += KEYS_PER_QUERY) {
            List<SinkRow> some = rows.subList(start, Math.min(rows.size(), start + KEYS_PER_QUERY));
            var keys = some.stream().map(this::parametersOf).toList();
            BitSet present = statements.exist(target.table(), where.toString(), keys);
            for (int i = 0; i < some.size(); i++) {
                (present.get(i) ? found.present() : found.missing()).add(some.get(i));
            }
        }
        return found;
    }

    private void send(String sql, IntStream columns, List<SinkRow> rows) throws SQLException {
        int[] all = IntStream.concat(columns, parameters.stream().mapToInt(Integer::intValue))
                .toArray();
        statements.batch(sql + where, all, rows);
    }
}
