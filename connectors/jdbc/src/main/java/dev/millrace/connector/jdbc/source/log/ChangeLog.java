package dev.millrace.connector.jdbc.source.log;

import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The committed changes of a database, in their order. The calls come in this order: {@link #open}, {@link #select}, {@link #resume} or
 * {@link #begin}, {@link #follow}, {@link #next}. Any failure ends the use of a log, and a new one resumes. One thread.
 */
public interface ChangeLog extends AutoCloseable {

    /**
     * Connects, and checks the server's settings and the user's rights.
     *
     * @param stored the last position that is durable; empty without one
     */
    void open(Map<String, ?> stored) throws SQLException, NoLogException;

    /** Returns what else these tables need after {@link #open} has refused, as further statements; empty if nothing. */
    default String furtherNeeds(Set<TableName> tables) throws SQLException {
        return "";
    }

    /** Returns the present versions of all tables and views. Called every few seconds, so it is cheap, and waits for no lock. */
    Map<TableName, TableVersion> versions() throws SQLException;

    /**
     * Returns whether a table of the last {@link #versions} differs from a former version only in new partitions whose rows are all in the log.
     *
     * @param isFormer recognizes the former {@link TableVersion#definition}
     */
    boolean hasOnlyNewPartitions(TableName table, Predicate<String> isFormer) throws SQLException;

    /**
     * Returns whether the transactions since the last call may have changed the {@link #versions} without an event. Called for each batch of
     * changes. A log that has the statements themselves needs no such check.
     */
    default boolean mayHaveNewVersions() throws SQLException, InterruptedException {
        return false;
    }

    /** Returns the tables that may have been altered by transactions which the log has, and the last {@link #mayHaveNewVersions} could not see yet. */
    default List<TableName> hiddenAlterations() {
        return List.of();
    }

    /** Makes the server log these tables, as far as that is safe. Called again after each change of the {@link #versions}. */
    void select(Set<TableName> tables) throws SQLException;

    /** Goes to the stored position. Returns null, or in a few words the reason why changes behind it may be missing. */
    @Nullable
    String resume() throws SQLException;

    /** Returns whether {@link #resume} has failed because the server has discarded the unread log. */
    boolean hasExpired() throws SQLException;

    /**
     * Goes to the end of the log. Each later query sees all changes before that position.
     *
     * @return the statements with which a transaction sees no others until the first {@link #next}; empty if there are none
     */
    List<String> begin() throws SQLException, NoLogException;

    /** Sets the tables that {@link #next} tells of. Their descriptions are the present ones, and the log may have older or newer rows. */
    void follow(Collection<LoggedTable> tables) throws SQLException;

    /** Makes the log also decode the rows from before a change of the catalog. For a history, it precedes each {@link #follow}. */
    void followPast(Past past) throws SQLException;

    /** Returns the next event; null if none has come within the time. */
    @Nullable
    LogEvent next(long waitMs) throws SQLException, InterruptedException;

    /** Returns whether a table is a reason why the last commit is not {@linkplain LogEvent.Commit#isExact exact}. */
    default boolean hasEarlyValues(TableName table) {
        return false;
    }

    /** Returns the commit time of the last change's transaction, by the server's clock. Some servers tell only whole seconds. */
    long commitMicros();

    /** Returns the position behind the last event, also within a transaction. Its values are texts and longs. */
    Map<String, ?> position();

    /** Returns the position behind the last transaction as the database's users write it, such as an LSN. */
    String positionText();

    /** Returns a test of whether {@link #next} has returned all transactions that a query could see before this call. */
    BooleanSupplier mark() throws SQLException;

    /** Returns a text that changes with each failover, or other event after which the server may lack changes that a query has seen. */
    String serverRun();

    /** Fails unless a connection leads to the server whose log this is. Any thread, after {@link #open}. */
    void requireSameServer(Connection connection) throws SQLException;

    /**
     * Tells of a reading whose rows are sent although they may be newer than the position. After a failover, a server that lacks such rows
     * must not continue at that position.
     *
     * @param hasEnded false before its first query, and true after its last
     */
    default void onReadingAhead(boolean hasEnded) throws SQLException {}

    /** Returns a test of whether queries see all changes of a table that {@link #next} won't return after this call. */
    Condition visibility(TableName table) throws SQLException;

    /** Returns a test of whether queries see all transactions that {@link #next} has returned. No event is taken until it holds. */
    Condition visibilityOfEvents() throws SQLException;

    /** A question to the server. */
    interface Condition {
        boolean holds() throws SQLException;
    }

    /**
     * Lets the server free the log before a position, and checks the connection. Called every few seconds, also while no event is taken.
     *
     * @return the bytes that the server keeps for this reader; -1 if it keeps none for it
     */
    long confirm(Map<String, ?> durable) throws SQLException;

    /** Also ends the waits of another thread. */
    @Override
    void close();
}
