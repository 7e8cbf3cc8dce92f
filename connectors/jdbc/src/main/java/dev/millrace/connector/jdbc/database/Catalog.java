package dev.millrace.connector.jdbc.database;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.StatementContext;
import org.jspecify.annotations.Nullable;

/** Finds and describes the tables of a database, for source and sink. Names match in any case; an exact match comes first. Task's thread only. */
public record Catalog(Database database, Dialect dialect, Engine engine) {

    public static final String PARTITIONED = "PARTITIONED TABLE";

    /** The type of a table in which the database keeps an index, such as one for full-text search. */
    public static final String SHADOW = "SHADOW TABLE";

    /** The drivers' other names for tables that are read and written like any. SQLite's full-text indexes are virtual. */
    private static final Set<String> PLAIN_TABLES = Set.of("BASE TABLE", "VIRTUAL TABLE");

    /** The types of tables that rows can be written to. */
    public static final Set<String> WRITABLE = Set.of(
            "TABLE", PARTITIONED, "FOREIGN TABLE", "VIEW", "GLOBAL TEMPORARY", "LOCAL TEMPORARY", "TEMPORARY TABLE");

    /** The types of tables that have their own rows and keys. */
    public static final Set<String> STORED = Set.of("TABLE", PARTITIONED);

    private static final int READ_ATTEMPTS = 3;

    /**
     * An existing table. Columns have their names in the database, and its order.
     *
     * @param type as the driver names it, in upper case
     */
    public record Table(TableName name, String type, Map<String, TableColumn> columns) {

        /** Returns the columns of the primary key, in the table's order. */
        public List<String> primaryKey() {
            return columns.values().stream()
                    .filter(TableColumn::primaryKey)
                    .map(TableColumn::name)
                    .toList();
        }

        /** Finds a column in any case. */
        public @Nullable TableColumn column(String wanted) {
            return columns.get(match(wanted, columns.keySet()));
        }

        /** Finds columns in any case, and leaves out the missing ones. */
        public List<TableColumn> columns(List<String> wanted) {
            return wanted.stream().map(this::column).filter(Objects::nonNull).toList();
        }

        public boolean isStored() {
            return STORED.contains(type);
        }
    }

    /**
     * Lists the users' tables with their types.
     *
     * @param catalog null for the connection's own
     * @param schemaPattern as in LIKE; null for all
     */
    public Map<TableName, String> list(@Nullable String catalog, @Nullable String schemaPattern) {
        Map<TableName, String> tables = database.call(handle -> tables(handle, catalog, schemaPattern, "%"));
        tables.keySet()
                .removeIf(table -> engine.systemSchemas()
                        .contains(Objects.toString(table.schema(), "").toLowerCase(Locale.ROOT)));
        rows(engine.shadowTablesQuery(), (row, context) -> name(row, 1)).forEach(name -> tables.replace(name, SHADOW));
        return tables;
    }

    /** Drivers list indexes, sequences and system tables too. */
    private Map<TableName, String> tables(
            Handle handle, @Nullable String catalog, @Nullable String schemaPattern, String tablePattern)
            throws SQLException {
        Connection connection = handle.getConnection();
        String searched = catalog == null ? connection.getCatalog() : catalog;
        Map<TableName, String> tables = new LinkedHashMap<>();
        try (ResultSet rows = connection.getMetaData().getTables(searched, schemaPattern, tablePattern, null)) {
            while (rows.next()) {
                String schema = rows.getString(dialect.schemasAreCatalogs() ? "TABLE_CAT" : "TABLE_SCHEM");
                String type = String.valueOf(rows.getString("TABLE_TYPE")).toUpperCase(Locale.ROOT);
                tables.put(
                        TableName.in(schema, rows.getString("TABLE_NAME")),
                        PLAIN_TABLES.contains(type) ? "TABLE" : type);
            }
        }
        return tables;
    }

    /** Returns null when there is no such table that takes rows. */
    public @Nullable Table find(TableName wanted) {
        return find(wanted, WRITABLE);
    }

