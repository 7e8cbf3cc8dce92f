package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Refill;
import dev.millrace.connector.jdbc.definition.RefillAlteration;
import dev.millrace.connector.jdbc.postgres.bulk.BulkStatements;
import dev.millrace.connector.jdbc.postgres.bulk.CopyStream;
import dev.millrace.connector.jdbc.sql.TableName;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/**
 * Refills tables in place. After TRUNCATE or a change of type, a table looks empty to a transaction with an earlier snapshot, unless its rows are
 * frozen. Only COPY freezes them. Where DELETE does no harm, it is used instead, and such a transaction keeps the old rows.
 */
record InPlaceRefill(PostgresEngine engine, Handle handle) {
    /** A reader may lock the tables in another order. Short waits give way to it before the server ends it for a deadlock. */
    private static final List<Integer> LOCK_WAITS_MS = List.of(50, 50, 50, 50, 200, 200, 200, 200, 400, 400, 4_000);

    void run(List<Refill> refills) throws SQLException {
        DependentObjects views = lock(new ArrayList<>(refills));
        List<Refill> frozen = refills.stream().filter(this::needsTruncate).toList();
        for (Refill refill : refills) {
            new RefillAlteration(engine, handle, refill)
                    .run(frozen.contains(refill) ? "TRUNCATE ONLY " : "DELETE FROM ONLY ", " USING NULL");
        }
        views.restore();
        for (Refill refill : refills) {
            if (hasRows(refill.staging())) {
                copy(refill, frozen.contains(refill));
            }
        }
    }

    /** A new type or a column of a domain rewrites the table. Triggers, rules, policies and publications may pass on or refuse a DELETE. */
    private boolean needsTruncate(Refill refill) {
        if (!hasRows(refill.table()) && !hasRows(refill.staging())) {
            return false; // TRUNCATE refuses even an empty table if a foreign key refers to it.
        }
        String query = """
                SELECT relhastriggers OR relhasrules OR relrowsecurity OR relkind <> 'r'
                  OR EXISTS (SELECT FROM pg_publication_tables WHERE tablename = relname)
                  OR EXISTS (SELECT FROM pg_attribute JOIN pg_type t ON t.oid = atttypid WHERE attrelid = to_regclass(?) AND typtype = 'd')
                FROM pg_class WHERE oid = to_regclass(?)""";
        return refill.made().stream().anyMatch(refill::retypes)
                || handle.select(query, quote(refill.staging()), quote(refill.table()))
                        .mapTo(Boolean.class)
                        .one();
    }

    private DependentObjects lock(List<Refill> refills) throws SQLException {
        Savepoint unlocked = handle.getConnection().setSavepoint();
        for (Iterator<Integer> waitsMs = LOCK_WAITS_MS.iterator(); ; Collections.reverse(refills)) {
            try {
                Engine.execute(handle, "SET LOCAL lock_timeout = " + waitsMs.next());
                var views = new DependentObjects(handle);
                for (Refill refill : refills) {
                    refill.made().stream()
                            .filter(column ->
                                    refill.retypes(column) || refill.dropped().contains(column))
                            .forEach(column -> views.drop(quote(refill.table()), column));
                }
                refills.forEach(refill -> Engine.execute(handle, "LOCK TABLE " + quote(refill.table())));
                Engine.execute(handle, "SET LOCAL lock_timeout = " + Collections.max(LOCK_WAITS_MS));
                return views;
            } catch (JdbiException e) {
                SQLException cause = Database.cause(e);
                if (!waitsMs.hasNext()
                        || cause == null
                        || !engine.dialect().kindOf(cause).isTransient()) {
                    throw e;
                }
                handle.getConnection().rollback(unlocked);
            }
        }
    }

    private void copy(Refill refill, boolean freezes) throws SQLException {
        String columns = " (" + engine.dialect().list(refill.names()) + ")";
        if (freezes && BulkStatements.hasDriver(handle.getConnection())) {
            CopyStream.copyFrozen(
                    handle.getConnection(), quote(refill.staging()) + columns, quote(refill.table()) + columns);
        } else {
            Engine.execute(handle, refill.copy(engine.dialect(), refill.table(), "OVERRIDING SYSTEM VALUE"));
        }
    }

    private boolean hasRows(TableName table) {
        return handle.select("SELECT EXISTS (SELECT FROM " + quote(table) + ")")
                .mapTo(Boolean.class)
                .one();
    }

    private String quote(TableName table) {
        return engine.dialect().quote(table);
    }
}
