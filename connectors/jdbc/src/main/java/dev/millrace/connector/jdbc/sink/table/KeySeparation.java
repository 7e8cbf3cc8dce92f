package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import org.jdbi.v3.core.JdbiException;

/**
 * Splits one primary key column into two columns: one for the record's key, and one for a field of the record's value. The key and the field have shared the
 * column while their values were equal. The split is needed when a record arrives in which they differ.
 *
 * <p>{@link #begin} copies the column under a temporary name, and renames the original, which stays in the primary key. {@link #finish} then gives the copy the
 * field's name. If a task dies in between, the next task finds the copy by its temporary name and finishes the split.
 */
public final class KeySeparation {

    private final Statements statements;
    private final ColumnGrowth growth;

    KeySeparation(Statements statements, ColumnGrowth growth) {
        this.statements = statements;
        this.growth = growth;
    }

    /**
     * Copies the column {@code shared} to a column with a temporary name, and renames the original to {@code keyName}. Returns false if the database refuses.
     */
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

    /** Gives the temporary copy from {@link #begin} its final name, {@code column}. Returns whether there was such a copy. */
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
