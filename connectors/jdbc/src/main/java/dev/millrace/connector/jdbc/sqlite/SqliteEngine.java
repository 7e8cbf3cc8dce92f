package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.definition.ScriptedEngine;
import dev.millrace.connector.jdbc.definition.SqlTokens;
import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The catalog of SQLite. Checks and collations are only in the text of a table's statement. */
final class SqliteEngine extends ScriptedEngine {

    private static final String AUTOINCREMENT = "AUTOINCREMENT";
    private static final Pattern OPTIONS = Pattern.compile("(?i)(STRICT|WITHOUT ROWID)(, (STRICT|WITHOUT ROWID))?|");

    private record Index(String name, boolean unique, boolean partial, String sql) {}

    SqliteEngine(Dialect dialect) {
        super(dialect, new SqlTokens.Syntax("'\"`[", false), OPTIONS);
    }

    @Override
    public String columnsQuery() {
        return """
                SELECT name, CASE WHEN type = 'ANY' AND (SELECT max(strict) FROM pragma_table_list(?2)) THEN '' ELSE type END,
                  NOT "notnull", dflt_value IS NOT NULL, hidden > 1, FALSE, pk > 0
                FROM pragma_table_xinfo(?2, COALESCE(?1, 'main')) WHERE hidden <> 1 ORDER BY cid""";
    }

    /** A key may name its parent in another case, and without the columns of its primary key. */
    @Override
    public String foreignKeysQuery() {
        return """
                SELECT c.name || ' ' || k.id, NULL, c.name, k."from", NULL, p.name, i.name,
                  TRUE, k.on_delete IN ('RESTRICT', 'NO ACTION')
                FROM sqlite_master c JOIN pragma_foreign_key_list(c.name) k
                JOIN sqlite_master p ON p.type = 'table' AND p.name = k."table" COLLATE NOCASE
                JOIN pragma_table_xinfo(p.name) i ON COALESCE(i.name = k."to" COLLATE NOCASE, i.pk = k.seq + 1)
                WHERE c.type = 'table' ORDER BY k.seq""";
    }

    @Override
    public String shadowTablesQuery() {
        return "SELECT NULL, name FROM pragma_table_list WHERE type = 'shadow' AND schema = 'main'";
    }

    private static String statement(Handle handle, String name) {
        return value(handle, "SELECT sql FROM sqlite_master WHERE name = ?", name);
    }

    private List<Token> tokens(String sql) {
        return SqlTokens.of(sql, syntax).stream()
                .filter(token -> !token.isComment())
                .toList();
    }

    @Override
    public Found read(Handle handle, TableName table, Omissions omissions) {
        String name = table.table();
        List<Token> statement = tokens(statement(handle, name));
        Token list = statement.stream().filter(Token::isGroup).findFirst().orElse(null);
        if (list == null || !statement.get(1).is("TABLE")) {
            omissions.add("module of virtual table", name);
            return Found.NOTHING;
        }
        String options = statement.stream()
                .skip(statement.indexOf(list) + 1L)
                .map(Token::text)
                .collect(Collectors.joining(" "))
                .replace(" ,", ",");
        List<Constraint> constraints = new ArrayList<>(indexes(handle, name));
        Set<String> deferred = new HashSet<>();
        Map<String, String> collations = new HashMap<>();
        boolean counts = false;
        for (String item : SqlTokens.items(list.inside(), syntax)) {
            List<Token> tokens = tokens(item);
            for (int i = 1; i < tokens.size(); i++) {
                if (tokens.get(i - 1).is("CHECK")) {
                    String own = i > 2 && tokens.get(i - 3).is("CONSTRAINT")
                            ? tokens.get(i - 2).name()
                            : "";
                    constraints.add(new Constraint(
                            Constraint.Kind.CHECK,
                            own,
                            List.of(),
                            "CHECK " + tokens.get(i).text(),
                            null));
                } else if (tokens.get(i - 1).is("COLLATE")) {
                    collations.put(
                            tokens.get(0).name(), "COLLATE " + tokens.get(i).text());
                } else if (tokens.get(i - 1).is("INITIALLY") && tokens.get(i).is("DEFERRED")) {
                    int key = SqlTokens.indexOf(tokens, "FOREIGN");
                    deferred.add((key < 0 ? tokens : tokens(tokens.get(key + 2).inside()))
                            .get(0)
                            .name()
                            .toLowerCase(Locale.ROOT));
                } else if (tokens.get(i - 1).is("ON") && tokens.get(i).is("CONFLICT")) {
                    omissions.add("ON CONFLICT of", name);
                } else if (tokens.get(i - 1).is("AS")) {
                    omissions.add(
                            "expression of generated column",
                            name + "." + tokens.get(0).name());
                }
                counts |= tokens.get(i).is(AUTOINCREMENT)
                        || (tokens.get(i).isGroup()
                                && SqlTokens.indexOf(tokens(tokens.get(i).inside()), AUTOINCREMENT) >= 0);
            }
        }
        constraints.addAll(foreignKeys(handle, name, deferred));
        addAll(
                handle.select(
                        "SELECT 'trigger', name FROM sqlite_master WHERE type = 'trigger' AND tbl_name = ?", name),
                omissions);
        return new Found(options, columns(handle, name, collations, sequence(handle, name, counts)), constraints);
    }

