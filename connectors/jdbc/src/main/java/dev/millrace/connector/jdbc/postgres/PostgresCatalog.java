package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.definition.SqlTokens;
import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.postgres.log.TextSettings;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.ColumnDefinition.UserType;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** Reads the catalog of PostgreSQL, from version 12, and changes nothing. Names in its SQL lack their schema if that is public. */
abstract class PostgresCatalog extends Engine {

    private static final String COLUMNS = """
            SELECT a.attname, format_type(a.atttypid, a.atttypmod), a.atttypid,
              CASE WHEN a.atttypid IN (1042, 1043) AND a.atttypmod > 4 THEN a.atttypmod - 4 END,
              (SELECT 'COLLATE ' || quote_ident(c.collname) FROM pg_collation c WHERE c.oid = a.attcollation AND c.oid <> t.typcollation),
              a.attnotnull, CASE WHEN a.attgenerated = '' THEN pg_get_expr(d.adbin, d.adrelid) END,
              CASE WHEN a.attidentity = 'a' THEN 'IDENTITY_ALWAYS' WHEN a.attidentity = 'd' THEN 'IDENTITY'
                WHEN s.oid = o.objid THEN 'OWNED' ELSE 'SHARED' END,
              n.nspname, s.relname,
              CASE WHEN a.attidentity = '' THEN 'AS ' || format_type(q.seqtypid, NULL) || ' ' ELSE '' END
                || format('START WITH %s INCREMENT BY %s MINVALUE %s MAXVALUE %s CACHE %s', q.seqstart, q.seqincrement, q.seqmin, q.seqmax, q.seqcache)
                || CASE WHEN q.seqcycle THEN ' CYCLE' ELSE '' END,
              CASE WHEN has_sequence_privilege(s.oid, 'SELECT, USAGE') THEN pg_sequence_last_value(s.oid) END,
              CASE WHEN has_sequence_privilege(s.oid, 'SELECT') AND has_schema_privilege(n.oid, 'USAGE')
                THEN format('SELECT last_value - %s FROM %I.%I WHERE NOT is_called AND last_value <> %s', q.seqincrement, n.nspname, s.relname, q.seqstart) END
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
            LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
            LEFT JOIN LATERAL (
              SELECT min(p.objid) AS objid FROM pg_depend p JOIN pg_sequence ON seqrelid = p.objid
              WHERE p.classid = 'pg_class'::regclass AND p.refclassid = 'pg_class'::regclass AND p.refobjid = a.attrelid AND p.refobjsubid = a.attnum) o ON TRUE
            LEFT JOIN LATERAL (
              SELECT min(p.refobjid) AS objid FROM pg_depend p JOIN pg_sequence ON seqrelid = p.refobjid
              WHERE p.classid = 'pg_attrdef'::regclass AND p.objid = d.oid AND p.refclassid = 'pg_class'::regclass
                AND pg_get_expr(d.adbin, d.adrelid) ~ '^nextval[(].*::regclass[)]$') u ON TRUE
            LEFT JOIN pg_class s ON s.oid = CASE WHEN a.attidentity = '' THEN u.objid ELSE o.objid END
            LEFT JOIN pg_namespace n ON n.oid = s.relnamespace LEFT JOIN pg_sequence q ON q.seqrelid = s.oid
            WHERE a.attrelid = ?::regclass AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum""";

