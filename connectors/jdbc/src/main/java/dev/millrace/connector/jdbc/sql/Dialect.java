package dev.millrace.connector.jdbc.sql;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The SQL and the driver of one kind of database. Statements take names as they are in the database, and quote them.
 * Standard SQL is here, and a dialect adds the rest.
 */
public interface Dialect {

    /** The supported URLs, for an error message. */
    String KNOWN = "jdbc:postgresql:, jdbc:mysql:, jdbc:mariadb:, jdbc:sqlite: or jdbc:h2:";

    /** Returns the dialect for a URL, or null. */
    static @Nullable Dialect of(String url) {
        if (url.startsWith("jdbc:postgresql:")) {
            return new PostgresDialect();
        }
        if (url.startsWith("jdbc:mysql:") || url.startsWith("jdbc:mariadb:")) {
            return new MySqlDialect();
        }
        if (url.startsWith("jdbc:sqlite:")) {
            return new SqliteDialect();
        }
        return url.startsWith("jdbc:h2:") ? new H2Dialect() : null;
    }

    /** Returns the dialect of a name; that of the widely used connectors may end in DatabaseDialect. Null if unknown. */
    static @Nullable Dialect named(String name) {
        return switch (name.strip().toLowerCase(Locale.ROOT).replaceFirst("databasedialect$", "")) {
            case "postgresql", "postgres" -> new PostgresDialect();
            case "mysql", "mariadb" -> new MySqlDialect();
            case "sqlite" -> new SqliteDialect();
            case "h2" -> new H2Dialect();
            default -> null;
        };
    }

    /** Returns the drivers' classes; the first that is there is used. */
    List<String> drivers();

    /**
     * The driver's URL and properties, in addition to {@code connection.user} and {@code connection.password}.
     *
     * @param durable whether a commit must be in the file of an embedded database when it returns; the URL may override it
     */
    record Access(String url, Map<String, String> properties, boolean durable) {}

    /**
     * Limits waits, and moves a password from the URL, which drivers put into messages, to the properties.
     *
     * @param zone of the session, which converts text and dates to moments
     * @param admin whether settings that need an administrator's rights are required; otherwise they are optional
     */
    Access access(String url, ZoneId zone, boolean admin);

    /** Returns statements that set up a new connection where neither URL nor properties can. */
    default List<String> setUp(ZoneId zone) {
        return List.of();
    }

    /** Returns statements that let the server end this session when it stays idle in a transaction. */
    default List<String> limitIdleTransactions(int timeoutMs) {
        return List.of();
    }

    /**
     * Returns a query that ends the sessions that stay idle in a transaction on a table, with a row for each; null if the
     * database needs or has none. Its parameters are the schema or null, the table, and the idle time in milliseconds.
     */
    default @Nullable String endIdleTransactions() {
        return null;
    }

    /** Returns the URL without the part that may contain a password. */
    String shown(String url);

    /** Returns the name of a setting in the URL that can run code or open files, or null. */
    @Nullable
    String runningCode(String url);

    /** Returns the type of an existing column from the columns of {@link java.sql.DatabaseMetaData#getColumns}. */
    default ColumnType existingType(int type, String name, int size, int scale, boolean nullable) {
        return ColumnType.of(type, name, size, scale, nullable);
    }

    /** Returns whether a name before the table's is that of a database (a catalog in JDBC), not of a schema. */
    default boolean schemasAreCatalogs() {
        return false;
    }

    /** Returns the reason why the database would refuse a name or cut it silently, or null. */
    default @Nullable String tooLong(String name) {
        return null;
    }

    /** Returns whether a column holds structs, maps and lists as JSON documents. */
    default boolean holdsDocuments(ColumnType column) {
        return column.kind() == ColumnType.Kind.JSON;
    }

    /** Returns the driver's value for a JSON document. */
    default Object json(String document) {
        return document;
    }

    /** Returns the driver's value for an array. */
    default Object array(List<?> elements) throws RowException {
        return elements.toArray();
    }

    /**
     * Returns the driver's value for one that {@link DriverValues} has converted for its column.
     *
     * @throws RowException when the column can't hold it
     */
    default Object driverValue(ColumnType column, Object value) throws RowException {
        return value;
    }

    /** Returns the type of a column for a CREATE or ALTER statement. */
    String columnType(Column column);

    /** Returns a statement that writes a row, and replaces one with the same key. */
    default String upsert(TableName table, List<String> keys, List<String> others) {
        return insert(table, Stream.concat(keys.stream(), others.stream()).toList())
                + " ON CONFLICT (" + list(keys) + ") DO "
                + (others.isEmpty()
                        ? "NOTHING"
                        : "UPDATE SET "
                                + others.stream()
                                        .map(name -> quote(name) + " = EXCLUDED." + quote(name))
                                        .collect(Collectors.joining(", ")));
    }