    private static Sequence sequence(Handle handle, String table, boolean counts) {
        String query = "SELECT coalesce(max(CAST(seq AS INTEGER)), 0) FROM sqlite_sequence WHERE name = ?";
        long last = counts ? Long.parseLong(value(handle, query, table)) : 0;
        return new Sequence(Sequence.Kind.IDENTITY, "", "", counts ? AUTOINCREMENT : "", last);
    }

    /** A primary key without an index is the row's id. SQLite does not enforce lengths, so a column tells none. */
    private static List<ColumnDefinition> columns(
            Handle handle, String table, Map<String, String> collations, Sequence sequence) {
        return handle.select("""
                        SELECT name, type, "notnull", dflt_value, pk > 0 AND NOT EXISTS (SELECT 1 FROM pragma_index_list(?) WHERE origin = 'pk')
                        FROM pragma_table_xinfo(?) ORDER BY cid""", table, table)
                .map((row, context) -> new ColumnDefinition(
                        text(row, 1),
                        text(row, 2),
                        0,
                        collations.getOrDefault(text(row, 1), ""),
                        row.getBoolean(3),
                        text(row, 4).equalsIgnoreCase("NULL") ? "" : text(row, 4),
                        "",
                        row.getBoolean(5) ? sequence : null,
                        List.of()))
                .list();
    }

    private List<Constraint> indexes(Handle handle, String table) {
        List<Constraint> found = new ArrayList<>();
        List<String> key = primaryKey(handle, table);
        if (!key.isEmpty()) {
            found.add(new Constraint(Constraint.Kind.PRIMARY_KEY, "", key, "", null));
        }
        List<Index> indexes = handle.select("""
                        SELECT i.name, i."unique", i.partial, m.sql FROM pragma_index_list(?) i JOIN sqlite_master m ON m.name = i.name
                        WHERE i.origin <> 'pk' ORDER BY m.rowid""", table)
                .map((row, context) -> new Index(text(row, 1), row.getBoolean(2), row.getBoolean(3), text(row, 4)))
                .list();
        for (Index index : indexes) {
            List<String> columns = texts(handle, "SELECT name FROM pragma_index_info(?) ORDER BY seqno", index.name());
            boolean isPlain = !columns.contains("") && !(index.unique() && index.partial());
            String own = tokens(index.sql()).stream()
                    .filter(Token::isGroup)
                    .findFirst()
                    .map(list -> index.sql().substring(list.start()))
                    .orElse("");
            found.add(new Constraint(
                    index.unique() ? Constraint.Kind.UNIQUE_INDEX : Constraint.Kind.INDEX,
                    own.isEmpty() ? "" : index.name(),
                    isPlain ? columns : List.of(),
                    own.isEmpty() ? withCollations(handle, index.name()) : own,
                    null));
        }
        return found;
    }

