package dev.millrace.rows.table;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key, index or check of a {@link TableDefinition}.
 *
 * @param columns empty unless they say all that another engine needs
 * @param sql for an index, the text after its table's name; for a foreign key, the rules after its parent; else all after its name
 */
public record Constraint(
        Kind kind,
        String name,
        List<String> columns,
        String sql,
        @Nullable Parent parent) {

    /** In the order of their creation: a foreign key needs a unique key of its parent. */
    public enum Kind {
        PRIMARY_KEY("primary key"),
        UNIQUE_KEY("unique key"),
        UNIQUE_INDEX("unique index"),
        INDEX("index"),
        FULLTEXT_INDEX("index"),
        SPATIAL_INDEX("index"),
        CHECK("check"),
        FOREIGN_KEY("foreign key");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }

        public boolean refusesRows() {
            return this != INDEX && this != FULLTEXT_INDEX && this != SPATIAL_INDEX;
        }
    }

    /** The table that a foreign key refers to. */
    public record Parent(String schema, String table, List<String> columns) {}
}
