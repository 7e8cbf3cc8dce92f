package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sink.table.TableNote.MadeColumn;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.table.ColumnDefinition;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Alters the columns that the sink has made, so that they follow a mirror's source table. It handles three changes in the source: a column gets another kind of
 * type (such as text in place of a number), the key column is renamed, or a column is dropped.
 *
 * <p>After a change of type or a renamed key, the mirror sends all rows again. So a column that the sink adds for the change gets filled in the old rows too.
 *
 * <p>This class discards no stored value. If a task dies between two statements of a change, the next task can continue the change.
 */
public final class ChangedColumns {

    /** The work that changes a column's type, and whether the new type holds the old values. */
    public record Retyping(boolean widens, Runnable work) {}

    private static final Pattern ATTRIBUTE_NAME = Pattern.compile("^AS |(?<=\\(|, )(\\w+|\"[^\"]*\") ");

    private final Statements statements;
    private final Engine engine;
    private final ColumnGrowth growth;

    ChangedColumns(Statements statements, ColumnGrowth growth) {
        this.statements = statements;
        this.engine = statements.engine();
        this.growth = growth;
    }

    /**
     * Returns the work that adapts a column after the source's column has changed to another kind of type. Returns null if the sink has not made the column, or
     * if the column needs no change.
     *
     * <p>The work widens the column if it can. Otherwise it renames the column to {@code NAME_old}, so that the sink adds the column again with the new type.
     * Afterwards the caller must convert its records to rows again, since the present rows were made for the old type.
     *
     * @param own the source's definition of the column, if the sink uses the source's SQL types unchanged; else null
     */
    public @Nullable Retyping retyping(
            Catalog.Table table,
            TableColumn column,
            Column field,
            ColumnDefinition definition,
            @Nullable ColumnDefinition own) {
        MadeColumn made = growth.made(table.name(), column);
        String followed = followed(definition, own != null);
        if (made == null || made.followed().equals(followed)) {
            return null;
        }
        String declaration = own != null && engine.fragments().isType(own.type())
                ? own.type()
                : engine.dialect().types().declaration(field, List.of());
        ColumnType wanted = engine.dialect().types().existing(declaration);
        boolean isComposite =
                !followed.equals(definition.type()) && column.type().kind() != ColumnType.Kind.TEXT;
        if (made.followed().isEmpty() || (isOfKind(column.type(), wanted) && !isComposite)) {
            growth.onMade(table.name(), new MadeColumn(made.name(), made.type(), made.sourceType(), followed));
            return null;
        }
        boolean widens = !isComposite && new GrownTypes(engine.dialect()).holds(wanted, column.type());
        return new Retyping(widens, () -> {
            if (!widens || !growth.widen(table.name(), column, declaration, own == null ? "" : own.type())) {
                setAside(table, made, followed);
            }
        });
    }

    /**
     * Returns the work that renames a table's primary key column after the source has renamed its key; null if there is nothing to rename. The primary key must
     * be a single column that the sink has made.
     *
     * @param name the name of the key column, according to an incoming row
     * @param fields the names of all fields of that row
     */
    public @Nullable Runnable renamingOfKey(Catalog.Table table, String name, Collection<String> fields) {
        TableColumn key = table.primaryKey().size() == 1
                ? table.columns().get(table.primaryKey().get(0))
                : null;
        boolean isNew = fields.contains(name) && table.column(name) == null;
        MadeColumn made = key != null && isNew && Catalog.match(key.name(), fields) == null
                ? growth.made(table.name(), key)
                : null;
        return made == null ? null : () -> rename(table.name(), made, name);
    }

    /**
     * Describes a source column's type as text. The sink stores this text in {@link MadeColumn#followed}, to detect a later change of the type.
     *
     * <p>If the sink uses the source's SQL ({@code isOwn}), the text of a composite type lists the types of its attributes after the type's name. The
     * attributes' names are left out, since renaming an attribute changes no value.
     */
    static String followed(ColumnDefinition definition, boolean isOwn) {
        return definition.userTypes().stream()
                .filter(type -> isOwn && type.isComposite())
                .map(type -> " " + ATTRIBUTE_NAME.matcher(type.sql()).replaceAll(""))
                .collect(Collectors.joining("", definition.type(), ""));
    }

    private static boolean isOfKind(ColumnType column, ColumnType wanted) {
        if (column.element() != null && wanted.element() != null) {
            return isOfKind(column.element(), wanted.element());
        }
        return switch (wanted.kind()) {
            case OTHER, BITS, PADDED_BYTES -> column.name().equalsIgnoreCase(wanted.name());
            default -> column.kind() == wanted.kind();
        };
    }

    /** Renames a column to {@code NAME_old}. The sink then finds the column missing, and adds it with the new type. */
    private void setAside(Catalog.Table table, MadeColumn column, String followed) {
        String name = statements.oldName(column.name(), taken -> table.column(taken) != null);
        rename(table.name(), column, name);
        Code.TABLE_MISMATCH.warn(
                "Column {} is made again, because its source has changed from {} to {}; its former values and indexes are in '{}', which you may drop.",
                statements.terms().of(table.name(), column.name()),
                Printable.line(column.followed()),
                Printable.line(followed),
                Printable.line(name));
    }

    private void rename(TableName table, MadeColumn column, String name) {
        growth.onMade(table, new MadeColumn(name, column.type(), column.sourceType(), column.followed()));
        statements
                .database()
                .defineAll(handle -> Engine.execute(handle, statements.renaming(table, column.name(), name)));
    }

    /** Removes the default of a column that the source table no longer has, so that new rows get null there. Warns if the database refuses. */
    public void removeDefault(TableName table, TableColumn column) {
        JdbiException refusal = statements.attempt(handle -> engine.removeDefault(handle, table, column));
        if (refusal != null) {
            Code.TABLE_MISMATCH.warn(
                    "Column {} is not in its source, and new rows get its default; remove that by hand: {}",
                    statements.terms().of(table, column.name()),
                    statements.database().explain(refusal));
        }
    }
}
