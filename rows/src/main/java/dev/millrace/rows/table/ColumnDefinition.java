package dev.millrace.rows.table;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A column of a {@link TableDefinition}.
 *
 * @param type in SQL, as are the collation, the default, and the attributes after that
 * @param length the most characters of a text; 0 without a limit
 * @param userTypes that the type needs, each after those that it needs itself
 */
public record ColumnDefinition(
        String name,
        String type,
        long length,
        String collation,
        boolean required,
        String defaultValue,
        String attributes,
        @Nullable Sequence sequence,
        List<UserType> userTypes) {

    /**
     * A type with a name of its own.
     *
     * @param sql follows the name in the statement that creates it
     */
    public record UserType(boolean isDomain, String schema, String name, String sql) {

        public boolean isComposite() {
            return sql.startsWith("AS (");
        }
    }

    public ColumnDefinition with(@Nullable Sequence other) {
        return new ColumnDefinition(
                name, type, length, collation, required, defaultValue, attributes, other, userTypes);
    }

    public ColumnDefinition withUserTypes(List<UserType> other) {
        return new ColumnDefinition(name, type, length, collation, required, defaultValue, attributes, sequence, other);
    }

    public ColumnDefinition withoutDefault() {
        return new ColumnDefinition(name, type, length, collation, required, "", attributes, sequence, userTypes);
    }

    public ColumnDefinition withType(String other) {
        return new ColumnDefinition(
                name, other, length, collation, required, defaultValue, attributes, sequence, userTypes);
    }
}