    /** The types that a type consists of, the innermost first. Those of extensions come with these. */
    private static final String USER_TYPES = """
            WITH RECURSIVE needed (id, depth) AS (
              SELECT ?::oid, 0
              UNION
              SELECT p.id, depth + 1 FROM needed JOIN pg_type t ON t.oid = needed.id, LATERAL (
                SELECT t.typbasetype UNION SELECT t.typelem UNION SELECT atttypid FROM pg_attribute WHERE attrelid = t.typrelid AND attnum > 0) p (id))
            SELECT t.typtype = 'd', n.nspname, t.typname, 'AS ' || CASE t.typtype
              WHEN 'e' THEN 'ENUM (' || coalesce((SELECT string_agg('''' || replace(enumlabel, '''', '''''') || '''', ', ' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = t.oid), '') || ')'
              WHEN 'c' THEN '(' || coalesce((SELECT string_agg(quote_ident(attname) || ' ' || format_type(atttypid, atttypmod) || coalesce(
                  (SELECT ' COLLATE ' || quote_ident(c.collname) FROM pg_collation c, pg_type b WHERE b.oid = atttypid AND c.oid = attcollation AND c.oid <> b.typcollation), ''), ', ' ORDER BY attnum)
                FROM pg_attribute WHERE attrelid = t.typrelid AND attnum > 0 AND NOT attisdropped), '') || ')'
              ELSE concat(format_type(t.typbasetype, t.typtypmod),
                (SELECT ' COLLATE ' || quote_ident(c.collname) FROM pg_collation c, pg_type b WHERE b.oid = t.typbasetype AND c.oid = t.typcollation AND c.oid <> b.typcollation),
                ' DEFAULT ' || pg_get_expr(t.typdefaultbin, 0), CASE WHEN t.typnotnull THEN ' NOT NULL' END,
                (SELECT string_agg(' CONSTRAINT ' || quote_ident(conname) || ' ' || regexp_replace(pg_get_constraintdef(oid), ' NOT VALID$', ''), '' ORDER BY conname)
                 FROM pg_constraint WHERE contypid = t.oid AND contype = 'c' AND convalidated)) END
            FROM (SELECT id, max(depth) AS depth FROM needed GROUP BY id) d JOIN pg_type t ON t.oid = d.id JOIN pg_namespace n ON n.oid = t.typnamespace
            WHERE (t.typtype IN ('e', 'd') OR EXISTS (SELECT 1 FROM pg_class WHERE oid = t.typrelid AND relkind = 'c'))
              AND n.nspname NOT IN ('pg_catalog', 'information_schema')
              AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = 'pg_type'::regclass AND objid = t.oid AND deptype = 'e')
            ORDER BY d.depth DESC""";

    private static final String CONSTRAINTS = """
            SELECT CASE k.contype WHEN 'p' THEN 'PRIMARY_KEY' WHEN 'u' THEN 'UNIQUE_KEY' WHEN 'f' THEN 'FOREIGN_KEY' ELSE 'CHECK' END,
              k.conname, pg_get_constraintdef(k.oid), n.nspname, p.relname
            FROM pg_constraint k LEFT JOIN pg_class p ON p.oid = k.confrelid LEFT JOIN pg_namespace n ON n.oid = p.relnamespace
            WHERE k.conrelid = ?::regclass AND k.contype IN ('p', 'u', 'f', 'c', 'x')
              AND NOT EXISTS (SELECT 1 FROM pg_constraint o WHERE o.oid = k.conparentid AND o.conrelid = k.conrelid)
            UNION ALL
            SELECT CASE WHEN i.indisunique THEN 'UNIQUE_INDEX' ELSE 'INDEX' END, c.relname, pg_get_indexdef(i.indexrelid), NULL, NULL
            FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid
            WHERE i.indrelid = ?::regclass AND i.indisvalid
              AND NOT EXISTS (SELECT 1 FROM pg_constraint WHERE conrelid = i.indrelid AND conindid = i.indexrelid AND contype <> 'f')
            ORDER BY 2""";

    private static final String OMITTED = """
            SELECT o.* FROM pg_class c, LATERAL (
              SELECT 'trigger', tgname::text FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal
              UNION ALL SELECT 'rule', rulename FROM pg_rewrite WHERE ev_class = c.oid AND rulename <> '_RETURN'
              UNION ALL SELECT 'policy', polname FROM pg_policy WHERE polrelid = c.oid
              UNION ALL SELECT 'row security of', c.relname WHERE c.relrowsecurity
              UNION ALL SELECT 'partitioning of', c.relname WHERE c.relkind = 'p'
              UNION ALL SELECT 'partition, with its indexes and keys,', relid::text FROM pg_partition_tree(c.oid) WHERE level > 0
              UNION ALL SELECT 'inheritance of', c.relname FROM pg_inherits WHERE inhrelid = c.oid
              UNION ALL SELECT 'expression of generated column', c.relname || '.' || attname FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> '' AND NOT attisdropped
              UNION ALL SELECT 'comments of', c.relname FROM pg_description WHERE classoid = 'pg_class'::regclass AND objoid = c.oid
              UNION ALL SELECT 'comments of', c.relname FROM pg_description JOIN pg_depend p ON p.classid = classoid AND p.objid = objoid
                WHERE p.refclassid = 'pg_class'::regclass AND p.refobjid = c.oid AND p.deptype IN ('a', 'i')
              UNION ALL SELECT 'unreadable last number of sequence', s.relname FROM pg_depend p JOIN pg_class s ON s.oid = p.objid
                WHERE p.classid = 'pg_class'::regclass AND p.refclassid = 'pg_class'::regclass AND p.refobjid = c.oid
                  AND CASE WHEN s.relkind = 'S' THEN NOT has_sequence_privilege(s.oid, 'SELECT, USAGE') END
              UNION ALL SELECT 'clustering of', c.relname FROM pg_index WHERE indrelid = c.oid AND indisclustered
              UNION ALL SELECT CASE WHEN attacl IS NULL THEN 'storage settings of' ELSE 'privileges on' END, c.relname
                FROM pg_attribute JOIN pg_type t ON t.oid = atttypid WHERE attrelid = c.oid AND attnum > 0 AND (attacl IS NOT NULL OR attstorage <> typstorage)
              UNION ALL SELECT 'check', conname FROM pg_attribute JOIN pg_constraint ON contypid = atttypid WHERE attrelid = c.oid AND NOT convalidated
              UNION ALL SELECT 'privileges on', c.relname WHERE c.relacl IS NOT NULL
              UNION ALL SELECT 'storage settings of', c.relname WHERE c.reloptions IS NOT NULL OR c.relpersistence = 'u' OR c.reltablespace <> 0
              UNION ALL SELECT 'replica identity of', c.relname WHERE c.relkind IN ('r', 'p') AND c.relreplident <> 'd'
              UNION ALL SELECT 'statistics', stxname FROM pg_statistic_ext WHERE stxrelid = c.oid) o
            WHERE c.oid = ?::regclass""";

