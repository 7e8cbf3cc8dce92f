package dev.millrace.connector.jdbc.definition;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;

/**
 * An engine whose ALTER TABLE can't change keys or checks, and whose catalog keeps the statements that have made a table. It changes a table
 * by creating it again, where views find it by its name.
 */
public abstract class ScriptedEngine extends Engine {
    protected ScriptedEngine(Dialect dialect, SqlTokens.Syntax syntax) {
        super(dialect, syntax);
    }

    protected ScriptedEngine(Dialect dialect, SqlTokens.Syntax syntax, Pattern options) {
        super(dialect, syntax, options);
    }

    /** Returns the statement of a table, and then those of its indexes and triggers. */
    protected abstract List<String> script(Handle handle, TableName table);

    /** Returns the list in the parentheses of a CREATE TABLE statement, with the first match of a pattern after one column's name replaced. */
    protected String redefined(String create, String column, String pattern, String replacement) {
        String list = lists(create).get(0);
        int from = 0;
        for (String item : SqlTokens.items(list, syntax)) {
            int start = list.indexOf(item, from);
            from = start + item.length();
            SqlTokens.Token name = SqlTokens.of(item, syntax).get(0);
            if (name.name().equals(column)) {
                String rest = item.substring(name.end()).replaceFirst(pattern, Matcher.quoteReplacement(replacement));
                return list.substring(0, start + name.end()) + rest + list.substring(from);
            }
        }
        throw new ConnectionException(new SQLException("the table has lost the column " + column));
    }

    @Override
    public boolean columnsIgnoreCase() {
        return true;
    }

    @Override
    public boolean addsConstraints() {
        return false;
    }

    @Override
    public void refill(Handle handle, List<Refill> refills) {
        refills.forEach(refill -> recreate(handle, refill));
    }

    /** The indexes of dropped columns go. */
    private void recreate(Handle handle, Refill refill) {
        List<String> old = script(handle, refill.table());
        String staging = script(handle, refill.staging()).get(0);
        List<String> items = new ArrayList<>(SqlTokens.items(lists(staging).get(0), syntax));
        items.replaceAll(item -> refill.keptRequired().contains(nameOf(item)) ? item + " NOT NULL" : item);
        List<String> ofUser = SqlTokens.items(lists(old.get(0)).get(0), syntax).stream()
                .filter(item -> {
                    String name = nameOf(item);
                    return !refill.adds(name)
                            && !refill.made().contains(name)
                            && !refill.wanted().containsKey(name);
                })
                .toList();
        items.addAll(refill.wanted().size(), ofUser);
        String table = dialect.quote(refill.table());
        execute(handle, "DELETE FROM " + table); // Triggers see the old rows go, as they see the new ones come.
        execute(handle, "DROP TABLE " + table);
        execute(
                handle,
                "CREATE TABLE " + table + " (" + String.join(", ", items)
                        + staging.substring(staging.lastIndexOf(')')));
        for (String sql : old.subList(1, old.size())) {
            boolean isLost = !sql.startsWith("CREATE TRIGGER")
                    && (refill.keyIndexes().stream().anyMatch(sql::contains)
                            || namesAny(
                                    sql.substring(sql.indexOf("(" + lists(sql).get(0))), refill.dropped()));
            if (!isLost) {
                execute(handle, sql);
            }
        }
        execute(handle, refill.copy(dialect, refill.table(), ""));
    }

    private String nameOf(String item) {
        return SqlTokens.of(item, syntax).get(0).name();
    }

    /** Returns whether an index's columns, expressions or condition have one of these columns. */
    private boolean namesAny(String sql, List<String> columns) {
        return SqlTokens.of(sql, syntax).stream()
                .anyMatch(token -> token.isGroup()
                        ? namesAny(token.inside(), columns)
                        : !token.text().startsWith("'")
                                && !sql.startsWith("(", token.end())
                                && columns.stream().anyMatch(token.name()::equalsIgnoreCase));
    }
}
