package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.source.dialect.ResultType;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.jdbc.source.dialect.Survey;
import dev.millrace.connector.jdbc.source.row.ResultColumn;
import dev.millrace.connector.jdbc.source.scan.Range;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and describes the relations of a database. */
public record Relations(Session session, Dialect dialect) {

    private static final Logger LOG = LoggerFactory.getLogger(Relations.class);

    /** The type of a table in which the database keeps an index, such as those of SQLite's FTS5. */
    public static final String SHADOW = "SHADOW TABLE";

    /** Bounds the time before a table's first row. A later value that needs another type gets it in its record. */
    private static final int SURVEYED_ROWS_MAX = 1_000_000;

    private static final Set<String> SYSTEM_SCHEMAS =
            Set.of("information_schema", "pg_catalog", "mysql", "performance_schema", "sys");

    /**
     * Lists the users' tables with their types, as {@link Catalog#tableType} names them.
     *
     * @param catalog null for the connection's own
     * @param schemaPattern as in LIKE; null for all
     */
    public Map<QualifiedName, String> list(@Nullable String catalog, @Nullable String schemaPattern) {
        Set<TableName> shadows = tables(session.dialect().shadowTablesQuery());
        return session.database().call(handle -> {
            Connection connection = handle.getConnection();
            String database = dialect.schemasAreCatalogs() ? null : connection.getCatalog();
            Map<QualifiedName, String> tables = new LinkedHashMap<>();
            try (ResultSet rows = connection
                    .getMetaData()
                    .getTables(catalog == null ? connection.getCatalog() : catalog, schemaPattern, "%", null)) {
                while (rows.next()) {
                    String schema = rows.getString(dialect.schemasAreCatalogs() ? "TABLE_CAT" : "TABLE_SCHEM");
                    TableName table = TableName.in(schema, rows.getString("TABLE_NAME"));
                    boolean system = schema != null && SYSTEM_SCHEMAS.contains(schema.toLowerCase(Locale.ROOT));
                    if (!system) {
                        tables.put(
                                new QualifiedName(database, table),
                                shadows.contains(table) ? SHADOW : Catalog.tableType(rows));
                    }
                }
            }
            return tables;
        });
    }

    /** Returns the tables of which policies hide rows from this user. */
    public Set<TableName> restricted() {
        return tables(session.dialect().restrictedTablesQuery());
    }

    /** Returns whether policies may hide rows of a readable relation, also those of the tables behind a view or query. */
    public boolean isRestricted(Relation relation) {
        TableName table = relation.table();
        var refusePolicies = new Sql(
                Objects.requireNonNull(session.dialect().refusePoliciesQuery()),
                table == null ? List.of("", "") : List.copyOf(table.parts()));
        try {
            session.inSnapshot(connection -> session.execute(connection, refusePolicies, 1, ResultSet::next)
                    && session.execute(connection, noRows("1", relation.from()), 1, ResultSet::next));
            return false;
        } catch (JdbiException e) {
            SQLException cause = Database.cause(e);
            if (cause == null || !"42501".equals(cause.getSQLState())) {
                throw e;
            }
            return true;
        }
    }

    private Set<TableName> tables(@Nullable String query) {
        return Set.copyOf(session.list(query, row -> TableName.in(row.getString(1), row.getString(2))));
    }

    /** Returns the partitions and the inheriting tables, by their direct parent. */
    public Map<TableName, List<TableName>> children() {
        Map<TableName, List<TableName>> children = new HashMap<>();
        for (List<TableName> pair : session.list(
                session.dialect().childTablesQuery(),
                row -> List.of(
                        TableName.in(row.getString(1), row.getString(2)),
                        TableName.in(row.getString(3), row.getString(4))))) {
            children.computeIfAbsent(pair.get(1), parent -> new ArrayList<>()).add(pair.get(0));
        }
        return children;
    }

    public Relation ofQuery(String query) {
        List<ResultColumn> columns = columns(Projection.VISIBLE, Relation.from(null, query));
        Projection all = new Projection(Projection.VISIBLE, columns, Map.of());
        return new Relation(null, query, columns, all, List.of(), Set.of(), Set.of(), null);
    }

