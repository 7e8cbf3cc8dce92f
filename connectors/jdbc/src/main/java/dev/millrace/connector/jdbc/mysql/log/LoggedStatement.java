package dev.millrace.connector.jdbc.mysql.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.connector.jdbc.sql.TableName;
import java.io.IOException;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells what a statement of the log may have done. It parses little, and errs toward more tables. */
final class LoggedStatement {

    /** The first one that matches the beginning of a statement holds. */
    enum Kind {
        BEGIN("BEGIN$"),
        COMMIT("COMMIT$"),
        ROLLBACK("ROLLBACK$"),
        ROLLBACK_TO_SAVEPOINT("ROLLBACK TO"),
        XA_START("XA START"),
        XA_END("XA END (\\S+)"),
        XA_COMMIT("XA COMMIT (\\S+)"),
        XA_ROLLBACK("XA ROLLBACK (\\S+)"),
        /** Amazon RDS logs its own heartbeats as statements. */
        HARMLESS(
                "$|(SAVEPOINT|RELEASE|GRANT|REVOKE|FLUSH|OPTIMIZE|ANALYZE TABLES?|SET (PASSWORD|DEFAULT)|DROP TEMPORARY"
                        + "|(CREATE( OR REPLACE)?|ALTER|DROP|RENAME) (USER|ROLE))\\b|(INSERT INTO|DELETE FROM) mysql\\.rds_"),
        TRUNCATE("TRUNCATE (?:TABLE\\b\\s*)?+" + Names.TABLE + "[\\s;]*$"),
        /** Its query may call a function that writes. */
        CREATE_FROM_QUERY("CREATE (OR REPLACE )?(TEMPORARY )?TABLE\\b(?:'[^']*+'|`[^`]*+`|(?!\\bSELECT\\b).)*+SELECT"),
        CREATE_TABLE("CREATE TABLE (?:IF NOT EXISTS )?+" + Names.TABLE + "\\s*(\\(|LIKE\\b)"),
        KEEPS_ROWS(
                "(CREATE( OR REPLACE)?|ALTER|DROP) (ALGORITHM|DEFINER|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|TEMPORARY"
                        + "|((UNIQUE|FULLTEXT|SPATIAL) )?INDEX(?! .?PRIMARY))\\b"),
        /** It changes only defaults to plain values, or the table's comment. */
        KEEPS_VALUES(
                "ALTER (ONLINE )?TABLE " + Names.TABLE + "(\\s*+(ALTER (COLUMN )?+" + Names.PART
                        + " (DROP DEFAULT|SET DEFAULT)|COMMENT)[\\s=]*+('(?:[^'\\\\]|'')*+'|[-\\w.]++)?+\\s*+(,|[\\s;]*+$))++$"),
        /** New ranges must cover those that they replace. New lists need not, and the server then drops rows. */
        NEW_PARTITION("ALTER (ONLINE )?TABLE " + Names.TABLE + " ((ALGORITHM|LOCK)[\\s=]++\\w++\\s*,\\s*)*+"
                + "(ADD PARTITION|REORGANIZE PARTITION [^(]++\\(\\s*PARTITION \\S++ VALUES LESS THAN)\\b"),
        DEFINITION("(CREATE|ALTER|DROP|RENAME|TRUNCATE|REPAIR)\\b"),
        /** Triggers, views and functions can lead it to any table. */
        WRITE("");

        private final Pattern start;

        Kind(String start) {
            this.start = Pattern.compile("(?is)" + start.replace(" ", "\\s++"));
        }
    }

    /** The last status variable of an ALTER TABLE that MariaDB logs at its start too, under {@code binlog_alter_two_phase}. */
    private static final int STARTS_ALTER = 0x8202;

    private static final Pattern VERSIONED_COMMENT = Pattern.compile("(?s)/\\*M?!\\d*+(.*?)\\*/");
    private static final Pattern PREFIX =
            Pattern.compile("(?is)^(?:\\s++|/\\*.*?\\*/|(?:#|--)[^\\n]*+|SET\\s+STATEMENT\\s.*?\\sFOR\\b)*+");
    private static final Pattern SEPARATORS = Pattern.compile("[\\x00-\\x7F&&[^\\w$]]+");

    private final String database;
    private final String sql;
    private final Kind kind;

    /** The log has the text in its client's character set, so names beyond ASCII may be unrecognizable. */
    private final boolean isGarbled;

    private final boolean isUnfinished;

    LoggedStatement(String database, String text) {
        this(database, text, false);
    }

    private LoggedStatement(String database, String text, boolean isUnfinished) {
        this.isUnfinished = isUnfinished;
        this.database = database;
        sql = PREFIX.matcher(VERSIONED_COMMENT.matcher(text).replaceAll(" $1 ")).replaceFirst("");
        isGarbled = sql.indexOf(0xFFFD) >= 0;
        Kind found = Stream.of(Kind.values())
                .filter(each -> each.start.matcher(sql).lookingAt())
                .findFirst()
                .orElseThrow();
        kind = isGarbled && (found == Kind.TRUNCATE || found == Kind.CREATE_TABLE) ? Kind.DEFINITION : found;
    }

    static LoggedStatement of(Event event) throws IOException {
        Bytes in = event.body().ahead(8);
        int databaseBytes = in.integer(1);
        in.skip(2);
        Bytes variables = in.slice(in.integer(2));
        boolean isUnfinished = variables.remaining() >= 2
                && variables.ahead(variables.remaining() - 2).bigEndian(2) == STARTS_ALTER;
        String database = in.slice(databaseBytes).text(UTF_8);
        in.skip(1);
        return new LoggedStatement(
                database, (event.type() == Event.COMPRESSED_QUERY ? in.inflated() : in).text(UTF_8), isUnfinished);
    }

    Kind kind() {
        return kind;
    }

    /** Returns the table or the XA transaction that the kind's pattern has found. */
    String subject() {
        return kind.start.matcher(sql).results().findFirst().orElseThrow().group(1);
    }

    TableName table() {
        return table(subject());
    }

    /** Returns the table that a name in this statement stands for. */
    TableName table(String name) {
        return Names.table(name, database);
    }

    /** Returns the text without the comments before it. */
    String sql() {
        return sql;
    }

    /** Returns whether the text is exact, and the rows behind it in the log have its effect. */
    boolean isLiteral() {
        return !isGarbled && !isUnfinished;
    }

    /** Returns whether an existing table may have other columns afterwards. A plain CREATE TABLE leaves such a table alone. */
    boolean mayReplaceColumns() {
        return kind == Kind.DEFINITION || kind == Kind.CREATE_FROM_QUERY;
    }

    /** Returns a test of whether the statement may name a table. */
    Predicate<TableName> mayName() {
        Predicate<String> has = mayHaveWord();
        return table -> has.test(table.table())
                && (database.equalsIgnoreCase(table.parts().get(0))
                        || has.test(table.parts().get(0)));
    }

    /** Returns a test of whether a name or a keyword may be in the statement. */
    Predicate<String> mayHaveWord() {
        String words = words(sql);
        return name -> words.contains(words(name)) || (isGarbled && name.chars().anyMatch(c -> c > 0x7F));
    }

    private static String words(String text) {
        return SEPARATORS.matcher(" " + text.toLowerCase(Locale.ROOT) + " ").replaceAll(" ");
    }
}
