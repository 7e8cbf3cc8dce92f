package dev.millrace.connector.jdbc.definition;

import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A table that takes the columns, key and rows of its staging table. The columns that the user has added or changed stay as they are.
 *
 * @param made the table's columns that are as the sink has made them
 * @param keptRequired the table's columns that stay NOT NULL, although the staging table's allow null
 * @param keyIndexes the table's indexes that stand for its old key
 * @param key the staging table's primary key
 */
public record Refill(
        TableName table,
        Map<String, TableColumn> present,
        Set<String> made,
        Set<String> keptRequired,
        List<String> keyIndexes,
        TableName staging,
        Map<String, TableColumn> wanted,
        List<String> key) {
    public List<String> names() {
        return List.copyOf(wanted.keySet());
    }

    public List<String> dropped() {
        return made.stream().filter(name -> !wanted.containsKey(name)).toList();
    }

    public boolean adds(String name) {
        return !present.containsKey(name);
    }

    public boolean retypes(String name) {
        TableColumn old = present.get(name);
        TableColumn next = wanted.get(name);
        return made.contains(name) && old != null && next != null && !old.type().equals(next.type());
    }

    public Set<String> oldKey() {
        return present.values().stream()
                .filter(TableColumn::primaryKey)
                .map(TableColumn::name)
                .collect(Collectors.toSet());
    }

    public boolean changesKey() {
        return !oldKey().equals(Set.copyOf(key));
    }

    /** Returns the statement that copies the staging table's rows into a table. */
    public String copy(Dialect dialect, TableName into, String overriding) {
        return "INSERT INTO %s (%s) %s SELECT %2$s FROM %s"
                .formatted(dialect.quote(into), dialect.list(names()), overriding, dialect.quote(staging));
    }
}
