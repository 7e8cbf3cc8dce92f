package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.jdbc.source.row.ResultColumn;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.Dialect;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and describes the relations of a database. */
public record Relations(Session session, Dialect dialect) {

    private static final Logger LOG = LoggerFactory.getLogger(Relations.class);

    private static final Set<String> SYSTEM_SCHEMAS =
            Set.of("information_schema", "pg_catalog", "mysql", "performance_schema", "sys");

    /**
     * Lists the users' tables with their types, as {@link Catalog#tableType} names them.
     *
     * @param catalog null for the connection's own
     * @param schemaPattern as in LIKE; null for all
     */
    public Map<QualifiedName, String> list(@Nullable String catalog, @Nullable String schemaPattern) {
        return session.database().call(handle -> {
            Connection connection = handle.getConnection();
            String database = dialect.schemasAreCatalogs() ? null : connection.getCatalog();
            Map<QualifiedName, String> tables = new LinkedHashMap<>();
            try (ResultSet rows = connection
                    .getMetaData()
                    .getTables(catalog == null ? connection.getCatalog() : catalog, schemaPattern, "%", null)) {
                while (rows.next()) {
                    String schema = rows.getString(dialect.schemasAreCatalogs() ? "TABLE_CAT" : "TABLE_SCHEM");
                    String name = rows.getString("TABLE_NAME");
                    boolean system = schema != null && SYSTEM_SCHEMAS.contains(schema.toLowerCase(Locale.ROOT));
                    if (!system) {
                        tables.put(new QualifiedName(database, name(schema, name)), Catalog.tableType(rows));
                    }
                }
            }
            return tables;
        });
    }

    public Relation ofQuery(String query) {
        return new Relation(
                null, query, columns(Relation.from(null, query), Set.of()), List.of(), Set.of(), Set.of(), null);
    }

    public Relation ofTable(TableName table) {
        Set<String> required = new HashSet<>();
        Set<String> enums = new HashSet<>();
        Set<TableName> parents = new LinkedHashSet<>();
        List<String> primaryKey = session.database().call(handle -> {
            Catalog.Table found =
                    Catalog.find(handle.getConnection(), dialect, table, Set.of("TABLE", "PARTITIONED TABLE"));
            if (found == null) {
                return List.of();
            }
            found.columns().forEach((name, column) -> {
                ColumnType type = column.type();
                if (!column.nullable()) {
                    required.add(name);
                }
                if (type.kind() == ColumnType.Kind.ENUM || type.name().startsWith("BIT(")) {
                    enums.add(name);
                }
            });
            parents.addAll(parents(handle.getConnection().getMetaData(), table));
            return primaryKey(handle.getConnection().getMetaData(), table);
        });
        required.addAll(primaryKey);
        String sql = dialect.quote(table);
        return new Relation(
                table, sql, columns(Relation.from(table, sql), required), primaryKey, enums, parents, rowId(table));
    }

    /** Returns the approximate number of a table's rows; -1 for a query, or if the database has no cheap answer. */
    public long estimateRows(Relation relation) {
        TableName table = relation.table();
        String estimate = session.dialect().rowEstimateQuery();
        Sql query;
        if (table != null && session.dialect().countsQuickly()) {
            query = Sql.of("SELECT COUNT(*)" + relation.from());
        } else if (table != null && estimate != null && table.parts().size() == 2) {
            query = new Sql(estimate, List.copyOf(table.parts()));
        } else {
            return -1;
        }
        try {
            return session.query(query, rows -> rows.next() ? rows.getLong(1) : -1);
        } catch (JdbiException e) {
            LOG.debug(
                    "The rows of {} can't be estimated: {}",
                    relation,
                    session.database().explain(e));
            return -1;
        }
    }

    private @Nullable String rowId(TableName table) {
        String query = session.dialect().rowIdQuery();
        List<String> names = query == null
                ? List.of()
                : session.query(new Sql(query, List.copyOf(table.parts())), Session.each(row -> row.getString(1)));
        return names.isEmpty() ? null : names.get(0);
    }

    /** Selects the columns that a relation has at present. */
    Selection select(Connection connection, Relation relation, long fetchBytes) throws SQLException {
        SourceDialect reading = session.dialect();
        List<Selection.Column> columns = session.execute(connection, noRows(relation.from()), 1, rows -> {
            ResultSetMetaData result = rows.getMetaData();
            List<Selection.Column> found = new ArrayList<>();
            for (ResultColumn column : relation.describe(result, result.getColumnCount(), reading)) {
                String sql = Relation.ALIAS + "." + dialect.quote(column.name());
                found.add(new Selection.Column(
                        column, reading.selected(sql, column.type()), reading.size(result, found.size() + 1, sql)));
            }
            return found;
        });
        return Selection.of(columns, reading.transfer(connection), fetchBytes);
    }

    private static Sql noRows(String from) {
        return Sql.of("SELECT *" + from + " WHERE 1 = 0");
    }

    /** Returns whether a row fulfils the condition. */
    public boolean hasRow(Relation relation, String condition) {
        return session.query(
                Sql.of("SELECT 1" + relation.from() + " WHERE " + condition + " LIMIT 1"), ResultSet::next);
    }

    private List<ResultColumn> columns(String from, Set<String> required) {
        return session.query(
                noRows(from),
                rows -> ResultColumn.of(
                        rows.getMetaData(), rows.getMetaData().getColumnCount(), required, session.dialect()));
    }

    private List<String> primaryKey(DatabaseMetaData metadata, TableName table) throws SQLException {
        String schema = schemaOf(table);
        Map<Integer, String> columns = new TreeMap<>();
        try (ResultSet rows = dialect.schemasAreCatalogs()
                ? metadata.getPrimaryKeys(schema, null, table.table())
                : metadata.getPrimaryKeys(null, schema, table.table())) {
            while (rows.next()) {
                columns.put(rows.getInt("KEY_SEQ"), rows.getString("COLUMN_NAME"));
            }
        }
        return List.copyOf(columns.values());
    }

    private List<TableName> parents(DatabaseMetaData metadata, TableName table) throws SQLException {
        String schema = schemaOf(table);
        List<TableName> parents = new ArrayList<>();
        try (ResultSet rows = dialect.schemasAreCatalogs()
                ? metadata.getImportedKeys(schema, null, table.table())
                : metadata.getImportedKeys(null, schema, table.table())) {
            while (rows.next()) {
                String parentSchema = rows.getString(dialect.schemasAreCatalogs() ? "PKTABLE_CAT" : "PKTABLE_SCHEM");
                parents.add(name(schema == null ? null : parentSchema, rows.getString("PKTABLE_NAME")));
            }
        }
        return parents;
    }

    private static @Nullable String schemaOf(TableName table) {
        return table.parts().size() > 1 ? table.parts().get(0) : null;
    }

    private static TableName name(@Nullable String schema, String table) {
        return new TableName(schema == null ? List.of(table) : List.of(schema, table));
    }
}