    /** Returns the columns of an index that a UNIQUE clause has made. */
    private String withCollations(Handle handle, String index) {
        return handle.select("SELECT name, coll FROM pragma_index_xinfo(?) WHERE key ORDER BY seqno", index)
                .map((row, context) -> dialect.quote(text(row, 1))
                        + (text(row, 2).equals("BINARY") ? "" : " COLLATE " + dialect.quote(text(row, 2))))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** The driver parses the table's statement, and takes "k collate nocase" for a name. */
    @Override
    public List<String> primaryKey(Handle handle, TableName table) {
        return primaryKey(handle, table.table());
    }

    private static List<String> primaryKey(Handle handle, String table) {
        return texts(handle, "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", table);
    }

    /** A key may spell its parent in any case. */
    private List<Constraint> foreignKeys(Handle handle, String table, Set<String> deferred) {
        String query = """
                SELECT coalesce((SELECT name FROM sqlite_master WHERE type = 'table' AND name = k."table" COLLATE NOCASE), k."table"),
                  group_concat(printf('"%w"', k."from") ORDER BY k.seq), group_concat(printf('"%w"', k."to") ORDER BY k.seq) FILTER (WHERE k."to" IS NOT NULL),
                  trim(replace(replace('ON UPDATE ' || k.on_update || ' ON DELETE ' || k.on_delete, 'ON UPDATE NO ACTION', ''), 'ON DELETE NO ACTION', ''))
                FROM pragma_foreign_key_list(?) k GROUP BY k.id ORDER BY k.id DESC""";
        return handle.select(query, table)
                .map((row, context) -> foreignKey(handle, row, deferred))
                .list();
    }

    /** A key need not name its parent's columns. A deferred one is known by its first column. */
    private Constraint foreignKey(Handle handle, ResultSet row, Set<String> deferred) throws SQLException {
        List<String> columns = plainColumns(text(row, 2));
        List<String> referred =
                row.getString(3) == null ? primaryKey(handle, text(row, 1)) : plainColumns(text(row, 3));
        boolean isDeferred = deferred.contains(columns.get(0).toLowerCase(Locale.ROOT));
        String rules = text(row, 4) + (isDeferred ? " DEFERRABLE INITIALLY DEFERRED" : "");
        var parent = new Constraint.Parent("", text(row, 1), referred);
        return new Constraint(Constraint.Kind.FOREIGN_KEY, "", columns, rules.strip(), parent);
    }

    @Override
    public String databaseId(Handle handle) {
        return value(handle, "SELECT file FROM pragma_database_list WHERE name = 'main'");
    }

    @Override
    public String differsFromDefault(ColumnDefinition column, String constant) {
        return dialect.quote(column.name()) + " IS NOT " + constant;
    }

    @Override
    public boolean enforcesForeignKeys(Handle handle) {
        return handle.select("PRAGMA foreign_keys").mapTo(Boolean.class).one();
    }

    /** A primary key of one INTEGER numbers its rows by itself. */
    @Override
    public @Nullable String sequenceClause(String column, Sequence sequence, boolean own, List<String> key) {
        return key.equals(List.of(column)) ? "" : null;
    }

    @Override
    public String keySuffix(Sequence own) {
        return own.options().equals(AUTOINCREMENT) ? " " + AUTOINCREMENT : "";
    }

    @Override
    public void moveSequence(
            Handle handle, TableName table, String column, Sequence sequence, LongSummaryStatistics used) {
        long last = used.getMax();
        if (sequence.options().equals(AUTOINCREMENT)
                && handle.execute("UPDATE sqlite_sequence SET seq = max(seq, ?) WHERE name = ?", last, table.table())
                        == 0) {
            handle.execute("INSERT INTO sqlite_sequence (name, seq) VALUES (?, ?)", table.table(), last);
        }
    }

    /** SQLite alters no column, so the table is made again. CAST would keep only 15 digits of a real number. */
    @Override
    public void widen(Handle handle, TableName table, TableColumn column, String type) {
        String old = dialect.quote(column.name());
        String value = dialect.types().existing(type).kind() == ColumnType.Kind.TEXT
                ? "CASE typeof(" + old + ") WHEN 'real' THEN quote(" + old + ") ELSE " + old + " END"
                : old;
        rebuild(handle, table, column, Pattern.quote(column.type().name()), type, value);
    }

    @Override
    public void removeDefault(Handle handle, TableName table, TableColumn column) {
        String value = Pattern.quote(handle.select(
                        "SELECT dflt_value FROM pragma_table_info(?) WHERE name = ?", table.table(), column.name())
                .mapTo(String.class)
                .findOne()
                .orElse("NULL"));
        rebuild(
                handle,
                table,
                column,
                " DEFAULT (" + value + "|\\(" + value + "\\))",
                "",
                dialect.quote(column.name()));
    }

    /** @param value the column's new value, in terms of the old row */
    private void rebuild(
            Handle handle, TableName table, TableColumn column, String pattern, String replacement, String value) {
        String name = dialect.quote(table.table());
        List<String> script = script(handle, table);
        String sql = script.isEmpty() ? "" : script.get(0);
        boolean isAsMade =
                sql.contains(dialect.quote(column.name()) + " " + column.type().name());
        if (!isAsMade || enforcesForeignKeys(handle)) {
            throw new ConnectionException(
                    new SQLException(isAsMade ? "its foreign keys are enforced" : "the table was made again"));
        }
        String items = redefined(sql, column.name(), pattern, replacement);
        List<String> columns = handle.select("SELECT name FROM pragma_table_info(?)", table.table())
                .mapTo(String.class)
                .map(dialect::quote)
                .list();
        String old = dialect.quote(column.name());
        execute(
                handle,
                "CREATE TEMP TABLE millrace_rows AS SELECT * FROM " + name + " ORDER BY "
                        + (sql.matches("(?is).*WITHOUT ROWID.{0,9}") ? "1" : "rowid"));
        execute(handle, "DROP TABLE " + name);
        execute(handle, "CREATE TABLE " + name + " (" + items + sql.substring(sql.lastIndexOf(')')));
        execute(
                handle,
                "INSERT INTO " + name + " (" + String.join(", ", columns) + ") SELECT "
                        + columns.stream()
                                .map(each -> each.equals(old) ? value : each)
                                .collect(Collectors.joining(", "))
                        + " FROM temp.millrace_rows");
        execute(handle, "DROP TABLE temp.millrace_rows");
        script.stream().skip(1).forEach(other -> execute(handle, other));
    }

    @Override
    protected List<String> script(Handle handle, TableName table) {
        String query =
                "SELECT sql FROM sqlite_master WHERE tbl_name = ? COLLATE NOCASE AND sql IS NOT NULL ORDER BY type <> 'table'";
        return texts(handle, query, table.table());
    }
}
