package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sink.row.BulkWriter;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Text;
import java.io.File;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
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
    Text NO_UNIQUE_KEY = Text.format(
            "the table has no primary key or unique constraint on just the key's columns, which an upsert needs; add"
                    + " one, or set {insert.mode=insert}");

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

    /** Returns the parts of a URL of this database that names a local file, or the URL for the name of such a file; otherwise null. */
    default @Nullable FileUrl fileUrl(String location) {
        return null;
    }

    /** Returns the facts about the database at a URL that pipelines act on. */
    default Set<Trait> traits(String url) {
        return fileUrl(url) == null
                ? Set.of(Trait.REAL_DATES)
                : Set.of(Trait.REAL_DATES, Trait.IN_PROCESS, Trait.ONE_WRITER);
    }

    /** Returns whether a column of dates may hold 0000-00-00. */
    default boolean hasZeroDates() {
        return false;
    }

    /** Returns whether a column may hold values of any type. */
    default boolean mixesTypes() {
        return false;
    }

    /** Returns whether only a table's definition tells text that is padded with blanks from other text. */
    default boolean padsText() {
        return false;
    }

    /** Returns the URL with which a query finds a sink's tables without quoting their names. */
    default String urlForQueries(String url) {
        return url;
    }

    /** Returns the cause of the failure of a user's query. */
    default String explainQuery(SQLException error) {
        return String.valueOf(error.getMessage());
    }

    /** Returns the catalog, and the statements that define tables. */
    Engine engine();

    /** Returns the way to read rows. */
    SourceDialect reading();

    /** Returns a new writer for one task. The default leaves all rows to the driver's batches. */
    default BulkWriter bulkWriter() {
        return (connection, rows) -> false;
    }

    /** Returns whether the database stores by column. The sink then writes large batches, and copies only the unique indexes. */
    default boolean isColumnStore() {
        return false;
    }

    /** Opens a connection whose waits are limited. A password moves from the URL, which drivers put into messages, to the properties. */
    Connection connect(Login login) throws SQLException;

    /**
     * Returns the idle time after which a connection is closed, because it keeps other processes from the database's file; 0 if it stays
     * open. With such a time, tasks wait for a {@link FailureKind#LOCKED_FILE} without a limit.
     */
    default long releaseAfterMs(String url) {
        return 0;
    }

    /** Returns a value that changes with each commit of another connection; null if there is none. It stands in for {@link SourceDialect#beginSnapshot}. */
    default @Nullable Object dataVersion(Connection connection, String url) throws SQLException {
        return null;
    }

    /**
     * Returns statements that set up a new connection where neither URL nor properties can.
     *
     * @param idleTimeoutMs after which the server ends a session that is idle in a transaction; 0 for no limit
     */
    default List<String> setUp(ZoneId zone, int idleTimeoutMs) {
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

    /** Returns whether a login that may create nothing has failed only because the database is not created yet. */
    default boolean isYetToBeCreated(SQLException failure, String url) {
        FileUrl file = fileUrl(url);
        return file != null && FileUrl.canBeCreated(new File(file.file()));
    }

    /** Returns the URL without the part that may contain a password. */
    default String shown(String url) {
        return Printable.line(UrlSettings.of(url, true).database().split(";", 2)[0]);
    }

    /** Returns whether a URL chooses the schema of new tables. */
    default boolean namesSchema(String url) {
        return false;
    }

    /** Returns the name of a setting in the URL that can run code or open files, or null. */
    @Nullable
    String runningCode(String url);

    /** Does the same for a property of the driver. */
    default @Nullable String runningCode(String property, String value) {
        return runningCode("?" + property + "=" + value);
    }

    SqlTypes types();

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
        List<TableColumn> columns =
                Stream.concat(keys.stream(), others.stream()).toList();
        return insertRow(upsertTarget(table), columns) + onConflict(keys, others);
    }

    /** Returns the table for an INSERT with {@link #onConflict}. That calls the new row EXCLUDED, so a table of this name needs an alias. */
    default String upsertTarget(TableName table) {
        return quote(table) + (table.table().equalsIgnoreCase("excluded") ? " AS millrace_target" : "");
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

    /** The outcomes of an upsert into a table that has no unique key on its columns. */
    enum KeylessUpsert {
        FAILS,
        FINDS_THE_ROW,
        ADDS_A_ROW
    }

    default KeylessUpsert keylessUpsert() {
        return KeylessUpsert.FAILS;
    }

    /** Returns whether ALTER TABLE is known to leave a transaction open. */
    default boolean altersInTransactions() {
        return false;
    }

    /** Returns whether the database loses rows that others commit while it alters their table. */
    default boolean losesRowsOfAlteredTables() {
        return false;
    }

    /** Returns whether an upsert of many rows, by the driver or the {@link BulkWriter}, must get only the last row of each key. */
    default boolean upsertsKeyOnce() {
        return false;
    }

    default FailureKind kindOf(SQLException failure) {
        return FailureKind.ofState(failure);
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
        return insertRow(quote(table), columns);
    }

    private String insertRow(String table, List<TableColumn> columns) {
        String overriding = columns.stream().anyMatch(TableColumn::identity) ? " OVERRIDING SYSTEM VALUE" : "";
        return "INSERT INTO " + table + " (" + list(names(columns)) + ")" + overriding + " VALUES ("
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

    /** Returns the statement that deletes one of the rows that meet a WHERE clause. */
    default String deleteOne(TableName table, String where) {
        return "DELETE FROM " + quote(table) + where + " LIMIT 1";
    }

    /** Returns the condition that a column has the very value of a parameter, whatever its collation takes for equal. */
    default String isSame(TableColumn column) {
        return quote(column.name()) + " IS NOT DISTINCT FROM CAST(? AS "
                + column.type().name() + ")";
    }

    /** Returns a condition that reads its columns from the table's row, where an index may have another spelling of them. */
    default String onStoredRow(TableName table, String condition) {
        return "(" + condition + ")";
    }

    /** Returns the conditions that find a row by a column outside its key. Each has the value as its parameter. */
    default List<String> isValue(TableColumn column) {
        return List.of(isSame(column));
    }

    /** Returns the parts of an index on a key, which refuse no value. */
    default List<String> keyIndex(List<TableColumn> key) {
        return names(key).stream().map(this::quote).toList();
    }

    /** Returns the conditions that {@link #keyIndex} serves for a column. Each has the value as its parameter, unless that is null. */
    default List<String> isKey(TableColumn column, boolean isNull) {
        if (isNull) {
            return List.of(quote(column.name()) + " IS NULL");
        }
        return column.type().isText()
                ? List.of(quote(column.name()) + " = ?", isSame(column))
                : List.of(isSame(column));
    }

    /** Returns a query for the text that a column would show for its parameter. */
    default String storedText(ColumnType type) {
        var column = new TableColumn("v", type, true, false, false, false, false);
        return "SELECT " + exactValue(column) + " FROM (SELECT CAST(? AS " + type.name() + ") AS \"v\") t";
    }

    /** Returns the expression whose text has all of a column's value. */
    default String exactValue(TableColumn column) {
        return quote(column.name());
    }

    /** Returns the hidden columns that find one row of a table. A view lacks them, and a column store numbers its rows again when it compacts them. */
    default List<String> rowLocator() {
        return isColumnStore() ? List.of() : List.of("_ROWID_");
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

    static List<String> names(List<TableColumn> columns) {
        return columns.stream().map(TableColumn::name).toList();
    }

    /** Returns quoted names with commas between them. */
    default String list(List<String> names) {
        return names.stream().map(this::quote).collect(Collectors.joining(", "));
    }

    /** Returns a WHERE clause with a parameter for each column. */
    default String where(List<String> keys) {
        return " WHERE " + keys.stream().map(name -> quote(name) + " = ?").collect(Collectors.joining(" AND "));
    }

    private static String placeholders(int count) {
        return Stream.generate(() -> "?").limit(count).collect(Collectors.joining(", "));
    }

    /** Returns the statement after which a transaction searches by an index, even in a table without statistics; null if none is needed. */
    default @Nullable String preferIndexes() {
        return null;
    }
}
