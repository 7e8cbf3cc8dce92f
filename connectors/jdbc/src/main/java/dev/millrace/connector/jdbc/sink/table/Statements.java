package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.TableTerms;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jdbi.v3.core.HandleConsumer;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds and runs DDL statements, and looks tables up. As a rule, a statement that the database refuses does not fail the task. */
record Statements(Database database, Engine engine) {

    private static final Logger LOG = LoggerFactory.getLogger(Statements.class);

    /**
     * Runs DDL statements. Returns null if they succeed, or the exception with which the database has refused them.
     *
     * @throws JdbiException if the failure is transient, so that a retry may help
     */
    @Nullable
    JdbiException attempt(HandleConsumer<SQLException> work) {
        try {
            database.defineAll(work);
            return null;
        } catch (JdbiException e) {
            if (database.isTransient(e)) {
                throw e;
            }
            LOG.debug("definition refused: error={}", database.explain(e));
            return e;
        }
    }

    @Nullable
    JdbiException attempt(String sql) {
        return attempt(handle -> Engine.execute(handle, sql));
    }

    String quote(String name) {
        return engine.dialect().quote(name);
    }

    String quote(TableName table) {
        return engine.dialect().quote(table);
    }

    TableTerms terms() {
        return database.terms();
    }

    /** Returns an unused name under which a replaced table or column is kept, such as {@code NAME_old} or {@code NAME_old2}. */
    String oldName(String name, Predicate<String> isTaken) {
        String stem = (engine.dialect().tooLong(name + "_old999") == null ? name : "millrace") + "_old";
        String free = stem;
        for (int i = 2; isTaken.test(free); i++) {
            free = stem + i;
        }
        return free;
    }

    TableName oldName(TableName table) {
        String schema = table.schema();
        return TableName.in(schema, oldName(table.table(), taken -> find(TableName.in(schema, taken)) != null));
    }

    String renaming(TableName table, String from, String to) {
        return "ALTER TABLE " + quote(table) + " RENAME COLUMN " + quote(from) + " TO " + quote(to);
    }

    String renaming(TableName table, String name) {
        TableName renamed = TableName.in(
                engine.dialect().schemasAreCatalogs() ? table.parts().get(0) : null, name);
        return "ALTER TABLE " + quote(table) + " RENAME TO " + quote(renamed);
    }

    /**
     * Returns the first of a column's possible declarations that the database accepts, which is tested by creating a temporary table. The last declaration is
     * not tested: it is returned if the database refuses all the others.
     */
    ColumnSql firstTaken(List<ColumnSql> forms) {
        String probe = quote("millrace_" + UUID.randomUUID());
        for (ColumnSql form : forms.subList(0, forms.size() - 1)) {
            JdbiException refusal = attempt(handle -> {
                Engine.execute(handle, "CREATE TEMPORARY TABLE " + probe + " (" + form.text() + ")");
                Engine.execute(handle, "DROP TABLE " + probe);
            });
            if (refusal == null) {
                return form;
            }
        }
        return forms.get(forms.size() - 1);
    }

    /** Creates the missing user-defined types of a column, and returns their names; an empty list if the database refuses. */
    List<String> createTypes(ColumnDefinition column) {
        List<String> created = new ArrayList<>();
        boolean done = column.userTypes().isEmpty()
                || attempt(handle -> created.addAll(engine.createTypes(handle, column))) == null;
        return done ? created : List.of();
    }

    /** Creates a schema if it is missing, and returns whether it exists afterwards. */
    boolean createSchema(String name) {
        return database.catalog().hasSchema(name)
                || (engine.dialect().tooLong(name) == null
                        && attempt("CREATE SCHEMA IF NOT EXISTS " + quote(name)) == null)
                || database.catalog().hasSchema(name); // Another sink may just have created it.
    }

    Catalog.@Nullable Table find(TableName table) {
        return database.catalog().find(table);
    }

    /** Returns whether a table has rows. If the database refuses the query, for example for lack of a privilege, the result is true. */
    boolean hasRows(TableName table) {
        return database.unlessRefused(() -> database.catalog().hasRow(table, "1 = 1"))
                .orElse(true);
    }

    /** Returns a table's definition; an empty one for a view, or if the catalog can't be read. */
    Engine.Found read(TableName table) {
        return database.unlessRefused(() -> database.catalog().definition(table, new Omissions()))
                .orElse(Engine.Found.NOTHING);
    }
}
