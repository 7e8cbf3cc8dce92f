package dev.millrace.connector.jdbc.postgres.bulk;

import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether bulk statements change a table exactly as plain ones do. They don't for views and foreign tables, or with
 * rules, which COPY ignores, row-level security, which it refuses, or triggers, which can tell the statements apart.
 */
final class BulkTable {

    /**
     * The type of a column.
     *
     * @param name in SQL, without length or precision: a cast to those would cut values that an assignment refuses
     * @param hasArray whether it has an array type with commas between the elements
     * @param binary null if values must be sent as text
     */
    record Type(
            String name,
            boolean hasArray,
            boolean isDomain,
            @Nullable BinaryType binary) {}

    /**
     * Locks the table, so that no type changes before the transaction ends: the server would take the bytes of one type for
     * another. An unused WITH query takes the lock and needs no privilege.
     */
    private static final String LOCK = "WITH locked AS (SELECT 1 FROM %s) ";

    /**
     * Has no rows for such a table or one with such a partition, nor on a server that only speaks the protocol. With another
     * isolation than READ COMMITTED, it may show the types from before the lock.
     */
    private static final String QUERY = """
            SELECT a.attname, format_type(a.atttypid, -1), t.typarray <> 0 AND t.typdelim = ',', t.typtype = 'd',
              current_setting('transaction_isolation') = 'read committed', a.atttypid, t.typtype = 'e'
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
            WHERE a.attrelid = to_regclass(?) AND a.attnum > 0 AND NOT a.attisdropped
              AND version() ~ '^PostgreSQL [1-9][0-9][.a-z0-9]* '
              AND NOT EXISTS (
                SELECT 1 FROM pg_class c
                WHERE c.oid = ANY (ARRAY(
                    WITH RECURSIVE tree (rel) AS (
                      SELECT CAST(to_regclass(?) AS oid)
                      UNION ALL
                      SELECT i.inhrelid FROM pg_inherits i JOIN tree ON i.inhparent = tree.rel)
                    SELECT rel FROM tree))
                  AND (c.relkind NOT IN ('r', 'p') OR c.relhasrules OR c.relrowsecurity
                    OR EXISTS (SELECT 1 FROM pg_trigger g WHERE g.tgrelid = c.oid AND NOT g.tgisinternal)))""";

    private final Map<String, Type> types = new HashMap<>();

    private BulkTable() {}

    static BulkTable read(Connection connection, String quotedName) throws SQLException {
        BulkTable table = new BulkTable();
        try (PreparedStatement query = connection.prepareStatement(LOCK.formatted(quotedName) + QUERY)) {
            query.setString(1, quotedName);
            query.setString(2, quotedName);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    BinaryType binary = rows.getBoolean(5) ? BinaryType.of(rows.getLong(6), rows.getBoolean(7)) : null;
                    table.types.put(
                            rows.getString(1),
                            new Type(rows.getString(2), rows.getBoolean(3), rows.getBoolean(4), binary));
                }
            }
        }
        return table;
    }

    boolean takesArrays(Target target) {
        return types.keySet().containsAll(target.names());
    }

    /**
     * COPY does not check the domain of a column that it leaves null, and reads 1 as an hour for an INTERVAL HOUR, where a
     * parameter is a second.
     */
    boolean takesCopy(Target target) {
        return takesArrays(target)
                && target.columns().stream()
                        .noneMatch(column -> column.type().name().startsWith("interval "))
                && types.entrySet().stream()
                        .noneMatch(column -> column.getValue().isDomain() && target.indexOf(column.getKey()) < 0);
    }

    /** Leaves out the columns that need text. */
    BinaryType[] binaryTypes(Target target) {
        return target.columns().stream()
                .flatMap(column -> Stream.ofNullable(type(column).binary()))
                .toArray(BinaryType[]::new);
    }

    Type type(TableColumn column) {
        return Objects.requireNonNull(types.get(column.name()));
    }
}
