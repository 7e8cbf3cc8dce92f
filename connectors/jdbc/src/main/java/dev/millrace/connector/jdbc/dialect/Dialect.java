package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.SqlText;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.JsonWriter;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entry to one kind of database, which its package implements and one line in {@code META-INF/services} registers. The defaults are
 * standard SQL. Statements take names as they are in the database, and quote them.
 *
 * <p>Each dialect is created for any question about a URL, so its creation must load neither a driver nor its other parts. Any thread.
 */
public interface Dialect {

    /** The explanation for an upsert that has nothing to compare. */
    String NO_UNIQUE_KEY =
            "the table has no primary key or unique constraint on just the columns of pk.fields, which an"
                    + " upsert needs; add one, or set insert.mode=insert";

    /** Returns the value of {@code dialect.name}. The definitions of tables store it, so it must never change. */
    String name();

    /** Returns other values of {@code dialect.name}. */
    default List<String> aliases() {
        return List.of();
    }

    /** Returns the beginnings of this database's URLs. */
    default List<String> urlPrefixes() {
        return List.of("jdbc:" + name() + ":");
    }

    /** Returns the catalog, and the statements that define tables. */
    Engine engine();

    /** Returns the way to read rows. */
    SourceDialect reading();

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
     * Returns a statement that limits the waits of the transaction that it begins; null where the session has the limits.
     *
     * @param idleTimeoutMs after which the server ends an idle transaction; 0 for no limit
     */
    default @Nullable String limitTransaction(int idleTimeoutMs) {
        return null;
    }

    /**
     * Returns a query that ends the sessions that stay idle in a transaction on a table, with a row for each; null if the
     * database needs or has none. Its parameters are the schema or null, the table, and the idle time in milliseconds.
     */
    default @Nullable String endIdleTransactions() {
        return null;
    }

    /** Returns a URL with which a missing embedded database is an error, and is not created. */
    default String withoutCreation(String url) {
        return url;
    }

    /** Returns whether a URL {@linkplain #withoutCreation without creation} has failed only because the database is not created yet. */
    default boolean isYetToBeCreated(SQLException failure, String url) {
        return false;
    }

    /** Returns the URL without the part that may contain a password. */
    String shown(String url);

    /** Returns the name of a setting in the URL that can run code or open files, or null. */
    @Nullable
    String runningCode(String url);

    SqlTypes types();

    /**
     * Returns a query for a table's columns in their order, with the parts of {@link TableColumn} and the type as its
     * declaration. The parameters are the table's schema or null, and its name. Drivers tell too little about types.
     */
    String columnsQuery();

    /**
     * Returns a query for all foreign keys, with a row for each column in the key's order: a name that tells the keys apart;
     * schema, table and column of the child; the same of the parent; and the two flags of {@link ForeignKey}.
     */
    String foreignKeysQuery();

    /** Returns a statement that moves the checks of deferrable keys to the end of its transaction, or null. */
    default @Nullable String deferChecks() {
        return null;
    }

    /** Returns whether a name before the table's is that of a database (a catalog in JDBC), not of a schema. */
    default boolean schemasAreCatalogs() {
        return false;
    }

    /** Returns the reason why the database would refuse a name or cut it silently, or null. */
    default @Nullable String tooLong(String name) {
        return null;
    }

    /** Returns a statement that writes a row, and replaces one with the same key. The keys' values come first. */
    default String upsert(TableName table, List<TableColumn> keys, List<TableColumn> others) {
        return insertRow(table, Stream.concat(keys.stream(), others.stream()).toList()) + onConflict(keys, others);
    }

    /** Returns the clause that makes an upsert of an INSERT statement. */
    default String onConflict(List<TableColumn> keys, List<TableColumn> others) {
        String changes = others.stream()
                .filter(column -> !column.identity())
                .map(column -> quote(column.name()) + " = EXCLUDED." + quote(column.name()))
                .collect(Collectors.joining(", "));
        return " ON CONFLICT (" + list(names(keys)) + ") DO "
                + (changes.isEmpty() ? "NOTHING" : "UPDATE SET " + changes);
    }

    /** Returns whether an upsert adds a row each time, without an error, when the table has no unique key. */
    default boolean upsertsWithoutKey() {
        return false;
    }

