package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Refill;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Fills an altered copy of each table, which has its indexes, and swaps all their names in one statement. Triggers and foreign keys would stay with the old table.
 * With those, the copy only proves that the change works, which is then made in place, with a {@link TableBackup}.
 */
record RenamingRefill(MySqlEngine engine, Handle handle) {
    /** New readers queue behind a statement that waits for an open transaction, by default for a day or more. */
    private static final int LOCK_WAIT_SECONDS = 4;

    private static final String ATTACHMENTS = """
            SELECT 1 FROM (SELECT event_object_schema s, event_object_table t FROM information_schema.triggers
              UNION SELECT constraint_schema, table_name FROM information_schema.referential_constraints
              UNION SELECT unique_constraint_schema, referenced_table_name FROM information_schema.referential_constraints) a
            WHERE s = ? AND t = ?""";

    private static final String TRIGGERS =
            "SELECT trigger_name FROM information_schema.triggers WHERE event_object_schema = ? AND event_object_table = ? AND action_statement RLIKE ?";

    private static final String INDEXES =
            "SELECT index_name FROM information_schema.statistics WHERE table_schema = ? AND table_name = ? AND column_name = ? AND index_name <> 'PRIMARY'";

    void run(List<Refill> refills) {
        String usualWait = texts("SELECT @@lock_wait_timeout").get(0);
        execute("SET lock_wait_timeout = " + LOCK_WAIT_SECONDS);
        try {
            replaceAll(refills);
        } finally {
            execute("SET lock_wait_timeout = " + usualWait);
        }
    }

    private void replaceAll(List<Refill> refills) {
        String cleanUp = refills.stream()
                .map(refill -> quote(copyOf(refill)) + ", " + quote(backupOf(refill)))
                .collect(Collectors.joining(", ", "DROP TABLE IF EXISTS ", ""));
        execute(cleanUp);
        try {
            refills.forEach(this::fillCopy);
            List<String> swaps = new ArrayList<>();
            for (Refill refill : refills) {
                TableName name = refill.table();
                if (texts(ATTACHMENTS, name.schema(), name.table()).isEmpty()) {
                    swaps.add("%s TO %s, %s TO %1$s"
                            .formatted(quote(name), quote(backupOf(refill)), quote(copyOf(refill))));
                } else {
                    new TableBackup(engine, handle, refill, backupOf(refill)).guard(() -> alterAndFill(refill, name));
                }
            }
            if (!swaps.isEmpty()) {
                execute("RENAME TABLE " + String.join(", ", swaps));
            }
        } finally {
            execute(cleanUp);
        }
    }

    private void fillCopy(Refill refill) {
        String copy = quote(copyOf(refill));
        refill.dropped().forEach(column -> requireNoTrigger(refill.table(), column));
        execute("CREATE TABLE " + copy + " LIKE " + quote(refill.table()));
        engine.foreignKeys(handle, refill.table()).forEach(key -> execute("ALTER TABLE " + copy + " ADD " + key));
        alterAndFill(refill, copyOf(refill));
    }

    private static TableName copyOf(Refill refill) {
        return TableName.in(refill.table().schema(), refill.staging().table() + "_copy");
    }

    private static TableName backupOf(Refill refill) {
        return TableName.in(refill.table().schema(), refill.staging().table() + "_old");
    }

    /** The server would drop the column, and then refuse each row. */
    private void requireNoTrigger(TableName table, String column) {
        String use = "(?i)\\b(new|old)[.][`\"]?" + Pattern.quote(column) + "(?![\\w$])";
        List<String> triggers = texts(TRIGGERS, table.schema(), table.table(), use);
        if (!triggers.isEmpty()) {
            throw new ConnectionException(
                    new SQLException("trigger " + triggers.get(0) + " needs the column " + column, "42S22"));
        }
    }

    private void alterAndFill(Refill refill, TableName table) {
        var changes = new StringJoiner(", ", "ALTER TABLE " + quote(table) + " ", "");
        lostIndexes(refill).forEach(index -> changes.add("DROP INDEX " + quote(index)));
        refill.dropped().forEach(column -> changes.add("DROP COLUMN " + quote(column)));
        String place = " FIRST";
        for (String column : refill.names()) {
            String definition = refill.adds(column) || refill.made().contains(column)
                    ? engine.refilled(handle, refill, column)
                    : engine.shown(handle, table, column);
            changes.add((refill.adds(column) ? "ADD " : "MODIFY ") + definition + place);
            place = " AFTER " + quote(column);
        }
        if (refill.changesKey() && !refill.oldKey().isEmpty()) {
            changes.add("DROP PRIMARY KEY");
        }
        if (refill.changesKey() && !refill.key().isEmpty()) {
            changes.add("ADD PRIMARY KEY (" + engine.dialect().list(refill.key()) + ")");
        }
        execute("DELETE FROM " + quote(table));
        execute(changes.toString());
        execute(refill.copy(engine.dialect(), table, ""));
    }

    /** The server would keep an index on its other columns, which need not be unique by themselves. */
    private Collection<String> lostIndexes(Refill refill) {
        Set<String> lost = new LinkedHashSet<>(refill.keyIndexes());
        for (String column : refill.dropped()) {
            lost.addAll(texts(INDEXES, refill.table().schema(), refill.table().table(), column));
        }
        return lost;
    }

    private List<String> texts(String query, @Nullable Object... parameters) {
        return handle.select(query, parameters).mapTo(String.class).list();
    }

    private void execute(String sql) {
        Engine.execute(handle, sql);
    }

    private String quote(TableName table) {
        return engine.dialect().quote(table);
    }

    private String quote(String name) {
        return engine.dialect().quote(name);
    }
}
