package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import org.jdbi.v3.core.JdbiException;

/**
 * Splits a primary key's column that a field has shared with the record's key, when a row shows that they were equal only by chance. The column stays in the
 * primary key under a new name, and the field gets a copy. The copy keeps a temporary name until {@link #finish}, so a task may die after any statement.
 */
public final class KeySeparation {

    private final Statements statements;
    private final ColumnGrowth growth;

    KeySeparation(Statements statements, ColumnGrowth growth) {
        this.statements = statements;
        this.growth = growth;
    }

    /** Copies a column, and renames it. Returns whether the database has done so. */
    public boolean begin(Catalog.Table table, TableColumn shared, String keyName) {
        String name = statements.quote(table.name());
        String copy = copyOf(shared.name());
        String type = shared.type().name();
        growth.onMade(table.name(), new TableNote.MadeColumn(keyName, type, "", ""));
        JdbiException refusal = statements.attempt(handle -> {
            if (!table.columns().containsKey(copy)) {
                Engine.execute(handle, "ALTER TABLE " + name + " ADD COLUMN " + statements.quote(copy) + " " + type);
            }
            Engine.execute(
                    handle,
                    "UPDATE " + name + " SET " + statements.quote(copy) + " = " + statements.quote(shared.name()));
            Engine.execute(handle, statements.renaming(table.name(), shared.name(), keyName));
        });
        if (refusal == null) {
            Code.TABLE_MISMATCH.warn(
                    "Table {} has its key in the column '{}' from here on, because a row has another value in '{}'.",
                    statements.terms().of(table.name()),
                    keyName,
                    Printable.line(shared.name()));
        } else {
            Code.TABLE_MISMATCH.warn(
                    "Table {} can't get a column for its key: {}",
                    statements.terms().of(table.name()),
                    statements.database().explain(refusal));
        }
        return refusal == null;
    }

    /** Renames the copy that {@link #begin} has made of a column to that column's name. Returns whether there was a copy. */
    boolean finish(TableName table, String column) {
        Catalog.Table found = statements.find(table);
        if (found == null || !found.columns().containsKey(copyOf(column))) {
            return false;
        }
        statements.database().define(statements.renaming(table, copyOf(column), column));
        return true;
    }

    private static String copyOf(String column) {
        return "millrace_" + Integer.toHexString(column.hashCode());
    }
}