    /**
     * Describes a table or view.
     *
     * @param ownRowsOnly whether to leave out the rows of the tables that inherit from it
     * @param surveys whether columns without an exact type get the widest one of their values
     */
    public Relation ofTable(TableName table, boolean ownRowsOnly, boolean surveys) {
        Map<String, TableColumn> declared = new LinkedHashMap<>();
        Set<TableName> parents = new LinkedHashSet<>();
        List<String> primaryKey = session.database().call(handle -> {
            Catalog.Table found =
                    Catalog.find(handle.getConnection(), dialect, table, Set.of("TABLE", "PARTITIONED TABLE"));
            if (found == null) {
                return List.of();
            }
            declared.putAll(found.columns());
            parents.addAll(parents(handle.getConnection().getMetaData(), table));
            return Catalog.primaryKey(handle, dialect, table);
        });
        String sql = readable((ownRowsOnly ? "ONLY " : "") + dialect.quote(table), declared.values());
        String from = Relation.from(table, sql);
        List<ResultColumn> visible = columns(Projection.VISIBLE, from);
        Set<String> shown = visible.stream().map(ResultColumn::name).collect(Collectors.toSet());
        Set<String> required = new HashSet<>(primaryKey);
        Set<String> enums = new HashSet<>();
        declared.forEach((name, column) -> {
            // A topic may have records without an invisible column, and a schema registry refuses a new required field.
            if (!column.nullable() && shown.contains(name)) {
                required.add(name);
            }
            if (column.type().kind() == ColumnType.Kind.ENUM
                    || column.type().name().startsWith("BIT(")) {
                enums.add(name);
            }
        });
        boolean hasInvisible = !shown.containsAll(declared.keySet());
        Set<String> names = new LinkedHashSet<>(declared.keySet());
        visible.forEach(column -> names.add(column.name())); // The table may have been altered between the two looks.
        String list = hasInvisible ? listOf(names) : Projection.VISIBLE;
        List<ResultColumn> columns = (hasInvisible ? columns(list, from) : visible)
                .stream()
                        .map(column ->
                                new ResultColumn(column.name(), column.type(), !required.contains(column.name())))
                        .toList();
        Projection all = new Projection(list, visible, surveys ? survey(from, columns, declared) : Map.of());
        return new Relation(table, sql, all.widened(columns), all, primaryKey, enums, parents, rowId(table));
    }

    /** MariaDB's driver fails on a result with MySQL's VECTOR, so a subquery turns that into bytes. */
    private String readable(String table, Collection<TableColumn> columns) {
        Predicate<TableColumn> isVector = column -> column.type().name().startsWith("VECTOR");
        if (columns.stream().noneMatch(isVector)
                || !session.database()
                        .call(handle -> handle.getConnection().getMetaData().getDatabaseProductName())
                        .equals("MySQL")) {
            return table;
        }
        return columns.stream()
                .map(column -> (isVector.test(column) ? "CAST(" + sql(column.name()) + " AS BINARY) AS " : "")
                        + dialect.quote(column.name()))
                .collect(Collectors.joining(", ", "(SELECT ", " FROM " + table + " " + Relation.ALIAS + ")"));
    }

    private Map<String, ResultType> survey(String from, List<ResultColumn> columns, Map<String, TableColumn> declared) {
        Map<String, Survey> surveys = new LinkedHashMap<>();
        for (ResultColumn column : columns) {
            TableColumn known = declared.get(column.name());
            Survey survey = known == null
                    ? null
                    : session.dialect()
                            .survey(
                                    sql(column.name()),
                                    column.type(),
                                    known.type().name());
            if (survey != null) {
                surveys.put(column.name(), survey);
            }
        }
        if (surveys.isEmpty()) {
            return Map.of();
        }
        String query = surveys.values().stream().map(Survey::aggregate).collect(Collectors.joining(", ", "SELECT ", ""))
                + Relation.from(null, "SELECT " + listOf(surveys.keySet()) + from + " LIMIT " + SURVEYED_ROWS_MAX);
        return session.query(Sql.of(query), row -> {
            row.next();
            Map<String, ResultType> types = new HashMap<>();
            int column = 1;
            for (Map.Entry<String, Survey> survey : surveys.entrySet()) {
                String summary = row.getString(column++);
                ResultType widest =
                        summary == null ? null : survey.getValue().widest().apply(summary);
                if (widest != null) {
                    types.put(survey.getKey(), widest);
                }
            }
            return types;
        });
    }