    private static final String OTHERS = """
            SELECT o.kind, o.name FROM (
              SELECT CASE prokind WHEN 'a' THEN 'aggregate' WHEN 'p' THEN 'procedure' ELSE 'function' END, proname, pronamespace, oid, 'pg_proc'::regclass FROM pg_proc
              UNION ALL SELECT 'extension', extname, extnamespace, oid, 'pg_extension'::regclass FROM pg_extension
              UNION ALL SELECT 'privileges on schema', nspname, oid, oid, 'pg_namespace'::regclass FROM pg_namespace s
                WHERE nspacl::text <> coalesce((SELECT initprivs::text FROM pg_init_privs WHERE objoid = s.oid AND classoid = 'pg_namespace'::regclass), '')
              UNION ALL SELECT 'comment of schema', nspname, oid, oid, 'pg_namespace'::regclass FROM pg_namespace
                WHERE obj_description(oid, 'pg_namespace') <> 'standard public schema'
              UNION ALL SELECT 'sequence', relname, relnamespace, oid, 'pg_class'::regclass FROM pg_class s WHERE relkind = 'S'
                AND NOT EXISTS (SELECT 1 FROM pg_depend JOIN pg_attrdef d ON d.oid = objid
                  WHERE refobjid = s.oid AND classid = 'pg_attrdef'::regclass AND pg_get_expr(adbin, adrelid) ~ '^nextval[(].*::regclass[)]$')
              UNION ALL SELECT 'type', typname, typnamespace, oid, 'pg_type'::regclass FROM pg_type t
                WHERE (typtype IN ('e', 'd', 'r') OR EXISTS (SELECT 1 FROM pg_class WHERE oid = typrelid AND relkind = 'c'))
                AND (typtype = 'r' OR NOT EXISTS (SELECT 1 FROM pg_depend WHERE refclassid = 'pg_type'::regclass AND refobjid IN (t.oid, t.typarray)
                  AND deptype = 'n' AND classid IN ('pg_class'::regclass, 'pg_type'::regclass)))) o (kind, name, namespace, id, class)
            JOIN pg_namespace n ON n.oid = o.namespace
            WHERE n.nspname = ? AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE classid = o.class AND objid = o.id AND deptype IN ('e', 'i'))
            ORDER BY 1, 2""";

    /** Those of lower numbers come with the server. */
    private static final long FIRST_USER_OID = 16_384;

    PostgresCatalog(Dialect dialect) {
        super(dialect, new SqlTokens.Syntax("'\"", false));
    }

