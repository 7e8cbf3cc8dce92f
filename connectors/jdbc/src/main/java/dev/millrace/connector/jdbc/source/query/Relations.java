package dev.millrace.connector.jdbc.source.query;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.Survey;
import dev.millrace.connector.jdbc.source.row.ResultColumn;
import dev.millrace.connector.jdbc.source.scan.Range;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes the results of tables and queries. */
public record Relations(Session session, Dialect dialect) {

    private static final Logger LOG = LoggerFactory.getLogger(Relations.class);

    /** Bounds the time before a table's first row. A later value that needs another type gets it in its record. */
    private static final int SURVEYED_ROWS_MAX = 1_000_000;

    /** Returns the result of {@link Catalog#list}, with the name of the database. */
    public Map<QualifiedName, String> list(@Nullable String catalog, @Nullable String schemaPattern) {
        String database = dialect.schemasAreCatalogs()
                ? null
                : session.database().call(handle -> handle.getConnection().getCatalog());
        Map<QualifiedName, String> tables = new LinkedHashMap<>();
        catalog()
                .list(catalog, schemaPattern)
                .forEach((name, type) -> tables.put(new QualifiedName(database, name), type));
        return tables;
    }

    /** Returns the tables of which policies hide rows from this user. */
    public Set<TableName> restricted() {
        return Set.copyOf(session.list(
                session.dialect().restrictedTablesQuery(), row -> TableName.in(row.getString(1), row.getString(2))));
    }

    /** Returns whether policies may hide rows of a readable relation, also those of the tables behind a view or query. */
    public boolean isRestricted(Relation relation) {
        TableName table = relation.table();
        var refusePolicies = new Sql(
                Objects.requireNonNull(session.dialect().refusePoliciesQuery()),
                table == null ? List.of("", "") : List.copyOf(table.parts()));
        try {
            session.inSnapshot(
                    relation,
                    connection -> session.execute(connection, refusePolicies, 1, ResultSet::next)
                            && session.execute(connection, noRows("1", relation.from()), 1, ResultSet::next));
            return false;
        } catch (JdbiException e) {
            if (session.database().kindOf(e) != FailureKind.DENIED) {
                throw e;
            }
            return true;
        }
    }

    public Catalog catalog() {
        return session.database().catalog();
    }

    public Database database() {
        return session.database();
    }

    public Relation ofQuery(String query) {
        List<ResultColumn> columns = columns(Projection.VISIBLE, Relation.from(null, query));
        return new Relation(
                null, query, columns, Projection.ofAll(columns), List.of(), Set.of(), Set.of(), null, Restriction.NONE);
    }

    /**
     * Describes a table or view.
     *
     * @param ownRowsOnly whether to leave out the rows of the tables that inherit from it
     * @param surveys whether columns without an exact type get the widest one of their values
     * @param rules takes the names of all columns
     */
    public Relation ofTable(
            TableName table, boolean ownRowsOnly, boolean surveys, Function<List<String>, Restriction> rules) {
        Catalog.Table found = catalog().find(table, Catalog.STORED);
        Map<String, TableColumn> declared = found == null ? Map.of() : found.columns();
        Set<TableName> parents = found == null ? Set.of() : catalog().parents(table);
        List<String> primaryKey = found == null ? List.of() : catalog().orderedPrimaryKey(table);
        String quoted = (ownRowsOnly ? "ONLY " : "") + dialect.quote(table);
        String sql = session.dialect().readable(session.database(), quoted, declared.values());
        String from = Relation.from(table, sql);

        String watched = Projection.VISIBLE;
        List<ResultColumn> visible;
        try {
            visible = columns(watched, from);
        } catch (JdbiException e) {
            // The user may have the right to read just the columns that the rules leave.
            List<String> all = List.copyOf(declared.keySet());
            Restriction partial =
                    all.isEmpty() || database().kindOf(e) != FailureKind.DENIED ? Restriction.NONE : rules.apply(all);
            if (partial.sent() == null) {
                throw e;
            }
            watched = listOf(all.stream()
                    .filter(name -> !partial.unread().contains(name))
                    .toList());
            visible = columns(watched, from);
        }
        Set<String> shown = visible.stream().map(ResultColumn::name).collect(Collectors.toSet());
        Set<String> required = new HashSet<>(primaryKey);
        Set<String> enums = new HashSet<>();
        declared.forEach((name, column) -> {
            // A topic may have records without an invisible column, and a schema registry refuses a new required field.
            if (!column.nullable() && shown.contains(name)) {
                required.add(name);
            }
            if (!session.dialect().sortsAsItCompares(column.type())) {
                enums.add(name);
            }
        });
        Set<String> names = new LinkedHashSet<>(declared.keySet());
        visible.forEach(column -> names.add(column.name())); // The table may have been altered between the two looks.
        Restriction restriction = rules.apply(List.copyOf(names));
        names.removeAll(restriction.unread());
        boolean areVisible = names.equals(shown);
        String list = areVisible ? watched : listOf(names);
        List<ResultColumn> columns = (areVisible ? visible : columns(list, from))
                .stream()
                        .map(column ->
                                new ResultColumn(column.name(), column.type(), !required.contains(column.name())))
                        .toList();
        var read = new Projection(list, watched, visible, surveys ? survey(from, columns, declared) : Map.of());
        return new Relation(
                table, sql, read.widened(columns), read, primaryKey, enums, parents, rowId(table), restriction);
    }

