package dev.millrace.connector.jdbc.source.row;

import dev.millrace.connector.jdbc.dialect.Matrix;
import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import dev.millrace.rows.Printable;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** A column of a query's result. */
public record ResultColumn(String name, ColumnType type, boolean optional) {

    /**
     * Describes the first columns of a result.
     *
     * @param required the columns that are NOT NULL; drivers are wrong about them in outer joins
     */
    public static List<ResultColumn> of(
            ResultSetMetaData result, int count, Set<String> required, SourceDialect dialect) throws SQLException {
        Map<String, ResultColumn> columns = new LinkedHashMap<>();
        for (int i = 1; i <= count; i++) {
            String name = result.getColumnLabel(i);
            if (columns.put(name, new ResultColumn(name, dialect.types().type(result, i), !required.contains(name)))
                    != null) {
                throw new ConnectException("two columns are named '" + Printable.line(name) + "'; rename one with AS");
            }
        }
        return List.copyOf(columns.values());
    }

    boolean holds(@Nullable Object value) {
        return value == null ? optional : type.holds(value);
    }

    /** Returns this column with a type that holds the value. */
    ResultColumn holding(@Nullable Object value) {
        return value == null
                ? new ResultColumn(name, type, true)
                : new ResultColumn(
                        name,
                        value instanceof Matrix ? ColumnType.read(Kind.JSON) : ColumnType.holding(value),
                        optional);
    }
}
