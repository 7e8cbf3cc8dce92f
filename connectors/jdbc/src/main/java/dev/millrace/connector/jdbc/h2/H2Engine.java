package dev.millrace.connector.jdbc.h2;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.definition.Refill;
import dev.millrace.connector.jdbc.definition.SqlTokens;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.UUID;
import org.jdbi.v3.core.Handle;

/** The catalog of H2. A column of a domain has the domain's type. */
final class H2Engine extends Engine {

    private static final String COLUMNS = """
            SELECT COLUMN_NAME, DATA_TYPE_SQL(TABLE_SCHEMA, TABLE_NAME, 'TABLE', DTD_IDENTIFIER),
              CASE WHEN UPPER(DATA_TYPE) LIKE 'CHARACTER%' AND CHARACTER_MAXIMUM_LENGTH < 1000000000 THEN CHARACTER_MAXIMUM_LENGTH END,
              IS_NULLABLE = 'NO', COLUMN_DEFAULT, 'ON UPDATE ' || COLUMN_ON_UPDATE,
              CASE IDENTITY_GENERATION WHEN 'ALWAYS' THEN 'IDENTITY_ALWAYS' WHEN 'BY DEFAULT' THEN 'IDENTITY' END, IDENTITY_BASE - 1
            FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? ORDER BY ORDINAL_POSITION""";

    private static final String CONSTRAINTS = """
            WITH LISTS (SCHEMA_NAME, NAME, TABLE_NAME, NAMES) AS (
              SELECT CONSTRAINT_SCHEMA, CONSTRAINT_NAME, TABLE_NAME, LISTAGG(QUOTE_IDENT(COLUMN_NAME), ', ') WITHIN GROUP (ORDER BY ORDINAL_POSITION)
              FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE GROUP BY CONSTRAINT_SCHEMA, CONSTRAINT_NAME, TABLE_NAME)
            SELECT CASE T.CONSTRAINT_TYPE WHEN 'UNIQUE' THEN 'UNIQUE_KEY' ELSE REPLACE(T.CONSTRAINT_TYPE, ' ', '_') END, T.CONSTRAINT_NAME, L.NAMES,
              COALESCE('CHECK (' || C.CHECK_CLAUSE || ')', 'ON UPDATE ' || R.UPDATE_RULE || ' ON DELETE ' || R.DELETE_RULE),
              P.SCHEMA_NAME, P.TABLE_NAME, (
                SELECT LISTAGG(QUOTE_IDENT(B.COLUMN_NAME), ', ') WITHIN GROUP (ORDER BY A.ORDINAL_POSITION)
                FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE A JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE B ON B.ORDINAL_POSITION = A.POSITION_IN_UNIQUE_CONSTRAINT
                WHERE A.CONSTRAINT_SCHEMA = T.CONSTRAINT_SCHEMA AND A.CONSTRAINT_NAME = T.CONSTRAINT_NAME
                  AND B.CONSTRAINT_SCHEMA = P.SCHEMA_NAME AND B.CONSTRAINT_NAME = P.NAME)
            FROM INFORMATION_SCHEMA.TABLE_CONSTRAINTS T
            LEFT JOIN LISTS L ON L.SCHEMA_NAME = T.CONSTRAINT_SCHEMA AND L.NAME = T.CONSTRAINT_NAME
            LEFT JOIN INFORMATION_SCHEMA.CHECK_CONSTRAINTS C ON C.CONSTRAINT_SCHEMA = T.CONSTRAINT_SCHEMA AND C.CONSTRAINT_NAME = T.CONSTRAINT_NAME
            LEFT JOIN INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R ON R.CONSTRAINT_SCHEMA = T.CONSTRAINT_SCHEMA AND R.CONSTRAINT_NAME = T.CONSTRAINT_NAME
            LEFT JOIN LISTS P ON P.SCHEMA_NAME = R.UNIQUE_CONSTRAINT_SCHEMA AND P.NAME = R.UNIQUE_CONSTRAINT_NAME
            WHERE T.TABLE_SCHEMA = ? AND T.TABLE_NAME = ? ORDER BY 2""";

