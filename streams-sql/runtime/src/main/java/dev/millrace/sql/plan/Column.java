package dev.millrace.sql.plan;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A column or a field. Each may be null, since a source can drop its constraint while the job runs.
 *
 * @param mark null unless an input's column has one
 */
public record Column(String name, SqlType type, @Nullable Mark mark) {

    /** A fact about an input's column that its type does not show. */
    public enum Mark {
        /** The source has had no value to guess the type from. */
        UNTYPED,
        /** The source fills the text up with blanks, which are no part of its value. */
        PADDED
    }

    public Column(String name, SqlType type) {
        this(name, type, null);
    }

    public static Optional<Column> named(String name, List<Column> columns) {
        return columns.stream().filter(column -> column.name.equals(name)).findFirst();
    }

    public Column with(@Nullable Mark other) {
        return new Column(name, type, other);
    }

    /** Returns whether a plan for this column fits another one. Foreign type names and collations are ignored, and so is a length that only one has. */
    public boolean fits(Column other) {
        return plain().equals(other.plain()) && !type.differsInLength(other.type);
    }

    /** Returns this column without the names of {@linkplain SqlType#foreign foreign types}, collations and lengths. */
    Column plain() {
        return new Column(name, type.plain(), mark);
    }
}
