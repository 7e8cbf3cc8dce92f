package dev.millrace.connector.jdbc.database;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.jdbc.sqlite.SqliteDialect;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Reads the definitions of tables. Names match in any case; an exact match comes first. */
public final class Catalog {

    /** The types of tables that rows can be written to. */
    public static final Set<String> WRITABLE = Set.of(
            "TABLE",
            "PARTITIONED TABLE",
            "FOREIGN TABLE",
            "VIEW",
            "GLOBAL TEMPORARY",
            "LOCAL TEMPORARY",
            "TEMPORARY TABLE");

    /** The types of tables that have their own rows and keys. */
    public static final Set<String> STORED = Set.of("TABLE", "PARTITIONED TABLE");

    private static final int READ_ATTEMPTS = 3;

    /** An existing table. Columns have their names in the database, and its order. */
    public record Table(TableName name, Map<String, TableColumn> columns) {

        public List<String> primaryKey() {
            return columns.values().stream()
                    .filter(TableColumn::primaryKey)
                    .map(TableColumn::name)
                    .toList();
        }
    }

    private Catalog() {}

    /** Returns null when there is no such table. */
    public static @Nullable Table find(Connection connection, Dialect dialect, TableName wanted) throws SQLException {
        return find(connection, dialect, wanted, WRITABLE);
    }