    /** Returns whether the database loses rows that others commit while it alters their table. */
    default boolean losesRowsOfAlteredTables() {
        return false;
    }

    /** Returns whether an upsert that the driver sends for many rows at once fails when two have the same key. */
    default boolean upsertsKeyOnce() {
        return false;
    }

    /** Returns whether a retry may help: the connection broke, a lock was not free, the server is busy. */
    boolean isTransient(SQLException failure);

    /** Returns whether the database undid the transaction for the sake of another one, so that it can run again at once. */
    default boolean isConflict(SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith("40");
    }

    /**
     * Returns whether only this record can't be written: SQLSTATE classes 22, data exception, and 23, constraint violation.
     * All other classes concern the database.
     */
    default boolean isOfRecord(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return state.startsWith("22") || state.startsWith("23");
    }

    /** Returns whether a setting of {@link #access} needs administrator's rights that the user lacks. */
    default boolean needsAdmin(SQLException failure) {
        return false;
    }

    /** Returns whether a row with this key exists. */
    boolean isDuplicateKey(SQLException failure);

    /**
     * Returns the failure in one line with the remedy if it is known, without statement, values and settings of the URL.
     */
    String explain(SQLException failure, String url);

    default String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    default String quote(TableName table) {
        return table.parts().stream().map(this::quote).collect(Collectors.joining("."));
    }

    default String insert(TableName table, List<String> columns) {
        return "INSERT INTO " + quote(table) + " (" + list(columns) + ") VALUES (" + placeholders(columns.size()) + ")";
    }

    default String update(TableName table, List<String> keys, List<String> others) {
        return "UPDATE " + quote(table) + " SET "
                + others.stream().map(name -> quote(name) + " = ?").collect(Collectors.joining(", ")) + where(keys);
    }

    default String select(TableName table, List<String> columns, List<String> keys) {
        return "SELECT " + list(columns) + " FROM " + quote(table) + where(keys);
    }

    default String delete(TableName table, List<String> keys) {
        return "DELETE FROM " + quote(table) + where(keys);
    }

    /**
     * Returns a CREATE TABLE statement.
     *
     * @param zone in which default values that are moments are stored
     */
    default String createTable(TableName table, List<Column> columns, ZoneId zone) {
        StringBuilder sql = new StringBuilder("CREATE TABLE IF NOT EXISTS " + quote(table) + " (");
        for (Column column : columns) {
            sql.append(definition(column, zone)).append(", ");
        }
        List<String> keys =
                columns.stream().filter(Column::key).map(Column::name).toList();
        if (keys.isEmpty()) {
            sql.setLength(sql.length() - 2);
        } else {
            sql.append("PRIMARY KEY (").append(list(keys)).append(')');
        }
        return sql.append(')').toString();
    }

    /** Returns an ALTER TABLE statement. */
    default String addColumn(TableName table, Column column, ZoneId zone) {
        return "ALTER TABLE " + quote(table) + " ADD COLUMN " + definition(column, zone);
    }

    /**
     * Returns a column's definition. A required field with a default fills the existing rows, as a reader of the record's
     * schema would.
     */
    private String definition(Column column, ZoneId zone) {
        String definition = quote(column.name()) + " " + columnType(column);
        if (column.nullable()) {
            return definition;
        }
        Object value = Values.ofSchema(column.type(), column.type().defaultValue());
        if (value instanceof Instant instant) {
            value = Moments.write(LocalDateTime.ofInstant(instant, zone));
        }
        if (value instanceof Map || value instanceof List) {
            value = Json.write(value);
        }
        return definition + (value == null ? "" : " DEFAULT " + literal(value)) + " NOT NULL";
    }

    /** Returns the SQL for a column's default value. */
    default String literal(Object value) {
        if (value instanceof byte[] bytes) {
            return "X'" + HexFormat.of().formatHex(bytes) + "'";
        }
        return value instanceof Number || value instanceof Boolean
                ? value.toString()
                : "'" + value.toString().replace("'", "''") + "'";
    }

    private String list(List<String> names) {
        return names.stream().map(this::quote).collect(Collectors.joining(", "));
    }

    private String where(List<String> keys) {
        return " WHERE " + keys.stream().map(name -> quote(name) + " = ?").collect(Collectors.joining(" AND "));
    }

    private static String placeholders(int count) {
        return Stream.generate(() -> "?").limit(count).collect(Collectors.joining(", "));
    }
}
