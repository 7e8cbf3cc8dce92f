package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Refill;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/** Undoes a refill in place that has failed, as when a trigger refuses a row. A rollback can't do that, since ALTER TABLE commits. */
record TableBackup(MySqlEngine engine, Handle handle, Refill refill, TableName backup) {

    /** Runs the refill while readers wait. After a failure, they find the table's old definition and rows. */
    void guard(Runnable refilling) {
        TableName table = refill.table();
        execute("CREATE TABLE " + quote(backup) + " LIKE " + quote(table));
        execute("LOCK TABLES %s WRITE, %s WRITE, %s READ"
                .formatted(quote(table), quote(backup), quote(refill.staging())));
        try {
            replaceRows(backup, table);
            execute("COMMIT");
            replaceRows(table, backup); // Proves that the triggers would take the old rows back.
            execute("ROLLBACK");
            runOrRestore(refilling);
        } finally {
            execute("ROLLBACK"); // UNLOCK TABLES would commit.
            execute("UNLOCK TABLES");
        }
    }

    private void runOrRestore(Runnable refilling) {
        List<String> definition = engine.items(handle, refill.table());
        try {
            refilling.run();
            execute("COMMIT");
        } catch (JdbiException e) {
            engine.redefine(handle, refill.table(), definition);
            replaceRows(refill.table(), backup);
            execute("COMMIT");
            throw e;
        }
    }

    private void replaceRows(TableName into, TableName from) {
        List<String> stored = refill.present().values().stream()
                .filter(column -> !column.computed())
                .map(TableColumn::name)
                .toList();
        execute("DELETE FROM " + quote(into));
        execute("INSERT INTO %s (%s) SELECT %2$s FROM %s"
                .formatted(quote(into), engine.dialect().list(stored), quote(from)));
    }

    private void execute(String sql) {
        Engine.execute(handle, sql);
    }

    private String quote(TableName table) {
        return engine.dialect().quote(table);
    }
}
