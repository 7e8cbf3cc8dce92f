package dev.millrace.connector.jdbc.source.log;

import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.row.RowReader;
import dev.millrace.connector.jdbc.sql.TableName;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A table with a primary key, and the readers that give its logged values the types of its loaded ones.
 *
 * @param rows takes the values of all columns, in their order
 * @param keys takes those of the primary key, in its order
 * @param formerRows makes a reader for rows from before an alteration, which a history needs in their own columns; null without a history
 */
public record LoggedTable(
        TableName name,
        Relation relation,
        RowReader rows,
        RowReader keys,
        @Nullable Supplier<RowReader> formerRows) {
    public LoggedTable(TableName name, Relation relation, RowReader rows, RowReader keys) {
        this(name, relation, rows, keys, null);
    }
}