    /**
     * Returns null when there is no such table of these types.
     *
     * @param types as the driver names them, in upper case
     */
    public static @Nullable Table find(Connection connection, Dialect dialect, TableName wanted, Set<String> types)
            throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        Place place = dialect.schemasAreCatalogs() ? inCatalog(connection, wanted) : inSchema(connection, wanted);
        if (place == null) {
            return null;
        }
        String schemaPattern = place.schema() == null ? null : escaped(place.schema(), metadata);
        for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
            String table = match(wanted.table(), tables(metadata, place.catalog(), schemaPattern, types));
            if (table == null) {
                return null;
            }
            Map<String, TableColumn> columns = columns(connection, dialect, place, table);
            if (columns != null) {
                return new Table(TableName.in(place.qualifier(), table), columns);
            }
        }
        throw new SQLTransientException("table " + wanted + " changes while its definition is read");
    }

    /** Returns null if the table has changed meanwhile. H2 replaces a table to alter it, and has no type for the columns of the old one. */
    private static @Nullable Map<String, TableColumn> columns(
            Connection connection, Dialect dialect, Place place, String table) throws SQLException {
        Map<String, TableColumn> columns = new LinkedHashMap<>();
        try (PreparedStatement query = connection.prepareStatement(dialect.columnsQuery())) {
            query.setString(1, place.qualifier());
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

    /** Returns the columns of a table's primary key, in that key's order. */
    public static List<String> primaryKey(Handle handle, Dialect dialect, TableName table) throws SQLException {
        if (dialect instanceof SqliteDialect) {
            // Its driver parses the table's statement, and takes "k collate nocase" for a name.
            return handle.select("SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", table.table())
                    .mapTo(String.class)
                    .list();
        }
        DatabaseMetaData metadata = handle.getConnection().getMetaData();
        String schema = table.parts().size() > 1 ? table.parts().get(0) : null;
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

    /** Returns the foreign keys of all tables. */
    public static Set<ForeignKey> foreignKeys(Connection connection, Dialect dialect) throws SQLException {
        Map<String, ForeignKey> keys = new LinkedHashMap<>();
        try (Statement query = connection.createStatement();
                ResultSet rows = query.executeQuery(dialect.foreignKeysQuery())) {
            while (rows.next()) {
                ForeignKey part = new ForeignKey(
                        TableName.in(rows.getString(2), rows.getString(3)),
                        List.of(rows.getString(4)),
                        TableName.in(rows.getString(5), rows.getString(6)),
                        List.of(rows.getString(7)),
                        rows.getBoolean(8),
                        rows.getBoolean(9));
                keys.merge(rows.getString(1), part, Catalog::joined);
            }
        }
        return new LinkedHashSet<>(keys.values());
    }

    private static ForeignKey joined(ForeignKey first, ForeignKey next) {
        return new ForeignKey(
                first.child(),
                Stream.concat(first.childColumns().stream(), next.childColumns().stream())
                        .toList(),
                first.parent(),
                Stream.concat(first.parentColumns().stream(), next.parentColumns().stream())
                        .toList(),
                first.deferrable(),
                first.restrictsDeletes());
    }

    /** Returns the names of a table's indexes, each with the columns in which it keeps all rows apart. */
    public static Map<String, Set<String>> indexes(Connection connection, Dialect dialect, TableName table)
            throws SQLException {
        String schema = table.parts().size() > 1 ? table.parts().get(0) : null;
        boolean isCatalog = dialect.schemasAreCatalogs();
        Map<String, Set<String>> indexes = new HashMap<>();
        try (ResultSet rows = connection
                .getMetaData()
                .getIndexInfo(isCatalog ? schema : null, isCatalog ? null : schema, table.table(), false, true)) {
            while (rows.next()) {
                Set<String> columns =
                        indexes.computeIfAbsent(String.valueOf(rows.getString("INDEX_NAME")), name -> new HashSet<>());
                if (!rows.getBoolean("NON_UNIQUE") && rows.getString("FILTER_CONDITION") == null) {
                    columns.add(String.valueOf(rows.getString("COLUMN_NAME")));
                }
            }
        }
        return indexes;
    }

    public static boolean hasRows(Handle handle, Dialect dialect, TableName table) {
        return handle.select("SELECT 1 FROM " + dialect.quote(table) + " LIMIT 1")
                .mapTo(Integer.class)
                .findFirst()
                .isPresent();
    }

    public static boolean hasSchema(Connection connection, String name) throws SQLException {
        return names(connection.getMetaData().getSchemas(), "TABLE_SCHEM").contains(name);
    }

    /** Where a table is, in the database's own names; a null part does not exist in this kind of database. */
    private record Place(@Nullable String catalog, @Nullable String schema) {

        @Nullable
        String qualifier() {
            return schema == null ? catalog : schema;
        }
    }

    private static @Nullable Place inSchema(Connection connection, TableName wanted) throws SQLException {
        Set<String> schemas = names(connection.getMetaData().getSchemas(), "TABLE_SCHEM");
        if (schemas.isEmpty()) {
            return new Place(null, null);
        }
        List<String> parts = wanted.parts();
        String wantedSchema = parts.size() > 1 ? parts.get(parts.size() - 2) : connection.getSchema();
        String schema = wantedSchema == null ? null : match(wantedSchema, schemas);
        return wantedSchema != null && schema == null ? null : new Place(connection.getCatalog(), schema);
    }

    private static @Nullable Place inCatalog(Connection connection, TableName wanted) throws SQLException {
        List<String> parts = wanted.parts();
        if (parts.size() > 1) {
            String catalog = match(
                    parts.get(parts.size() - 2), names(connection.getMetaData().getCatalogs(), "TABLE_CAT"));
            return catalog == null ? null : new Place(catalog, null);
        }
        String current = connection.getCatalog();
        if (current == null || current.isEmpty()) {
            throw new ConnectException("table " + wanted + " is in no database: name one in " + ConnectionConfig.URL
                    + ", or before the table in table.name.format");
        }
        return new Place(current, null);
    }

    /** Returns the name that the database gives to an unquoted one. */
    public static String folded(Connection connection, String name) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        if (metadata.storesUpperCaseIdentifiers()) {
            return name.toUpperCase(Locale.ROOT);
        }
        return metadata.storesLowerCaseIdentifiers() ? name.toLowerCase(Locale.ROOT) : name;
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

    private static Set<String> names(ResultSet rows, String column) throws SQLException {
        Set<String> names = new LinkedHashSet<>();
        try (rows) {
            while (rows.next()) {
                names.add(rows.getString(column));
            }
        }
        return names;
    }

    /** Drivers list indexes, sequences and system tables too. */
    private static Set<String> tables(
            DatabaseMetaData metadata, @Nullable String catalog, @Nullable String schemaPattern, Set<String> types)
            throws SQLException {
        Set<String> tables = new LinkedHashSet<>();
        try (ResultSet rows = metadata.getTables(catalog, schemaPattern, "%", null)) {
            while (rows.next()) {
                if (types.contains(tableType(rows))) {
                    tables.add(rows.getString("TABLE_NAME"));
                }
            }
        }
        return tables;
    }

    /** Returns the type in the current row of {@link DatabaseMetaData#getTables}, named alike for all drivers. */
    public static String tableType(ResultSet row) throws SQLException {
        String type = String.valueOf(row.getString("TABLE_TYPE")).toUpperCase(Locale.ROOT);
        return type.equals("BASE TABLE") ? "TABLE" : type;
    }

    /** Returns a search pattern that matches this name only. */
    private static String escaped(String name, DatabaseMetaData metadata) throws SQLException {
        String escape = metadata.getSearchStringEscape();
        return name.replace(escape, escape + escape).replace("_", escape + "_").replace("%", escape + "%");
    }
}