    /** Returns the database's names for the types of a relation's columns; none if it does not tell them. */
    public Map<String, String> typeNames(Relation relation) {
        List<String> columns = relation.columnNames();
        String query = session.dialect()
                .typeNamesQuery(columns.stream().map(this::sql).toList(), relation.from(), Relation.ALIAS);
        Map<String, String> names = new HashMap<>();
        session.list(query, row -> row.getString(1)).forEach(type -> names.put(columns.get(names.size()), type));
        return names;
    }

    /** Returns whether two rows have the same primary key, as those of a parent and its children may. */
    public boolean repeatsKey(Relation relation) {
        return !relation.primaryKey().isEmpty()
                && hasRow(relation, "1 = 1 GROUP BY " + listOf(relation.primaryKey()) + " HAVING COUNT(*) > 1");
    }

    private String listOf(Collection<String> columns) {
        return columns.stream().map(this::sql).collect(Collectors.joining(", "));
    }

    /** Returns a column's name in statements. */
    public String sql(String column) {
        return Relation.ALIAS + "." + dialect.quote(column);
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

    /**
     * Selects the columns of a relation.
     *
     * @throws AlteredException when it has others by now
     */
    Selection select(Connection connection, Relation relation, long fetchBytes) throws SQLException {
        String list = relation.projection().sql();
        boolean areVisible = list.equals(Projection.VISIBLE);
        List<Selection.Column> columns =
                session.execute(connection, noRows(Projection.VISIBLE, relation.from()), 1, rows -> {
                    if (!columns(rows).equals(relation.projection().visible())) {
                        throw new AlteredException(relation);
                    }
                    return areVisible ? selected(relation, rows) : List.of();
                });
        if (!areVisible) {
            columns = session.execute(connection, noRows(list, relation.from()), 1, rows -> selected(relation, rows));
        }
        return Selection.of(list, columns, session.dialect().transfer(connection), fetchBytes);
    }

    private List<Selection.Column> selected(Relation relation, ResultSet rows) throws SQLException {
        SourceDialect reading = session.dialect();
        ResultSetMetaData result = rows.getMetaData();
        List<Selection.Column> found = new ArrayList<>();
        for (ResultColumn column : relation.describe(result, result.getColumnCount(), reading)) {
            String sql = sql(column.name());
            found.add(new Selection.Column(
                    column, reading.selected(sql, column.type()), reading.size(result, found.size() + 1, sql)));
        }
        return found;
    }

    private static Sql noRows(String list, String from) {
        return Sql.of("SELECT " + list + from + " WHERE 1 = 0");
    }

    /** Returns whether a row fulfils the condition. */
    public boolean hasRow(Relation relation, String condition) {
        return session.query(
                Sql.of("SELECT 1" + relation.from() + " WHERE " + condition + " LIMIT 1"), ResultSet::next);
    }

    public boolean hasRow(KeysetQueries rows, Range range) {
        return session.query(rows.any(range), ResultSet::next);
    }

    private List<ResultColumn> columns(String list, String from) {
        return session.query(noRows(list, from), this::columns);
    }

    private List<ResultColumn> columns(ResultSet rows) throws SQLException {
        return ResultColumn.of(rows.getMetaData(), rows.getMetaData().getColumnCount(), Set.of(), session.dialect());
    }

    private List<TableName> parents(DatabaseMetaData metadata, TableName table) throws SQLException {
        String schema = schemaOf(table);
        List<TableName> parents = new ArrayList<>();
        try (ResultSet rows = dialect.schemasAreCatalogs()
                ? metadata.getImportedKeys(schema, null, table.table())
                : metadata.getImportedKeys(null, schema, table.table())) {
            while (rows.next()) {
                String parentSchema = rows.getString(dialect.schemasAreCatalogs() ? "PKTABLE_CAT" : "PKTABLE_SCHEM");
                parents.add(TableName.in(schema == null ? null : parentSchema, rows.getString("PKTABLE_NAME")));
            }
        }
        return parents;
    }

    private static @Nullable String schemaOf(TableName table) {
        return table.parts().size() > 1 ? table.parts().get(0) : null;
    }
}
