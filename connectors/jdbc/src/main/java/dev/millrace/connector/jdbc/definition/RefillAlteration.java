package dev.millrace.connector.jdbc.definition;

import dev.millrace.connector.jdbc.definition.Engine.Found;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Empties a table, and alters it to be like its staging table, in standard SQL. The statements that a view may refuse come before the rows go. */
public record RefillAlteration(Engine engine, Handle handle, Refill refill) {
    /**
     * @param emptying precedes the table's name
     * @param conversion follows a new type
     */
    public void run(String emptying, String conversion) {
        Dialect dialect = engine.dialect();
        TableName table = refill.table();
        List<ColumnDefinition> columns =
                engine.read(handle, refill.staging(), new Omissions()).columns();
        Found old = engine.read(handle, table, new Omissions());
        dropKey(old);
        for (ColumnDefinition column : columns) {
            if (refill.adds(column.name())) {
                alterTable("ADD " + dialect.quote(column.name()) + " " + column.type() + " " + column.collation());
            }
        }
        refill.dropped().forEach(name -> alterTable("DROP COLUMN " + dialect.quote(name)));
        Engine.execute(handle, emptying + dialect.quote(table));
        for (ColumnDefinition column : old.columns()) {
            if (refill.retypes(column.name()) && !column.defaultValue().isEmpty()) {
                alterColumn(column, "DROP DEFAULT");
            }
        }
        columns.forEach(column -> define(column, conversion));
        if (refill.changesKey() && !refill.key().isEmpty()) {
            alterTable("ADD PRIMARY KEY (" + dialect.list(refill.key()) + ")");
        }
    }

    private void dropKey(Found old) {
        for (Constraint key : old.constraints()) {
            if (key.kind() != Constraint.Kind.PRIMARY_KEY || !refill.changesKey()) {
                continue;
            }
            if (key.name().isEmpty()) {
                alterTable("DROP PRIMARY KEY");
            } else {
                Engine.execute(handle, engine.drop(refill.table(), key));
            }
        }
        for (String index : refill.keyIndexes()) {
            Engine.execute(
                    handle,
                    "DROP INDEX "
                            + engine.dialect().quote(TableName.in(refill.table().schema(), index)));
        }
    }

    private void define(ColumnDefinition column, String conversion) {
        boolean retypes = refill.retypes(column.name());
        if (retypes) {
            alterColumn(column, "SET DATA TYPE " + column.type() + " " + column.collation() + conversion);
        }
        if ((retypes || refill.adds(column.name())) && !column.defaultValue().isEmpty()) {
            alterColumn(column, "SET" + engine.defaultClause(column.defaultValue()));
        }
        boolean isRequired = column.required() || refill.keptRequired().contains(column.name());
        alterColumn(column, isRequired ? "SET NOT NULL" : "DROP NOT NULL");
    }

    private void alterTable(String change) {
        Engine.execute(handle, "ALTER TABLE " + engine.dialect().quote(refill.table()) + " " + change);
    }

    private void alterColumn(ColumnDefinition column, String change) {
        Engine.execute(handle, engine.alter(refill.table(), column.name()) + " " + change);
    }
}
