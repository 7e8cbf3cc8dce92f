package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;

/** Drops the views, policies and triggers that keep columns from changing, and creates them again in the same transaction, with all that belongs to them. */
final class DependentObjects {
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

    /** A trigger that is disabled, or is for replicas, is left to refuse the change. */
    private static final String ATTACHMENTS = """
        WITH used AS (
          SELECT DISTINCT classid, objid FROM pg_depend JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
          WHERE refclassid = 'pg_class'::regclass AND attrelid = to_regclass(?) AND attname = ?)
        SELECT name, format('%s; COMMENT ON %s IS %L', creation, name, comment) FROM (
          SELECT format('POLICY %I ON %s', polname, polrelid::regclass), obj_description(p.oid, 'pg_policy'),
            concat(format('CREATE POLICY %I ON %s AS %s FOR %s TO ', polname, polrelid::regclass, permissive, cmd),
              (SELECT string_agg(quote_ident(role), ', ') FROM unnest(roles) role), ' USING (' || qual || ')', ' WITH CHECK (' || with_check || ')')
          FROM used JOIN pg_policy p ON classid = 'pg_policy'::regclass AND objid = p.oid
          JOIN pg_policies ON policyname = polname AND format('%I.%I', schemaname, tablename) = (pg_identify_object('pg_class'::regclass, polrelid, 0)).identity
          UNION ALL SELECT format('TRIGGER %I ON %s', tgname, tgrelid::regclass), obj_description(t.oid, 'pg_trigger'), pg_get_triggerdef(t.oid)
          FROM used JOIN pg_trigger t ON classid = 'pg_trigger'::regclass AND objid = t.oid WHERE tgenabled = 'O') a (name, comment, creation)""";

    private record View(String name, List<String> creation, List<String> belongings) {}

    private final Handle handle;
    private final Deque<View> dropped = new ArrayDeque<>();

    /** By their names in DROP, the statements that create policies and triggers. */
    private final Map<String, String> attachments = new LinkedHashMap<>();

    DependentObjects(Handle handle) {
        this.handle = handle;
    }

    void drop(String quotedTable, String column) {
        List<String> names = new ArrayList<>(texts(VIEWS, quotedTable, column));
        Collections.reverse(names);
        for (String name : names) {
            dropped.push(new View(name, texts(CREATION, name), texts(BELONGINGS, name)));
            run("view " + name, List.of("DROP VIEW " + name));
        }
        for (Map.Entry<String, String> found : handle.select(ATTACHMENTS, quotedTable, column)
                .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                .list()) {
            attachments.put(found.getKey(), found.getValue());
            run(found.getKey(), List.of("DROP " + found.getKey()));
        }
    }

    void restore() {
        for (View view : dropped) {
            String name = "view " + view.name();
            run(name, view.creation());
            run(name, texts(REVOCATIONS, view.name()));
            run(name, view.belongings());
        }
        attachments.forEach((name, creation) -> run(name, List.of(creation)));
    }

    private List<String> texts(String query, Object... parameters) {
        return handle.select(query, parameters).mapTo(String.class).list();
    }

    private void run(String name, List<String> script) {
        try {
            script.forEach(sql -> Engine.execute(handle, sql));
        } catch (ConnectionException e) {
            SQLException cause = Objects.requireNonNull(Database.cause(e));
            throw new ConnectionException(new SQLException(
                    name + " can't follow the change: " + PostgresDialect.message(cause), cause.getSQLState()));
        }
    }
}
