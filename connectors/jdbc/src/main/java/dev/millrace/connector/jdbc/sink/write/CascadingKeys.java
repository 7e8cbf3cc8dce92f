package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The foreign keys by which a delete in one table would delete or change other rows, as with ON DELETE CASCADE. */
public record CascadingKeys(Database database, List<ForeignKey> keys) {

    public static CascadingKeys to(TableName table, Database database) {
        return to(table, database, database.catalog().foreignKeys());
    }

    static CascadingKeys to(TableName table, Database database, List<ForeignKey> known) {
        return new CascadingKeys(
                database,
                known.stream()
                        .filter(key -> key.parent().equals(table) && !key.restrictsDeletes())
                        .toList());
    }

    /** Returns a copy of the target, extended by those columns of its table that these foreign keys refer to. */
    public Target widen(Target target) {
        Stream<TableColumn> referred = target.definition().columns().values().stream()
                .filter(column ->
                        keys.stream().anyMatch(key -> key.parentColumns().contains(column.name())));
        return new Target(
                target.definition(),
                Stream.concat(target.columns().stream(), referred).distinct().toList(),
                target.keys());
    }

    /**
     * Returns a table that has a child of this row, if any. The row must have the columns that the foreign keys refer to; {@link #widen} adds them to a target.
     */
    public Optional<TableName> childOf(SinkRow row) {
        return keys.stream()
                .filter(key -> refersTo(key, row))
                .map(ForeignKey::child)
                .findFirst();
    }

    /** Returns whether a delete would change other rows. */
    boolean reachRowsFrom(SinkRow delete) {
        if (delete.deletesByValues()) {
            return childOf(delete).isPresent();
        }
        Dialect dialect = database.dialect();
        List<String> columns = delete.target().identity();
        Key deleted = delete.valuesOf(columns);
        return deleted != null
                && keys.stream()
                        .anyMatch(key -> hasChild(
                                key,
                                " WHERE (" + dialect.list(key.childColumns()) + ") IN ("
                                        + dialect.select(key.parent(), key.parentColumns(), columns) + ")",
                                deleted));
    }

    private boolean refersTo(ForeignKey key, SinkRow row) {
        Key parent = row.valuesOf(key.parentColumns());
        return parent != null && hasChild(key, database.dialect().where(key.childColumns()), parent);
    }

    private boolean hasChild(ForeignKey key, String where, Key parameters) {
        return database.call(handle -> new ValueStatements(handle.getConnection(), database.dialect())
                .exist(key.child(), where, List.of(parameters.values()))
                .get(0));
    }
}