    private static final String INDEXES = """
            SELECT CASE WHEN MAX(C.IS_UNIQUE) THEN 'UNIQUE_INDEX' ELSE 'INDEX' END, I.INDEX_NAME,
              LISTAGG(QUOTE_IDENT(C.COLUMN_NAME), ', ') WITHIN GROUP (ORDER BY C.ORDINAL_POSITION), NULL, NULL, NULL, NULL
            FROM INFORMATION_SCHEMA.INDEXES I JOIN INFORMATION_SCHEMA.INDEX_COLUMNS C ON C.INDEX_SCHEMA = I.INDEX_SCHEMA AND C.INDEX_NAME = I.INDEX_NAME
            WHERE I.TABLE_SCHEMA = ? AND I.TABLE_NAME = ? AND NOT I.IS_GENERATED GROUP BY I.INDEX_NAME ORDER BY 2""";

    private static final String OMITTED = """
            SELECT 'trigger', TRIGGER_NAME FROM INFORMATION_SCHEMA.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = ? AND EVENT_OBJECT_TABLE = ?
            UNION SELECT CASE WHEN DOMAIN_NAME IS NULL THEN 'expression of generated column' ELSE 'domain of' END, TABLE_NAME || '.' || COLUMN_NAME
            FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? AND (IS_GENERATED = 'ALWAYS' OR DOMAIN_NAME IS NOT NULL)""";

    H2Engine(Dialect dialect) {
        super(dialect, new SqlTokens.Syntax("'\"`", false));
    }

    /** KEY_COLUMN_USAGE keeps the former name of a renamed column. */
    @Override
    public String columnsQuery() {
        return """
                SELECT C.COLUMN_NAME, DATA_TYPE_SQL(C.TABLE_SCHEMA, C.TABLE_NAME, 'TABLE', C.DTD_IDENTIFIER), C.IS_NULLABLE = 'YES',
                  C.COLUMN_DEFAULT IS NOT NULL OR C.IS_IDENTITY = 'YES', C.IS_GENERATED = 'ALWAYS', C.IDENTITY_GENERATION = 'ALWAYS',
                  C.COLUMN_NAME IN (
                    SELECT K.COLUMN_NAME FROM INFORMATION_SCHEMA.INDEXES I JOIN INFORMATION_SCHEMA.INDEX_COLUMNS K
                      ON K.TABLE_SCHEMA = ?1 AND K.TABLE_NAME = ?2 AND K.INDEX_NAME = I.INDEX_NAME
                    WHERE I.TABLE_SCHEMA = ?1 AND I.TABLE_NAME = ?2 AND I.INDEX_TYPE_NAME = 'PRIMARY KEY')
                FROM INFORMATION_SCHEMA.COLUMNS C WHERE C.TABLE_SCHEMA = ?1 AND C.TABLE_NAME = ?2 ORDER BY C.ORDINAL_POSITION""";
    }

    @Override
    public String foreignKeysQuery() {
        return """
                SELECT CONCAT(R.CONSTRAINT_SCHEMA, ' ', R.CONSTRAINT_NAME), C.TABLE_SCHEMA, C.TABLE_NAME, C.COLUMN_NAME,
                  P.TABLE_SCHEMA, P.TABLE_NAME, P.COLUMN_NAME, FALSE, R.DELETE_RULE IN ('RESTRICT', 'NO ACTION')
                FROM INFORMATION_SCHEMA.REFERENTIAL_CONSTRAINTS R
                JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE C
                  ON C.CONSTRAINT_SCHEMA = R.CONSTRAINT_SCHEMA AND C.CONSTRAINT_NAME = R.CONSTRAINT_NAME
                JOIN INFORMATION_SCHEMA.KEY_COLUMN_USAGE P ON P.CONSTRAINT_SCHEMA = R.UNIQUE_CONSTRAINT_SCHEMA
                  AND P.CONSTRAINT_NAME = R.UNIQUE_CONSTRAINT_NAME AND P.ORDINAL_POSITION = C.POSITION_IN_UNIQUE_CONSTRAINT
                ORDER BY C.ORDINAL_POSITION""";
    }