    /** Returns whether ALTER TABLE is known to leave a transaction open. */
    default boolean altersInTransactions() {
        return false;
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

    /** Returns whether the driver may be wrong about its open transaction after this failure. */
    default boolean spoilsConnection(SQLException failure) {
        return false;
    }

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

    /** Returns whether a row lacks its parent, or still has children. */
    boolean isForeignKeyViolation(SQLException failure);

    /** Returns whether a NOT NULL column has no value. */
    default boolean isNullViolation(SQLException failure) {
        return "23502".equals(failure.getSQLState());
    }

    /**
     * Returns a statement that changes nothing, and fails when the column refuses its parameter; null if the database's own
     * messages name the column.
     */
    default @Nullable String probe(TableName table, TableColumn column) {
        return null;
    }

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

    /** Returns an INSERT statement whose values count for identity columns too. */
    default String insertRow(TableName table, List<TableColumn> columns) {
        if (columns.stream().noneMatch(TableColumn::identity)) {
            return insert(table, names(columns));
        }
        return "INSERT INTO " + quote(table) + " (" + list(names(columns)) + ") OVERRIDING SYSTEM VALUE VALUES ("
                + placeholders(columns.size()) + ")";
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

    /** Returns the statement that deletes one of the rows with a condition. */
    default String deleteOne(TableName table, String condition) {
        return "DELETE FROM " + quote(table) + " WHERE " + condition + " LIMIT 1";
    }

    /** Returns the condition that a column has the very value of a parameter, whatever its collation takes for equal. */
    String isSame(TableColumn column);

    /** Returns the parts of an index on a key, which refuse no value. */
    default List<String> keyIndex(List<TableColumn> key) {
        return names(key).stream().map(this::quote).toList();
    }

    /** Returns the conditions that {@link #keyIndex} serves for a column. Each has the value as its parameter, unless that is null. */
    default List<String> isKey(TableColumn column, boolean isNull) {
        if (isNull) {
            return List.of(quote(column.name()) + " IS NULL");
        }
        return column.type().kind() == ColumnType.Kind.TEXT || column.type().kind() == ColumnType.Kind.PADDED_TEXT
                ? List.of(quote(column.name()) + " = ?", isSame(column))
                : List.of(isSame(column));
    }

    /** Returns a query for the text that a column would show for its parameter. */
    default String storedText(ColumnType type) {
        return "SELECT CAST(? AS " + type.name() + ")";
    }

    /** Returns the expression whose text has all of a column's value. */
    default String exactValue(TableColumn column) {
        return quote(column.name());
    }

    /** Returns the hidden columns that find one row of a table. A view lacks them. */
    default List<String> rowLocator() {
        return List.of("_ROWID_");
    }

    /** Returns whether the driver reports how many rows each statement of a batch has changed. */
    default boolean countsRowsOfBatches() {
        return true;
    }

    /** Returns a DELETE statement that compares its last key with a number of values. */
    default String deleteAny(TableName table, List<String> keys, int values) {
        int last = keys.size() - 1;
        return delete(table, keys.subList(0, last)) + " AND " + quote(keys.get(last)) + " IN (" + placeholders(values)
                + ")";
    }

    /** Returns a query of one row, which tells for each of several keys whether the table has it. */
    default String exists(TableName table, List<String> keys, int count) {
        return "SELECT "
                + String.join(
                        ", ", Collections.nCopies(count, "EXISTS (SELECT 1 FROM " + quote(table) + where(keys) + ")"));
    }

    /**
     * Returns a CREATE TABLE statement.
     *
     * @param keys the columns of the primary key, in its order
     * @param zone in which default values that are moments are stored
     */
    default String createTable(TableName table, List<Column> columns, List<Column> keys, ZoneId zone)
            throws ValueException {
        StringBuilder sql = new StringBuilder("CREATE TABLE IF NOT EXISTS " + quote(table) + " (");
        for (Column column : columns) {
            sql.append(definition(column, keys, zone)).append(", ");
        }
        if (keys.isEmpty()) {
            sql.setLength(sql.length() - 2);
        } else {
            sql.append("PRIMARY KEY (")
                    .append(list(keys.stream().map(Column::name).toList()))
                    .append(')');
        }
        return sql.append(')').append(tableOptions()).toString();
    }

    /** Returns the end of each CREATE TABLE statement. */
    default String tableOptions() {
        return "";
    }

    /** Returns an ALTER TABLE statement. */
    default String addColumn(TableName table, Column column, ZoneId zone) throws ValueException {
        return "ALTER TABLE " + quote(table) + " ADD COLUMN " + definition(column, List.of(), zone);
    }

    /** Returns a query whose second column is the table's definition, where {@link #allowNull} needs that; else null. */
    default @Nullable String definitionQuery(TableName table) {
        return null;
    }

    /** Returns a statement that removes NOT NULL from a column. */
    default String allowNull(TableName table, String column, String tableDefinition) {
        return "ALTER TABLE " + quote(table) + " ALTER COLUMN " + quote(column) + " DROP NOT NULL";
    }

    /**
     * Returns a column's definition. A required field with a default fills the existing rows, as a reader of the record's
     * schema would.
     */
    private String definition(Column column, List<Column> keys, ZoneId zone) throws ValueException {
        String type = types().declaration(column, keys);
        String definition = quote(column.name()) + " " + type;
        if (column.nullable()) {
            return definition;
        }
        try {
            Object value = defaultValue(column, type, zone);
            return definition + (value == null ? "" : " DEFAULT " + types().literal(value)) + " NOT NULL";
        } catch (ValueException e) {
            throw e.in(column.name());
        }
    }

    private static @Nullable Object defaultValue(Column column, String type, ZoneId zone) throws ValueException {
        Object given = column.type().defaultValue();
        if (ValueText.isNested(given)) {
            return new JsonWriter(ValueText.COMPACT).text(column.type(), given);
        }
        Object value = ConnectValues.toJava(column.type(), given);
        if (value instanceof Instant || value instanceof LocalDateTime) {
            return SqlText.of(Times.toLocalTimestamp(value, zone));
        }
        if (value instanceof Duration) {
            return type.equals("INTERVAL") ? value : given;
        }
        boolean isText = value instanceof Temporal || (value instanceof Number && Numbers.notFinite(value) != null);
        return isText && value != null ? ValueText.plain(ZoneOffset.UTC).of(null, value) : value;
    }

    static List<String> names(List<TableColumn> columns) {
        return columns.stream().map(TableColumn::name).toList();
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
