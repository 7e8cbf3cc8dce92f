package dev.millrace.connector.jdbc.database;

import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Names a sink's tables in problems. The user reads a table's own name, while workers and pipelines know it by its topic. Any thread. */
public final class TableTerms {
    private final Map<TableName, String> topics = new ConcurrentHashMap<>();

    private final Map<TableName, Set<String>> allTopics = new ConcurrentHashMap<>();

    public void put(TableName table, String topic) {
        topics.put(table, topic);
        allTopics.computeIfAbsent(table, first -> ConcurrentHashMap.newKeySet()).add(topic);
    }

    /** Returns the known tables, each with all topics that it gets. */
    public Map<TableName, Set<String>> tables() {
        return Collections.unmodifiableMap(allTopics);
    }

    public Term of(TableName table) {
        return Term.table(topics.getOrDefault(table, table.toString())).as(table.toString());
    }

    /** Returns words such as {@code 'price' of table orders}. */
    public Text of(TableName table, String column) {
        return Text.of("'", Term.column(column).as(Printable.line(column)), "' of table ", of(table));
    }

    public boolean hasTopic(TableName table) {
        return topics.containsKey(table);
    }
}