    /** Replaces domains with their types, in arrays too. Servers before version 12 lack the columns read as JSON. */
    @Override
    public String columnsQuery() {
        return """
                WITH RECURSIVE resolved (rel, num, typ, mod, suffix, depth) AS (
                  SELECT a.attrelid, a.attnum, a.atttypid, a.atttypmod, CAST('' AS text), 0
                  FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid JOIN pg_namespace n ON n.oid = c.relnamespace
                  WHERE n.nspname = ? AND c.relname = ? AND a.attnum > 0 AND NOT a.attisdropped
                  UNION ALL
                  SELECT r.rel, r.num, CASE t.typtype WHEN 'd' THEN t.typbasetype ELSE t.typelem END,
                    CASE t.typtype WHEN 'd' THEN t.typtypmod ELSE r.mod END,
                    CASE t.typtype WHEN 'd' THEN r.suffix ELSE '[]' END, r.depth + 1
                  FROM resolved r JOIN pg_type t ON t.oid = r.typ
                  WHERE t.typtype = 'd' OR t.typcategory = 'A' AND left(t.typname, 1) = '_')
                SELECT DISTINCT ON (r.num) a.attname, format_type(r.typ, r.mod) || r.suffix,
                  NOT (a.attnotnull OR t.typnotnull), a.atthasdef OR to_jsonb(a) ->> 'attidentity' <> '',
                  to_jsonb(a) ->> 'attgenerated' <> '', to_jsonb(a) ->> 'attidentity' = 'a',
                  EXISTS (SELECT 1 FROM pg_constraint k WHERE k.conrelid = r.rel AND k.contype = 'p' AND r.num = ANY (k.conkey))
                FROM resolved r JOIN pg_attribute a ON a.attrelid = r.rel AND a.attnum = r.num JOIN pg_type t ON t.oid = a.atttypid
                ORDER BY r.num, r.depth DESC""";
    }

    /** The key of a partition counts for its table too. A key to a partitioned table counts once. */
    @Override
    public String foreignKeysQuery() {
        return """
                SELECT concat(k.oid, ' ', c.oid), cn.nspname, c.relname, ca.attname, pn.nspname, p.relname, pa.attname,
                  k.condeferrable, k.confdeltype IN ('a', 'r')
                FROM pg_constraint k CROSS JOIN unnest(k.conkey, k.confkey) WITH ORDINALITY AS part (child, parent, n)
                JOIN pg_class c ON c.oid IN (k.conrelid, CAST(pg_partition_root(k.conrelid) AS oid))
                JOIN pg_namespace cn ON cn.oid = c.relnamespace
                JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = part.child
                JOIN pg_class p ON p.oid = k.confrelid
                JOIN pg_namespace pn ON pn.oid = p.relnamespace
                JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = part.parent
                WHERE k.contype = 'f'
                  AND NOT EXISTS (SELECT 1 FROM pg_constraint o WHERE o.oid = k.conparentid AND o.confrelid <> k.confrelid)
                ORDER BY part.n""";
    }

    @Override
    public String childTablesQuery() {
        return """
                SELECT cn.nspname, c.relname, pn.nspname, p.relname FROM pg_inherits i
                JOIN pg_class c ON c.oid = i.inhrelid JOIN pg_namespace cn ON cn.oid = c.relnamespace
                JOIN pg_class p ON p.oid = i.inhparent JOIN pg_namespace pn ON pn.oid = p.relnamespace
                WHERE p.relkind IN ('r', 'p', 'f') AND c.relpersistence <> 't'""";
    }

    @Override
    public Found read(Handle handle, TableName table, Omissions omissions) {
        String name = value(handle, "SELECT ?::regclass::oid", dialect.quote(table));
        execute(handle, TextSettings.applyLocally("('search_path', 'public'), " + TextSettings.rows(false)));
        List<ColumnDefinition> columns = handle.select(COLUMNS, name)
                .map((row, context) -> column(handle, row))
                .list();
        addAll(handle.select(OMITTED, name), omissions);
        return new Found(
                "",
                columns,
                handle.select(CONSTRAINTS, name, name)
                        .map((row, context) -> constraint(row))
                        .list());
    }

    private ColumnDefinition column(Handle handle, ResultSet row) throws SQLException {
        Sequence sequence = row.getString(10) == null ? null : sequence(handle, row);
        String value = sequence == null ? text(row, 7) : "";
        List<UserType> types = userTypes(handle, row.getLong(3));
        return new ColumnDefinition(
                text(row, 1),
                text(row, 2),
                row.getLong(4),
                text(row, 5),
                row.getBoolean(6),
                value,
                "",
                sequence,
                types);
    }

    private Sequence sequence(Handle handle, ResultSet row) throws SQLException {
        // A query for the last number of a sequence that has given none since it was set.
        String restarted = row.getString(13);
        long last = restarted == null
                ? row.getLong(12)
                : handle.select(restarted).mapTo(Long.class).findFirst().orElse(row.getLong(12));
        return new Sequence(
                Sequence.Kind.valueOf(text(row, 8)), unlessUsual(text(row, 9)), text(row, 10), text(row, 11), last);
    }

    List<UserType> userTypes(Handle handle, long type) {
        return type < FIRST_USER_OID
                ? List.of()
                : handle.select(USER_TYPES, type)
                        .map((row, context) ->
                                new UserType(row.getBoolean(1), unlessUsual(text(row, 2)), text(row, 3), text(row, 4)))
                        .list();
    }

