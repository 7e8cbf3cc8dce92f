package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds data of other writers that would be lost if the sink deleted a table's rows: child rows that refer to the table, or values in columns that the sink
 * does not fill.
 */
public record ForeignValues(Database database, TableName table) {

    /**
     * Matches a column default that is a literal, such as {@code 0} or {@code 'a'::text}. A stored value that differs from a literal default counts as another
     * writer's data. A computed default, such as the current time, gives no fixed value to compare with. So a column with a computed default is assumed to have
     * no data of other writers.
     */
    private static final Pattern CONSTANT =
            Pattern.compile("(?i)(-?[\\d.]+|true|false|null|[\\w &]*('[^']*')+)(::[\\w .,\"()\\[\\]]+)?");

    /**
     * Looks for data of other writers, and describes the first find for use in a message. Returns empty if there is no such data.
     *
     * @param columns the table's columns that the sink does not fill
     */
    public Optional<String> find(List<TableColumn> columns) {
        for (ForeignKey key :
                database.unlessRefused(database.catalog()::foreignKeys).orElse(List.of())) {
            if (key.parent().equals(table)
                    && hasValue(key.child(), key.childColumns().get(0))) {
                return Optional.of("table " + table + " is referred to by " + key.child());
            }
        }
        return columns.stream()
                .filter(this::isFilled)
                .map(column -> "table " + table + " has values of others in its column " + column.name())
                .findFirst();
    }

    private boolean isFilled(TableColumn column) {
        if (!column.hasDefault()) {
            return hasValue(table, column.name());
        }
        Engine.Found found = database.catalog().definition(table, new Omissions());
        return found.columns().stream()
                .filter(each -> each.name().equals(column.name()) && each.sequence() == null)
                .anyMatch(this::differsFromDefault);
    }

    private boolean differsFromDefault(ColumnDefinition column) {
        String value = column.defaultValue().isEmpty() ? "NULL" : column.defaultValue();
        return CONSTANT.matcher(value).matches()
                && database.catalog().hasRow(table, database.dialect().engine().differsFromDefault(column, value));
    }

    private boolean hasValue(TableName of, String column) {
        return database.catalog().hasRow(of, database.dialect().quote(column) + " IS NOT NULL");
    }
}