    @Override
    public Found read(Handle handle, TableName table, Omissions omissions) {
        Object[] name = {table.parts().get(0), table.table()};
        List<ColumnDefinition> columns = handle.select(COLUMNS, name)
                .map((row, context) -> new ColumnDefinition(
                        text(row, 1),
                        text(row, 2),
                        row.getLong(3),
                        "",
                        row.getBoolean(4),
                        text(row, 5).equals("NULL") ? "" : text(row, 5),
                        text(row, 6),
                        row.getString(7) == null
                                ? null
                                : new Sequence(Sequence.Kind.valueOf(text(row, 7)), "", "", "", row.getLong(8)),
                        List.of()))
                .list();
        List<Constraint> constraints = new ArrayList<>();
        for (String query : List.of(CONSTRAINTS, INDEXES)) {
            handle.select(query, name).map((row, context) -> constraint(row)).forEach(constraints::add);
        }
        addAll(handle.select(OMITTED, name[0], name[1], name[0], name[1]), omissions);
        return new Found("", columns, constraints);
    }

    /** H2's own names, such as CONSTRAINT_4, could be taken in another database. */
    private Constraint constraint(ResultSet row) throws SQLException {
        return new Constraint(
                Constraint.Kind.valueOf(text(row, 1)),
                text(row, 2).matches("CONSTRAINT_\\p{XDigit}+") ? "" : text(row, 2),
                plainColumns(text(row, 3)),
                text(row, 4),
                row.getString(6) == null
                        ? null
                        : new Constraint.Parent(unlessUsual(text(row, 5)), text(row, 6), plainColumns(text(row, 7))));
    }

    @Override
    public void addOthers(Handle handle, String schema, Omissions omissions) {

        addAll(handle.select("""
                            SELECT 'function', ROUTINE_NAME FROM INFORMATION_SCHEMA.ROUTINES WHERE ROUTINE_SCHEMA = ?
                            UNION SELECT 'sequence', SEQUENCE_NAME FROM INFORMATION_SCHEMA.SEQUENCES WHERE SEQUENCE_SCHEMA = ?""", schema, schema), omissions);
    }

    @Override
    public String usualSchema() {
        return "PUBLIC";
    }

    /** The mode for PostgreSQL's clients adds its catalog. */
    @Override
    public Set<String> systemSchemas() {
        return Set.of("information_schema", "pg_catalog");
    }

    /** A database may fold its names to lower case. */
    @Override
    protected String unlessUsual(String schema) {
        return schema.equalsIgnoreCase(usualSchema()) ? "" : schema;
    }

    @Override
    public String databaseId(Handle handle) {
        String path = value(handle, "SELECT COALESCE(DATABASE_PATH(), DATABASE())");
        return UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** MERGE can't write a column that is always generated. */
    @Override
    public String sequenceClause(String column, Sequence sequence, boolean own, List<String> key) {
        return " GENERATED BY DEFAULT AS IDENTITY";
    }

    @Override
    public void moveSequence(
            Handle handle, TableName table, String column, Sequence sequence, LongSummaryStatistics used) {
        long last = used.getMax();
        boolean isBehind = handle.select("""
                        SELECT IDENTITY_INCREMENT > 0 AND IDENTITY_BASE <= ? FROM INFORMATION_SCHEMA.COLUMNS
                        WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? AND COLUMN_NAME = ?""", last, table.parts().get(0), table.table(), column)
                .mapTo(boolean.class)
                .one();
        if (isBehind) {
            execute(handle, alter(table, column) + " RESTART WITH " + (last + 1));
        }
    }

    /** H2 would make a JSON string of the text. */
    @Override
    public boolean takesJsonDefaults() {
        return false;
    }

    /** Each statement commits, so the other sessions are paused meanwhile. Only an administrator may do that. */
    @Override
    public void refill(Handle handle, List<Refill> refills) throws SQLException {
        boolean isAdmin = !value(
                        handle,
                        "SELECT 1 FROM INFORMATION_SCHEMA.USERS WHERE IS_ADMIN AND UPPER(USER_NAME) = UPPER(CURRENT_USER)")
                .isEmpty();
        if (isAdmin) {
            execute(handle, "SET EXCLUSIVE 1");
        } else {
            Code.INCOMPLETE_TARGET.warn(
                    "A table is empty for a moment while its columns change, since the sink's user is no administrator of H2.");
        }
        try {
            super.refill(handle, refills);
            execute(handle, "COMMIT");
        } finally {
            if (isAdmin) {
                execute(handle, "SET EXCLUSIVE 0");
            }
        }
    }
}
