package dev.millrace.connector.jdbc.sql;

import dev.millrace.rows.Printable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The name of a table, with an optional schema and catalog before it. */
public record TableName(List<String> parts) {

    public TableName {
        parts = List.copyOf(parts);
    }

    /**
     * Returns the table of a topic. Dots in the format separate schema and table; a dot in the topic is part of the table's
     * name.
     *
     * @throws IllegalArgumentException for a format with an empty part, or with more than catalog, schema and table
     */
    public static TableName of(String format, String topic) {
        List<String> parts = new ArrayList<>();
        for (String part : format.split("\\.", -1)) {
            if (part.isBlank()) {
                throw new IllegalArgumentException("'" + format + "' has an empty part");
            }
            parts.add(part.strip().replace("${topic}", topic));
        }
        if (parts.size() > 3) {
            throw new IllegalArgumentException("'" + format + "' has more than catalog, schema and table");
        }
        return new TableName(parts);
    }

    /** Returns the name of an existing table; the schema is null in databases that have none. */
    public static TableName in(@Nullable String schema, String table) {
        return new TableName(schema == null ? List.of(table) : List.of(schema, table));
    }

    /** Returns the part before the table's own name; null without one. */
    public @Nullable String schema() {
        return parts.size() > 1 ? parts.get(parts.size() - 2) : null;
    }

    public String table() {
        return parts.get(parts.size() - 1);
    }

    /** Returns the name for messages. */
    @Override
    public String toString() {
        return Printable.line(String.join(".", parts));
    }
}
