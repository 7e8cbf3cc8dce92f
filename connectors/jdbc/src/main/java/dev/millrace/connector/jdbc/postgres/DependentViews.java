package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;

/** Drops the views that keep columns from changing, and creates them again in the same transaction, with all that belongs to them. */
final class DependentViews {
    /** Lists each view after those that it reads. A materialized one would lose its rows, so DROP VIEW is left to refuse it. */
    private static final String VIEWS = """
        WITH RECURSIVE reads AS (
          SELECT DISTINCT ev_class AS reader, refobjid, refobjsubid FROM pg_rewrite r
          JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid AND refclassid = 'pg_class'::regclass
          WHERE rulename = '_RETURN' AND ev_class <> refobjid),
        found AS (
          SELECT reader, 1 AS depth FROM reads JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
          WHERE attrelid = to_regclass(?) AND attname = ?
          UNION SELECT reads.reader, depth + 1 FROM reads JOIN found ON refobjid = found.reader WHERE depth < 100)
        SELECT reader::regclass::text FROM found GROUP BY reader ORDER BY max(depth)""";

    private static final String CREATION = """
        SELECT concat('CREATE VIEW ', oid::regclass, ' WITH (' || array_to_string(reloptions, ', ') || ')', ' AS ', pg_get_viewdef(oid),
          ' ALTER VIEW ', oid::regclass, ' OWNER TO ', relowner::regrole) FROM pg_class WHERE oid = ?::regclass""";

    /** A new view gets the default privileges, which the old one may have lacked. */
    private static final String REVOCATIONS = """
        SELECT DISTINCT format('REVOKE ALL ON %s FROM %s', oid::regclass, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'))
        FROM pg_class, aclexplode(relacl) WHERE oid = ?::regclass AND grantee <> relowner""";

    private static final String BELONGINGS = """
        SELECT sql FROM CAST(? AS regclass) v, LATERAL (
          SELECT format('GRANT %s %s ON %s TO %s %s', privilege_type, columns, v, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'),
            CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END)
          FROM (SELECT '', relacl FROM pg_class WHERE oid = v
            UNION ALL SELECT format('(%I)', attname), attacl FROM pg_attribute WHERE attrelid = v) a (columns, acl), aclexplode(acl)
          UNION ALL SELECT format('COMMENT ON VIEW %s IS %L', v, obj_description(v, 'pg_class'))
          UNION ALL SELECT format('COMMENT ON COLUMN %s.%I IS %L', v, attname, col_description(v, attnum)) FROM pg_attribute WHERE attrelid = v
          UNION ALL SELECT format('ALTER VIEW %s ALTER %I SET DEFAULT %s', v, attname, pg_get_expr(adbin, v))
            FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum WHERE adrelid = v
          UNION ALL SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = v
          UNION ALL SELECT pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class = v AND rulename <> '_RETURN') s (sql)""";

    private record View(String name, List<String> creation, List<String> belongings) {}

    private final Handle handle;
    private final Deque<View> dropped = new ArrayDeque<>();

    DependentViews(Handle handle) {
        this.handle = handle;
    }

    void drop(String quotedTable, String column) {
        List<String> names = new ArrayList<>(texts(VIEWS, quotedTable, column));
        Collections.reverse(names);
        for (String name : names) {
            dropped.push(new View(name, texts(CREATION, name), texts(BELONGINGS, name)));
            run(name, List.of("DROP VIEW " + name));
        }
    }

    void restore() {
        for (View view : dropped) {
            run(view.name(), view.creation());
            run(view.name(), texts(REVOCATIONS, view.name()));
            run(view.name(), view.belongings());
        }
    }

    private List<String> texts(String query, Object... parameters) {
        return handle.select(query, parameters).mapTo(String.class).list();
    }

    private void run(String view, List<String> script) {
        try {
            script.forEach(sql -> Engine.execute(handle, sql));
        } catch (ConnectionException e) {
            SQLException cause = Objects.requireNonNull(Database.cause(e));
            throw new ConnectionException(new SQLException(
                    "view " + view + " can't follow the change: " + PostgresDialect.message(cause),
                    cause.getSQLState()));
        }
    }
}
