package dev.millrace.connector.jdbc.sqlite;

import dev.millrace.connector.jdbc.dialect.SourceDialect;
import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.dialect.Survey;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.ColumnType.Kind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads SQLite, where any column may hold any value. */
record SqliteSourceDialect(SqlTypes types) implements SourceDialect {
    private static final DateTimeFormatter SORTABLE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    @Override
    public @Nullable Survey survey(String expression, ColumnType type, String declaration) {
        if (type.kind() == Kind.BOOLEAN) {
            return Survey.ofBoolean(
                    "typeof(" + expression + ") = 'integer' AND " + expression + " NOT IN (0, 1)", Long.SIZE);
        }
        return declaration.isEmpty()
                ? new Survey("group_concat(DISTINCT typeof(" + expression + "))", SqliteSourceDialect::widest)
                : null;
    }

    private static @Nullable ColumnType widest(String stored) {
        if (stored.contains("text") || stored.contains("blob")) {
            return ColumnType.read(stored.contains("text") ? Kind.TEXT : Kind.BYTES);
        }
        if (stored.contains("real")) {
            return ColumnType.read(stored.contains("integer") ? Kind.DECIMAL : Kind.FLOAT64);
        }
        return stored.contains("integer") ? ColumnType.read(Kind.WHOLE_NUMBER) : null;
    }

    /** Each statement has a snapshot. */
    @Override
    public void isolate(Connection connection, int isolation) {}

    /** The connection's transactions take the lock for writing. */
    @Override
    public boolean needsTransaction(int isolation) {
        return false;
    }

    /** Without a write-ahead log, a reader keeps all writers from committing. */
    @Override
    public List<String> beginSnapshot(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet mode = statement.executeQuery("PRAGMA journal_mode")) {
            return mode.next() && mode.getString(1).equals("wal") ? List.of("BEGIN DEFERRED") : List.of();
        }
    }

    @Override
    public String sortableMoment(String expression) {
        return SqliteMoments.sortable(expression);
    }

    @Override
    public String moment(LocalDateTime time) {
        return SORTABLE.format(time);
    }

    @Override
    public String clockQuery() {
        return "SELECT CAST(unixepoch('subsec') * 1000 AS INTEGER)";
    }

    @Override
    public boolean blocksWriters() {
        return true;
    }
}
