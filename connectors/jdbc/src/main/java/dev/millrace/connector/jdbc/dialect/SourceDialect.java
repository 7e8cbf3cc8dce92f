package dev.millrace.connector.jdbc.dialect;

import dev.millrace.connector.jdbc.database.ConnectionConfig;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.log.ChangeLog;
import dev.millrace.connector.jdbc.source.log.LogOptions;
import dev.millrace.connector.jdbc.source.query.Restriction.Published;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.connector.support.SettingException;
import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads one kind of database. The default methods are standard SQL and JDBC. One thread at a time. */
public interface SourceDialect {

    /** Standard SQL's timestamp, with at most six digits after the second. */
    DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 6, true)
            .toFormatter(Locale.ROOT);

    SqlTypes types();

    /**
     * Returns the survey of a table's column; null if its type holds all its values.
     *
     * @param declaration the type in the catalog
     */
    default @Nullable Survey survey(String expression, ColumnType type, String declaration) {
        return null;
    }

    /** Returns SQL that selects a column in the form that {@link SqlTypes#read} needs. Not for {@link Transfer#IN_PROCESS}. */
    default String selected(String expression, ColumnType type) {
        return expression;
    }

    /** Returns SQL for a column of a user's query, whose text must mean the same whatever settings the query has kept. */
    default String unambiguous(ResultSetMetaData columns, int column, String expression) throws SQLException {
        return expression;
    }

    /** Returns the size of a result's column, whose SQL is the expression. */
    default ColumnSize size(ResultSetMetaData columns, int column, String expression) throws SQLException {
        return new ColumnSize(ColumnSize.UNLIMITED, "octet_length(" + expression + ")");
    }

    default Transfer transfer(Connection connection) throws SQLException {
        return countdown("0") == null ? Transfer.IN_PROCESS : Transfer.PADDED_BATCHES;
    }

    /** Makes the driver hold at most this many rows of the statement's result. */
    default void limitFetches(Statement statement, int rows) throws SQLException {
        statement.setFetchSize(rows);
    }

    /** Returns a user's query in a form that keeps its order as a subquery. */
    default String ordered(String query) {
        return query;
    }

    /**
     * Returns a query for the name of the hidden column that identifies the rows of a table, if the database would sort whole rows
     * on this JVM's heap; else null. The parameters are schema and table.
     */
    default @Nullable String rowIdQuery() {
        return null;
    }

    /** Returns a query for the database's estimate of a table's rows; null if it counts them quickly. The parameters are schema and table. */
    default @Nullable String rowEstimateQuery() {
        return null;
    }

    /** Returns a query for the bytes of a table without its indexes, with schema and name as parameters; null if the database has none. */
    default @Nullable String storedBytesQuery() {
        return null;
    }

    /** Returns a query for schema and name of the tables of which policies hide rows from this user, or null. */
    default @Nullable String restrictedTablesQuery() {
        return null;
    }

    /**
     * Returns a query that makes later queries of its transaction fail as {@link FailureKind#DENIED} if policies would filter them; or null.
     * Its parameters are a table's schema and name. It returns no row if no policy can hide rows of that table.
     */
    default @Nullable String refusePoliciesQuery() {
        return null;
    }

    /**
     * Returns a query for the type of each of a relation's columns, in their order, that reads no row; or null. It names the type
     * of an array's elements, and that behind a domain.
     *
     * @param from a FROM clause that gives the relation this alias
     */
    default @Nullable String typeNamesQuery(List<String> columns, String from, String alias) {
        return null;
    }

    /**
     * Returns a query for the {@linkplain dev.millrace.rows.contract.Table#collations collation} of each of a relation's columns, that reads
     * no row; or null. Its first cell has the database's default, and those of the columns follow. Each may be null.
     *
     * @param from a FROM clause that gives the relation this alias
     */
    default @Nullable String collationsQuery(List<String> columns, String from, String alias) {
        return null;
    }

    /** Returns SQL for a value as text that the database reads back without loss. */
    default String asText(String expression) {
        return "CAST(" + expression + " AS VARCHAR)";
    }

    /** Returns SQL for a moment that sorts by time. */
    default String sortableMoment(String expression) {
        return expression;
    }

    /** Returns a local time as text to compare with a {@link #sortableMoment}. */
    default String moment(LocalDateTime time) {
        return TIMESTAMP.format(time);
    }

    /** Returns a local time as text to compare with a {@link #sortableMoment} of dates. */
    default String day(LocalDateTime time) {
        return moment(time);
    }

    /** Returns an instant as text to compare with a column that holds instants. */
    default String moment(Instant instant) {
        return moment(LocalDateTime.ofInstant(instant, ZoneOffset.UTC)) + "+00";
    }

    /** Returns whether {@code (a, b) > (?, ?)} uses an index. */
    default boolean seeksByRowValue() {
        return true;
    }

    /** Prepares a connection for statements with this isolation. Rows are read with REPEATABLE READ. */
    default void isolate(Connection connection, int isolation) throws SQLException {
        connection.setTransactionIsolation(isolation);
    }

    /** Returns whether statements with this isolation run in a transaction. */
    default boolean needsTransaction(int isolation) {
        return isolation == Connection.TRANSACTION_REPEATABLE_READ;
    }

    /** Returns statements that begin each transaction that reads rows. They must not change the meaning of a user's query. */
    default List<String> setUpSnapshot(boolean runsUsersQuery) {
        return List.of();
    }

    /**
     * Returns the statements that begin a transaction whose queries all see one state; none if such a transaction would hold up writers.
     * It must outlast a rollback to a savepoint.
     */
    default List<String> beginSnapshot(Connection connection) throws SQLException {
        return List.of();
    }

    /** Returns a query for the tables that such a transaction has just read, and whose rows of its state are gone; null if reading them fails. */
    default @Nullable String rewrittenTablesQuery() {
        return null;
    }

    /** Returns whether the isolation level READ UNCOMMITTED shows the rows of open transactions. */
    default boolean showsUncommittedRows() {
        return false;
    }

    /** Returns a query for the database's clock, in milliseconds since 1970. */
    default String clockQuery() {
        return "SELECT FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000)";
    }

    /**
     * Returns a query for the open transactions of other sessions; null if the database has one writer at a time. Where
     * {@link #showsUncommittedRows}, running statements are enough. The columns are a name, and the highest possible age in
     * milliseconds if a later transaction may have the same name.
     *
     * @param writersOnly whether transactions that have neither written nor used a sequence may be left out
     */
    default @Nullable String openTransactionsQuery(boolean writersOnly) {
        return null;
    }

    /** Returns a query whose rows tell the user why some open transactions can't be seen; null if all can. */
    default @Nullable String hiddenTransactionsQuery() {
        return null;
    }

    /** Returns the part of a user's query that can run code or open files in the worker, or null. */
    default @Nullable String runningCode(String query) {
        return null;
    }

    /** Returns SQL for all columns of a quoted table, in forms that the driver can read. */
    default String readable(Database database, String table, Collection<TableColumn> columns) {
        return table;
    }

    /** Returns whether a column can divide rows into pages. An enum sorts by position, and may compare as text. */
    default boolean sortsAsItCompares(ColumnType declared) {
        return declared.kind() != ColumnType.Kind.ENUM;
    }

    /** Returns SQL for the list of a SELECT that repeats its row, with the numbers from a first one down to 0; null if results need no padding. */
    default @Nullable String countdown(String first) {
        return null;
    }

    /** Returns whether an open result keeps other connections from committing. */
    default boolean blocksWriters() {
        return false;
    }

    /** Returns the log that a mirror can follow; null if the database has none. */
    default @Nullable ChangeLog log(Session session, LogOptions options) {
        return null;
    }

    /**
     * Returns the tables of a publication, without their partitions.
     *
     * @throws SettingException if a mirror can't use it
     */
    default Map<TableName, Published> publishedTables(Session session, String publication) {
        throw new SettingException(LogOptions.PUBLICATION, "only PostgreSQL has publications; remove it");
    }

    /** @throws SettingException unless the server can copy a mirror's position to its standbys */
    default void requireFailover(Session session) {
        throw new SettingException(
                LogOptions.FAILOVER,
                "only PostgreSQL needs it, since MySQL and MariaDB go on by their GTIDs; remove it");
    }

    /** Removes what the database keeps for a mirror at a position of its log, and returns a line for each thing that is dropped or kept. */
    default List<String> releaseLog(ConnectionConfig config, LogOptions options, Map<String, ?> position) {
        return List.of();
    }

    /** Returns whether {@code getBytes} gives the UTF-8 of a result's texts and numbers, and whether its values may be read twice. */
    default boolean hasTextBytes(ResultSetMetaData result) throws SQLException {
        return false;
    }
}
