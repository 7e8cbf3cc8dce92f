package dev.millrace.connector.jdbc.database;

import dev.millrace.connector.jdbc.sql.TableName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The tables that a first load creates within its {@link LongTransaction}, so that readers see them only together with their rows. This class decides which
 * CREATE and ALTER statements run in that transaction. Any other such statement rolls the transaction back first. Task's thread only, except for
 * {@link #transaction}.
 */
public final class NewTables {

    /** The most tables that one transaction creates. Each holds several locks until the commit, and PostgreSQL has room for 6,400 by default. */
    public static final int COUNT_MAX = 250;

    private final Deque<Runnable> undos = new ArrayDeque<>();

    /** The topics that have a new table for themselves. */
    private final Set<String> topics = new HashSet<>();

    private final Map<TableName, String> firstTopics = new HashMap<>();
    private volatile @Nullable LongTransaction transaction;
    private int count;
    private boolean isCreating;
    private boolean isOfNewTable;

    /** Lets an open transaction create the new tables, until the task has committed it or rolled it back. */
    public void createIn(LongTransaction open) {
        transaction = open;
    }

    /** Marks the start or the end of the work that creates or adopts a table. */
    public void setCreating(boolean begins) {
        isCreating = begins && transaction != null && count++ < COUNT_MAX;
    }

    /** Notes that the table of a topic has just been created. */
    public void onCreated(String topic) {
        if (isCreating) {
            topics.add(topic);
        }
    }

    /** Names the topic of the record that is being converted; null between records. If that topic has a new table, it is altered within the transaction. */
    public void setTopic(@Nullable String topic) {
        isOfNewTable = topic != null && hasTableOf(topic);
    }

    /** Notes that a table gets a row from a topic. A table with the rows of two topics can't follow the changes of just one. */
    public void onRow(TableName table, String topic) {
        if (transaction != null) {
            String first = firstTopics.computeIfAbsent(table, _ -> topic);
            if (!first.equals(topic)) {
                topics.removeAll(List.of(first, topic));
            }
        }
    }

    /** Returns whether the open transaction has created a table for this topic alone. No reader sees that table yet. */
    public boolean hasTableOf(String topic) {
        return topics.contains(topic);
    }

    /** Registers an action that makes the task forget what it knows of the new tables, in case the transaction is rolled back. */
    public void ifRolledBack(Runnable undo) {
        if (transaction != null) {
            undos.push(undo);
        }
    }

    /** Returns the transaction that creates tables; null if there is none. It may have failed already, and then refuses all work. */
    @Nullable
    LongTransaction transaction() {
        return transaction;
    }

    /** Returns the transaction if the next statement belongs in it; else null. */
    @Nullable
    LongTransaction transactionOfStatement() {
        return isCreating || isOfNewTable ? transaction : null;
    }

    void onRollback() {
        undos.forEach(Runnable::run);
        onEnd();
    }

    void onEnd() {
        transaction = null;
        undos.clear();
        topics.clear();
        firstTopics.clear();
        count = 0;
    }
}
