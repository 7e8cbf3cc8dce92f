package dev.millrace.connector.jdbc.duckdb;

import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.definition.ScriptedEngine;
import dev.millrace.connector.jdbc.definition.SqlTokens;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;

/** The catalog of DuckDB, and the ways around its limits for altering a table that has keys or indexes. */
final class DuckDbEngine extends ScriptedEngine {
    static final SqlTokens.Syntax SYNTAX = new SqlTokens.Syntax("'\"", false);

    private static final String OF_TABLE =
            " WHERE database_name = current_database() AND schema_name = ? AND table_name = ?";
    private static final String CONSTRAINTS = """
            SELECT kind, name, sql, referenced_table FROM (
              SELECT *, replace(replace(constraint_type, 'UNIQUE', 'UNIQUE KEY'), ' ', '_') AS kind, constraint_name AS name, constraint_text AS sql
              FROM duckdb_constraints() WHERE constraint_type <> 'NOT NULL'
              UNION ALL BY NAME SELECT *, if(is_unique, 'UNIQUE_INDEX', 'INDEX') AS kind, index_name AS name FROM duckdb_indexes())""";

    DuckDbEngine(Dialect dialect) {
        super(dialect, SYNTAX);
    }

    @Override
    public String columnsQuery() {
        return """
                SELECT column_name, data_type, is_nullable, column_default IS NOT NULL, is_generated, false, list_contains(names, column_name), column_default
                FROM duckdb_columns() LEFT JOIN (
                  SELECT table_oid, constraint_column_names AS names FROM duckdb_constraints() WHERE constraint_type = 'PRIMARY KEY'
                ) USING (table_oid)""" + OF_TABLE + " ORDER BY column_index";
    }

    @Override
    public String foreignKeysQuery() {
        return """
                SELECT table_oid || ' ' || constraint_index, schema_name, table_name, unnest(constraint_column_names),
                  schema_name, referenced_table, unnest(referenced_column_names), false, true
                FROM duckdb_constraints() WHERE constraint_type = 'FOREIGN KEY' AND database_name = current_database()""";
    }

    @Override
    public Found read(Handle handle, TableName table, Omissions omissions) {
        var columns = handle.select(columnsQuery(), table.schema(), table.table())
                .map((row, context) -> column(row, table.table() + "." + text(row, 1), omissions))
                .list();
        return new Found("", columns, constraints(handle, table));
    }

    private static ColumnDefinition column(ResultSet row, String place, Omissions omissions) throws SQLException {
        boolean isGenerated = row.getBoolean(5);
        String type = NestedLiteral.isAmbiguous(text(row, 2)) ? "JSON" : text(row, 2);
        if (isGenerated || !type.equals(text(row, 2))) {
            omissions.add(isGenerated ? "expression of generated column" : "type of", place);
        }
        String value = isGenerated || text(row, 8).equals("NULL") ? "" : text(row, 8);
        value = value.replace("CAST('t' AS BOOLEAN)", "true").replace("CAST('f' AS BOOLEAN)", "false");
        return new ColumnDefinition(text(row, 1), type, 0, "", !row.getBoolean(3), value, "", null, List.of());
    }

    private List<Constraint> constraints(Handle handle, TableName table) {
        return handle.select(CONSTRAINTS + OF_TABLE, table.schema(), table.table())
                .map((row, context) -> constraint(row, schemaOf(table)))
                .list();
    }

    private Constraint constraint(ResultSet row, String schema) throws SQLException {
        var kind = Constraint.Kind.valueOf(text(row, 1));
        List<String> lists = lists(text(row, 3));
        if (kind == Constraint.Kind.CHECK) {
            return new Constraint(kind, text(row, 2), List.of(), "CHECK (" + lists.get(0) + ")", null);
        }
        var parent = lists.size() < 2 ? null : new Constraint.Parent(schema, text(row, 4), plainColumns(lists.get(1)));
        return new Constraint(kind, text(row, 2), plainColumns(lists.get(0)), "", parent);
    }

    /** The driver's metadata has no columns of indexes. */
    @Override
    public Map<String, Set<String>> indexes(Handle handle, TableName table) {
        Map<String, Set<String>> indexes = new HashMap<>();
        for (Constraint each : constraints(handle, table)) {
            boolean isUnique = each.kind().refusesRows() && each.parent() == null;
            indexes.put(each.name(), isUnique ? Set.copyOf(each.columns()) : Set.of());
        }
        return indexes;
    }

    @Override
    public String usualSchema() {
        return "main";
    }

    @Override
    public String databaseId(Handle handle) {
        String query = "SELECT md5(concat(path)) FROM duckdb_databases() WHERE database_name = current_database()";
        return value(handle, query);
    }

    @Override
    public void widen(Handle handle, TableName table, TableColumn column, String type) {
        String present = column.type().name();
        String plain = alter(table, column.name()) + " SET DATA TYPE " + type;
        Optional<String> rebuilding = rebuild(handle, table, column.name(), Pattern.quote(present), type);
        execute(handle, rebuilding.orElse(plain));
        trimZeros(handle, table, column, type);
        if (present.equals("DECIMAL(38,18)[]") && type.equals("VARCHAR[]")) {
            String trim = "UPDATE %s SET %2$s = [e.rtrim('0').rtrim('.') FOR e IN %2$s]";
            execute(handle, trim.formatted(dialect.quote(table), dialect.quote(column.name())));
        }
    }

    @Override
    public String allowNull(Handle handle, TableName table, String column) {
        return rebuild(handle, table, column, " NOT NULL", "").orElse(super.allowNull(handle, table, column));
    }

    /** Returns statements that make a table again with other words for a column; empty unless an index or key forbids ALTER TABLE. */
    private Optional<String> rebuild(Handle handle, TableName table, String column, String pattern, String to) {
        List<String> made = script(handle, table);
        if (made.size() < 2 && !primaryKey(handle, table).contains(column)) {
            return Optional.empty();
        }
        String items = redefined(made.get(0), column, pattern, to);
        return Optional.of("""
                CREATE TEMP TABLE millrace_rows AS FROM %1$s; DROP TABLE %1$s; CREATE TABLE %1$s (%2$s); %3$s
                INSERT INTO %1$s FROM millrace_rows; DROP TABLE millrace_rows""".formatted(dialect.quote(table), items, String.join(" ", made.subList(1, made.size()))));
    }

    @Override
    protected List<String> script(Handle handle, TableName table) {
        String query = "SELECT sql FROM (FROM duckdb_tables() UNION ALL BY NAME FROM duckdb_indexes())" + OF_TABLE;
        return texts(handle, query + " ORDER BY index_name NULLS FIRST", table.schema(), table.table());
    }
}