    private Map<String, ColumnType> survey(String from, List<ResultColumn> columns, Map<String, TableColumn> declared) {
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
            Map<String, ColumnType> types = new HashMap<>();
            int column = 1;
            for (Map.Entry<String, Survey> survey : surveys.entrySet()) {
                String summary = row.getString(column++);
                ColumnType widest =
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

    /** Returns the collations of a relation's columns; none if the database does not tell them. */
    public Map<String, String> collations(Relation relation) {
        List<String> columns = relation.columnNames();
        String query = session.dialect()
                .collationsQuery(columns.stream().map(this::sql).toList(), relation.from(), Relation.ALIAS);
        return query == null
                ? Map.of()
                : session.query(Sql.of(query), rows -> {
                    Map<String, String> collations = new HashMap<>();
                    // The database's default comes first, and has the empty name.
                    Iterator<String> names =
                            Stream.concat(Stream.of(""), columns.stream()).iterator();
                    while (rows.next()) {
                        for (int cell = 1; cell <= rows.getMetaData().getColumnCount(); cell++) {
                            collations.put(names.next(), rows.getString(cell));
                        }
                    }
                    collations.values().removeIf(Objects::isNull);
                    return collations;
                });
    }

    /** Returns whether two rows have the same primary key, as those of a parent and its children may. */
    public boolean repeatsKey(Relation relation) {
        return !relation.primaryKey().isEmpty()
                && hasRow(relation, "1 = 1 GROUP BY " + listOf(relation.primaryKey()) + " HAVING COUNT(*) > 1");
    }

    /** Returns whether a relation has these columns, and their values could be its primary key. */
    public boolean isUnique(Relation relation, List<String> key) {
        long found = relation.columns().stream()
                .filter(column -> key.contains(column.name()) && column.type().kind() != ColumnType.Kind.JSON)
                .count();
        String hasNull =
                key.stream().map(column -> " OR " + sql(column) + " IS NULL").collect(Collectors.joining());
        return found > 0
                && found == key.size()
                && !hasRow(relation, "1 = 1 GROUP BY " + listOf(key) + " HAVING COUNT(*) > 1" + hasNull);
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
        if (table == null || (estimate != null && table.schema() == null)) {
            return -1;
        }
        Sql query = estimate == null
                ? Sql.of("SELECT COUNT(*)" + relation.from())
                : new Sql(estimate, List.copyOf(table.parts()));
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

    /** Returns the bytes that the server takes for a table's rows; 0 if it does not tell them. */
    public long storedBytes(TableName table) {
        String query = session.dialect().storedBytesQuery();
        return query == null || table.schema() == null
                ? 0
                : session.query(new Sql(query, List.copyOf(table.parts())), rows -> rows.next() ? rows.getLong(1) : 0);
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
        String watched = relation.projection().watched();
        boolean areVisible = list.equals(watched);
        List<Selection.Column> columns = session.execute(
                connection, noRows(watched, Relation.from(relation.table(), relation.sql())), 1, rows -> {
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
            String value = relation.table() == null ? reading.unambiguous(result, found.size() + 1, sql) : sql;
            found.add(new Selection.Column(
                    column, reading.selected(value, column.type()), reading.size(result, found.size() + 1, sql)));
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
}