    private Constraint constraint(ResultSet row) throws SQLException {
        Constraint.Kind kind = Constraint.Kind.valueOf(text(row, 1));
        String name = text(row, 2);
        String sql = text(row, 3);
        List<Token> tokens = SqlTokens.of(sql, syntax);
        List<Token> lists = tokens.stream().filter(Token::isGroup).toList();
        List<String> columns = kind == Constraint.Kind.CHECK
                ? List.of()
                : plainColumns(lists.get(0).inside());
        return switch (kind) {
            case FOREIGN_KEY ->
                new Constraint(
                        kind,
                        name,
                        columns,
                        sql.substring(lists.get(1).end()).strip(),
                        new Constraint.Parent(
                                unlessUsual(text(row, 4)),
                                text(row, 5),
                                plainColumns(lists.get(1).inside())));
            case INDEX, UNIQUE_INDEX -> {
                int using = SqlTokens.indexOf(tokens, "USING");
                boolean isPlain = tokens.get(using + 1).is("btree")
                        && (kind == Constraint.Kind.INDEX || SqlTokens.indexOf(tokens, "WHERE") < 0);
                yield new Constraint(
                        kind,
                        name,
                        isPlain ? columns : List.of(),
                        sql.substring(tokens.get(using).start()),
                        null);
            }
            default -> new Constraint(kind, name, columns, sql, null);
        };
    }

    @Override
    public void addOthers(Handle handle, String schema, Omissions omissions) {
        addAll(handle.select(OTHERS, schema), omissions);
    }

    @Override
    public String usualSchema() {
        return "public";
    }

    /** Servers that imitate Oracle or SQL Server have the schema sys. */
    @Override
    public Set<String> systemSchemas() {
        return Set.of("information_schema", "pg_catalog", "sys");
    }

    @Override
    public boolean isChunk(TableName child) {
        return "_timescaledb_internal".equals(child.schema());
    }

    @Override
    public boolean keepsJsonText(String type) {
        return type.equals("json");
    }

    /** A server that was restored from another's files has the same identifiers, and another start. */
    @Override
    public String databaseId(Handle handle) {
        return value(handle, "SELECT extract(epoch FROM pg_postmaster_start_time()) || '/' || current_database()");
    }

    @Override
    public String tableId(Handle handle, TableName table) {
        return value(handle, "SELECT to_regclass(?)::oid", dialect.quote(table));
    }

    /** The file of each partition, which TRUNCATE and a restore replace; the type of each column; and the policies that limit this user. */
    @Override
    public List<String> tableFacts(Handle handle, TableName table) {
        return handle.select("""
                        WITH t (id) AS (SELECT to_regclass(?))
                        SELECT 'file ' || relfilenode FROM t, pg_class WHERE oid = id
                        UNION ALL SELECT 'file ' || pg_relation_filenode(relid) FROM t, pg_partition_tree(id) WHERE isleaf
                        UNION ALL SELECT concat_ws(' ', 'column', attnum, atttypid, atttypmod) FROM t, pg_attribute
                          WHERE attrelid = id AND attnum > 0 AND NOT attisdropped
                        UNION ALL SELECT 'policies ' || CASE WHEN row_security_active(id)
                          THEN ARRAY(SELECT oid || ' ' || xmin FROM pg_policy WHERE polrelid = id ORDER BY oid)::text ELSE 'off' END FROM t""", dialect.quote(table)).mapTo(String.class).list();
    }

    @Override
    public Optional<String> lackedRightToCreate(Handle handle, TableName table) {
        return handle.select("""
                        SELECT format('CREATE ON %s TO %I', coalesce('SCHEMA ' || quote_ident(nspname), 'DATABASE ' || quote_ident(current_database())), current_user)
                        FROM coalesce(nullif(?, ''), current_schema()) wanted LEFT JOIN pg_namespace n ON nspname = wanted
                        WHERE NOT coalesce(has_schema_privilege(n.oid, 'CREATE'), has_database_privilege(current_database(), 'CREATE'))
                          AND (n.oid IS NOT NULL OR NOT EXISTS (SELECT 1 FROM pg_namespace WHERE nspname = lower(wanted)))""", Objects.toString(table.schema(), ""))
                .mapTo(String.class)
                .findFirst();
    }

    @Override
    public String typeName(Handle handle, String type) {
        return handle.select(
                        "SELECT format('%s.%I', typnamespace::regnamespace, typname) FROM pg_type WHERE oid::text = ?",
                        type)
                .mapTo(String.class)
                .findFirst()
                .orElse(type);
    }
}