    /** Returns null when there is no such table of these types. */
    public @Nullable Table find(TableName wanted, Set<String> types) {
        return database.describe(handle -> find(handle, wanted, types)).orElse(null);
    }

    private Optional<Table> find(Handle handle, TableName wanted, Set<String> types) throws SQLException {
        Connection connection = handle.getConnection();
        boolean isCatalog = dialect.schemasAreCatalogs();
        String named = wanted.schema();
        String place = named != null ? named : isCatalog ? connection.getCatalog() : connection.getSchema();
        if (isCatalog && (place == null || place.isEmpty())) {
            throw Code.INVALID_SETTING.error(
                    "table {} is in no database: name one in {connection.url}, or before the table in {table.name.format}",
                    wanted);
        }
        List<String> schemas = isCatalog && named == null ? List.of(place) : schemas(handle);
        String schema = place == null ? null : match(place, schemas);
        if (schema == null && place != null && !schemas.isEmpty()) {
            return Optional.empty();
        }
        String pattern = isCatalog || schema == null ? null : escaped(schema, connection.getMetaData());
        for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
            Map<String, String> candidates = new LinkedHashMap<>();
            tables(handle, isCatalog ? schema : null, pattern, inAnyCase(wanted.table()))
                    .forEach((name, type) -> candidates.put(name.table(), type));
            candidates.values().retainAll(types);
            String table = match(wanted.table(), candidates.keySet());
            if (table == null) {
                return Optional.empty();
            }
            Map<String, TableColumn> columns = columns(connection, schema, table);
            if (columns != null) {
                return Optional.of(
                        new Table(TableName.in(schema, table), Objects.requireNonNull(candidates.get(table)), columns));
            }
        }
        throw new SQLTransientException("table " + wanted + " changes while its definition is read");
    }

    /** Returns null if the table has changed meanwhile. H2 replaces a table to alter it, and has no type for the columns of the old one. */
    private @Nullable Map<String, TableColumn> columns(Connection connection, @Nullable String schema, String table)
            throws SQLException {
        Map<String, TableColumn> columns = new LinkedHashMap<>();
        try (PreparedStatement query = connection.prepareStatement(engine.columnsQuery())) {
            query.setString(1, schema);
            query.setString(2, table);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    String declaration = rows.getString(2);
                    if (declaration == null) {
                        return null;
                    }
                    TableColumn column = new TableColumn(
                            rows.getString(1),
                            dialect.types().existing(declaration),
                            rows.getBoolean(3),
                            rows.getBoolean(4),
                            rows.getBoolean(5),
                            rows.getBoolean(6),
                            rows.getBoolean(7));
                    columns.put(column.name(), column);
                }
            }
        }
        return columns;
    }

    private List<String> schemas(Handle handle) {
        return handle.queryMetadata(
                        metadata -> dialect.schemasAreCatalogs() ? metadata.getCatalogs() : metadata.getSchemas())
                .map((row, context) -> row.getString(1))
                .withStream(names -> names.distinct().toList());
    }

    public boolean hasSchema(String name) {
        return database.call(this::schemas).contains(name);
    }

    /** Reads all parts of a table that a copy can have; nothing of a view. */
    public Engine.Found definition(TableName table, Omissions omissions) {
        return find(table, STORED) == null
                ? Engine.Found.NOTHING
                : database.describe(
                        handle -> database.inTransaction(handle, open -> engine.read(open, table, omissions)));
    }

    public List<String> orderedPrimaryKey(TableName table) {
        return database.describe(handle -> engine.primaryKey(handle, table));
    }

    /** See {@link Engine#indexes}. */
    public Map<String, Set<String>> indexes(TableName table) {
        return database.describe(handle -> engine.indexes(handle, table));
    }

    /** See {@link Engine#tableId}. */
    public String idOf(TableName table) {
        return database.call(handle -> engine.tableId(handle, table));
    }

    public Set<TableName> parents(TableName table) {
        return new LinkedHashSet<>(database.call(handle -> engine.parents(handle, table)));
    }

    /** Returns the partitions and the inheriting tables, by their direct parent. */
    public Map<TableName, List<TableName>> children() {
        return grouped(engine.childTablesQuery(), (row, context) -> Map.entry(name(row, 3), name(row, 1)));
    }

    /** Returns the foreign keys of all tables. */
    public List<ForeignKey> foreignKeys() {
        return grouped(engine.foreignKeysQuery(), Catalog::keyPart).values().stream()
                .map(Catalog::joined)
                .distinct()
                .toList();
    }

    private static Map.Entry<String, ForeignKey> keyPart(ResultSet row, StatementContext context) throws SQLException {
        List<String> from = List.of(row.getString(4));
        List<String> to = List.of(row.getString(7));
        var part = new ForeignKey(name(row, 2), from, name(row, 5), to, row.getBoolean(8), row.getBoolean(9));
        return Map.entry(row.getString(1), part);
    }

    private static ForeignKey joined(List<ForeignKey> parts) {
        ForeignKey first = parts.get(0);
        List<String> from =
                parts.stream().map(part -> part.childColumns().get(0)).toList();
        List<String> to =
                parts.stream().map(part -> part.parentColumns().get(0)).toList();
        return new ForeignKey(first.child(), from, first.parent(), to, first.deferrable(), first.restrictsDeletes());
    }

    public boolean hasRow(TableName table, String condition) {
        String query = "SELECT 1 FROM " + dialect.quote(table) + " WHERE " + condition + " LIMIT 1";
        return !rows(query, (row, context) -> true).isEmpty();
    }

    /** Returns the name that the database gives to an unquoted one. */
    public String folded(String name) {
        return database.call(handle -> {
            DatabaseMetaData metadata = handle.getConnection().getMetaData();
            if (metadata.storesUpperCaseIdentifiers()) {
                return name.toUpperCase(Locale.ROOT);
            }
            return metadata.storesLowerCaseIdentifiers() ? name.toLowerCase(Locale.ROOT) : name;
        });
    }

    /** Returns the exact name if it exists, else the one that differs in case only. */
    public static @Nullable String match(String wanted, Collection<String> names) {
        if (names.contains(wanted)) {
            return wanted;
        }
        List<String> alike = names.stream().filter(wanted::equalsIgnoreCase).toList();
        if (alike.size() > 1) {
            throw new ConnectException("'" + wanted + "' could be any of " + alike + "; use its exact name");
        }
        return alike.isEmpty() ? null : alike.get(0);
    }

    private <T> List<T> rows(@Nullable String query, RowMapper<T> mapper) {
        return query == null
                ? List.of()
                : database.call(handle -> handle.select(query).map(mapper).list());
    }

    private <K, V> Map<K, List<V>> grouped(@Nullable String query, RowMapper<Map.Entry<K, V>> mapper) {
        Map<K, List<V>> groups = new LinkedHashMap<>();
        for (Map.Entry<K, V> row : rows(query, mapper)) {
            groups.computeIfAbsent(row.getKey(), absent -> new ArrayList<>()).add(row.getValue());
        }
        return groups;
    }

    private static TableName name(ResultSet row, int schemaColumn) throws SQLException {
        return TableName.in(row.getString(schemaColumn), row.getString(schemaColumn + 1));
    }

    /** Returns a search pattern that matches a name in any case and encoding, and few others. A schema may have thousands of tables. */
    private static String inAnyCase(String name) {
        return name.replaceAll("[\\p{ASCII}&&\\D]", "_").replaceAll("\\P{ASCII}+", "%");
    }

    /** Returns a search pattern that matches this name only. */
    private static String escaped(String name, DatabaseMetaData metadata) throws SQLException {
        String escape = metadata.getSearchStringEscape();
        return name.replace(escape, escape + escape).replace("_", escape + "_").replace("%", escape + "%");
    }
}
