package dev.millrace.connector.jdbc.mysql;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.definition.Refill;
import dev.millrace.connector.jdbc.definition.SqlTokens;
import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.FailureKind;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** The catalog of MySQL and MariaDB. It reads SHOW CREATE TABLE: their information schemas differ, and quote defaults ambiguously. */
final class MySqlEngine extends Engine {

    /** Each of these words ends the clause of a column before it. */
    private static final Set<String> CLAUSES = Set.of(
            "CHARACTER",
            "COLLATE",
            "GENERATED",
            "NOT",
            "NULL",
            "DEFAULT",
            "ON",
            "AUTO_INCREMENT",
            "INVISIBLE",
            "COMMENT",
            "CHECK",
            "WITH",
            "WITHOUT");

    private static final Set<String> KEYS =
            Set.of("PRIMARY", "UNIQUE", "KEY", "FULLTEXT", "SPATIAL", "VECTOR", "CONSTRAINT", "PERIOD");
    private static final Pattern OPTIONS = Pattern.compile("DEFAULT CHARSET=\\w+( COLLATE=\\w+)?");
    private static final Pattern WIDEST_CHARSET = Pattern.compile("utf8mb4(_\\w+)?$");
    private static final Pattern NEXT_NUMBER = Pattern.compile(" AUTO_INCREMENT=(\\d{1,18}) ");
    private static final Pattern LENGTH = Pattern.compile("(?:var)?char\\((\\d+)\\)");

    /** Parentheses would make an expression of these. */
    private static final Pattern PLAIN_DEFAULT =
            Pattern.compile("(?i)-?[\\d.]+|current_timestamp(\\(\\d?\\))?|0x\\p{XDigit}+|[bx]'\\w*'");

    /** The column for decimals without a scale. Its zeros are no part of their values. */
    private static final String ANY_SCALE = "DECIMAL(65,30)";

    private static final int INDEXED_CHARACTERS_MAX = 768;
    private static final int USUAL_CHARACTERS = 255;
    private static final int PREFIX_CHARACTERS = 191;

    MySqlEngine(Dialect dialect) {
        super(dialect, new SqlTokens.Syntax("'\"`", true), OPTIONS);
    }

    /** Adds InnoDB's id of the table, which TRUNCATE and a restore renew. Only a user with the right PROCESS sees it. */
    @Override
    public List<String> tableFacts(Handle handle, TableName table) throws SQLException {
        List<String> facts = new ArrayList<>(super.tableFacts(handle, table));
        String version = handle.getConnection().getMetaData().getDatabaseProductVersion();
        String view = version.contains("MariaDB") || version.startsWith("5.") ? "INNODB_SYS_TABLES" : "INNODB_TABLES";
        try {
            handle.select(
                            "SELECT TABLE_ID FROM information_schema." + view
                                    + " WHERE NAME = CONCAT(COALESCE(?, DATABASE()), '/', ?)",
                            table.schema(),
                            table.table())
                    .mapTo(String.class)
                    .forEach(facts::add);
        } catch (JdbiException e) {
            if (!(e.getCause() instanceof SQLException cause && dialect.kindOf(cause) == FailureKind.DENIED)) {
                throw e;
            }
        }
        return facts;
    }

    @Override
    public String columnsQuery() {
        return """
                SELECT COLUMN_NAME, CONCAT(COLUMN_TYPE, IF(COLLATION_NAME IS NOT NULL AND COLUMN_COMMENT LIKE '%$TRIMMED', '$TRIMMED', '')),
                    IS_NULLABLE = 'YES', COLUMN_DEFAULT IS NOT NULL OR EXTRA LIKE '%auto_increment%',
                  EXTRA LIKE '%VIRTUAL%' OR EXTRA LIKE '%STORED%' OR EXTRA LIKE '%PERSISTENT%', FALSE, COLUMN_KEY = 'PRI'
                FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? ORDER BY ORDINAL_POSITION""".replace("$TRIMMED", MySqlTypes.TRIMMED);
    }

    @Override
    public String foreignKeysQuery() {
        return """
                SELECT CONCAT_WS(' ', k.TABLE_SCHEMA, k.TABLE_NAME, k.CONSTRAINT_NAME), k.TABLE_SCHEMA, k.TABLE_NAME, k.COLUMN_NAME,
                  k.REFERENCED_TABLE_SCHEMA, k.REFERENCED_TABLE_NAME, k.REFERENCED_COLUMN_NAME,
                  FALSE, r.DELETE_RULE IN ('RESTRICT', 'NO ACTION')
                FROM information_schema.KEY_COLUMN_USAGE k JOIN information_schema.REFERENTIAL_CONSTRAINTS r
                  ON r.CONSTRAINT_SCHEMA = k.CONSTRAINT_SCHEMA AND r.TABLE_NAME = k.TABLE_NAME AND r.CONSTRAINT_NAME = k.CONSTRAINT_NAME
                WHERE k.REFERENCED_TABLE_NAME IS NOT NULL ORDER BY k.ORDINAL_POSITION""";
    }

    /** The parts of a CREATE TABLE statement. */
    private record Shown(List<String> items, String options) {}

    private Shown show(Handle handle, TableName table) {
        String sql = handle.select("SHOW CREATE TABLE " + dialect.quote(table))
                .map((row, context) -> text(row, 2))
                .one();
        Token list = SqlTokens.of(sql, syntax).stream()
                .filter(Token::isGroup)
                .findFirst()
                .orElseThrow();
        return new Shown(SqlTokens.items(list.inside(), syntax), sql.substring(list.end()));
    }

    @Override
    public Found read(Handle handle, TableName table, Omissions omissions) {
        Shown shown = show(handle, table);
        Matcher options = OPTIONS.matcher(shown.options());
        String charset = options.find() ? options.group() : "";
        Matcher next = NEXT_NUMBER.matcher(shown.options());
        long last = next.find() ? Long.parseLong(next.group(1)) - 1 : 0;
        List<ColumnDefinition> columns = new ArrayList<>();
        List<Constraint> constraints = new ArrayList<>();
        for (String item : shown.items()) {
            List<Token> tokens = SqlTokens.of(item, syntax);
            if (!KEYS.contains(tokens.get(0).text())) {
                columns.add(column(
                        item,
                        tokens,
                        charset,
                        last,
                        clause -> omissions.add(
                                clause, table.table() + "." + tokens.get(0).name())));
            } else if (tokens.get(0).is("PERIOD") || tokens.get(0).is("VECTOR")) {
                omissions.add(tokens.get(0).is("PERIOD") ? "period of" : "vector index of", table.table());
            } else {
                Constraint constraint = constraint(item, tokens);
                if (tokens.get(tokens.size() - 1).text().contains("NOT ENFORCED")) {
                    omissions.add("check", constraint.name());
                    continue;
                }
                constraints.add(constraint);
                if (constraint.parent() == null
                        && !tokens.get(tokens.size() - 1).isGroup()) {
                    omissions.add("options of", constraint.name().isEmpty() ? table.table() : constraint.name());
                }
            }
        }
        Map.of("PARTITION BY", "partitioning of", "SYSTEM VERSIONING", "history of", " COMMENT=", "comments of")
                .entrySet()
                .stream()
                .filter(option -> shown.options().contains(option.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .forEach(kind -> omissions.add(kind, table.table()));
        if (!shown.options().contains("ENGINE=InnoDB") || shown.options().contains("ROW_FORMAT=")) {
            omissions.add("storage settings of", table.table());
        }
        addAll(
                handle.select(
                        "SELECT 'trigger', TRIGGER_NAME FROM information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = ? AND EVENT_OBJECT_TABLE = ?",
                        table.parts().get(0),
                        table.table()),
                omissions);
        return new Found(charset, columns, constraints);
    }

    private ColumnDefinition column(
            String sql, List<Token> tokens, String charset, long last, Consumer<String> omitted) {
        Map<String, String> clauses = clauses(sql, tokens);
        if (clauses.containsKey("GENERATED")) {
            omitted.accept("expression of generated column");
        }
        if (clauses.keySet().stream().anyMatch(clause -> clause.matches("/\\*!\\d+ SRID.*"))) {
            omitted.accept("SRID of");
        }
        if (clauses.containsKey("COMMENT")) {
            omitted.accept("comment of");
        }
        String type = clauses.getOrDefault("", "");
        // MariaDB's JSON is a long text with this check.
        boolean isJson = clauses.getOrDefault("CHECK", "").matches("CHECK \\(json_valid\\([^()]*\\)\\)")
                && type.equals("longtext");
        if (clauses.containsKey("CHECK") && !isJson) {
            omitted.accept("check of");
        }
        String collation = joined(clauses, "CHARACTER", "COLLATE");
        Matcher length = LENGTH.matcher(type);
        String defaultValue = clauses.getOrDefault("DEFAULT", "").replaceFirst("^DEFAULT ", "");
        return new ColumnDefinition(
                tokens.get(0).name(),
                isJson ? "json" : type,
                length.matches() ? Long.parseLong(length.group(1)) : 0,
                isJson || charset.endsWith(" " + collation.replace(' ', '=')) ? "" : collation,
                clauses.containsKey("NOT"),
                defaultValue.equals("NULL") ? "" : defaultValue,
                joined(clauses, "ON", "INVISIBLE"),
                clauses.containsKey("AUTO_INCREMENT") ? new Sequence(Sequence.Kind.IDENTITY, "", "", "", last) : null,
                List.of());
    }

    private static String joined(Map<String, String> clauses, String... names) {
        return Stream.of(names).filter(clauses::containsKey).map(clauses::get).collect(Collectors.joining(" "));
    }

    /** Returns the clauses after a column's name by their first word; the type has none. */
    private static Map<String, String> clauses(String sql, List<Token> tokens) {
        Map<String, String> clauses = new HashMap<>();
        String clause = "";
        int start = tokens.get(1).start();
        for (int i = 1; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            boolean continues =
                    i == 1 || tokens.get(i - 1).is("NOT") || tokens.get(i - 1).is("DEFAULT");
            if (token.isComment() || (!continues && CLAUSES.contains(token.text()))) {
                clause = token.text();
                start = token.start();
            }
            clauses.put(clause, sql.substring(start, token.end()));
            if (token.isComment() && token.text().contains("INVISIBLE")) {
                clauses.put("INVISIBLE", "INVISIBLE");
            }
        }
        return clauses;
    }

    private Constraint constraint(String sql, List<Token> tokens) {
        List<Token> lists = tokens.stream().filter(Token::isGroup).toList();
        Token first = lists.get(0);
        List<String> columns = plainColumns(first.inside());
        if (tokens.get(0).is("CONSTRAINT") && tokens.get(2).is("FOREIGN")) {
            int parent = tokens.indexOf(lists.get(1)) - 1;
            String database =
                    tokens.get(parent - 1).is(".") ? tokens.get(parent - 2).name() : "";
            return new Constraint(
                    Constraint.Kind.FOREIGN_KEY,
                    tokens.get(1).name(),
                    columns,
                    sql.substring(lists.get(1).end()).strip(),
                    new Constraint.Parent(
                            database,
                            tokens.get(parent).name(),
                            plainColumns(lists.get(1).inside())));
        }
        if (tokens.get(0).is("CONSTRAINT")) {
            return new Constraint(
                    Constraint.Kind.CHECK, tokens.get(1).name(), List.of(), "CHECK " + first.text(), null);
        }
        if (tokens.get(0).is("PRIMARY")) {
            return new Constraint(Constraint.Kind.PRIMARY_KEY, "", columns, "PRIMARY KEY " + first.text(), null);
        }
        Constraint.Kind kind = Constraint.Kind.valueOf(
                tokens.get(0).is("KEY") ? "INDEX" : tokens.get(0).text() + "_INDEX");
        boolean isPlain = kind == Constraint.Kind.INDEX || kind == Constraint.Kind.UNIQUE_INDEX;
        return new Constraint(
                kind, tokens.get(tokens.indexOf(first) - 1).name(), isPlain ? columns : List.of(), first.text(), null);
    }

    @Override
    public void addOthers(Handle handle, String schema, Omissions omissions) {

        addAll(handle.select("""
                            SELECT LOWER(ROUTINE_TYPE), ROUTINE_NAME FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = ?
                            UNION ALL SELECT 'event', EVENT_NAME FROM information_schema.EVENTS WHERE EVENT_SCHEMA = ?""", schema, schema), omissions);
    }

    /** Only utf8mb4 holds the text of all other character sets. */
    @Override
    public String wholeType(ColumnDefinition column, String tableOptions) {
        Matcher widest = WIDEST_CHARSET.matcher(column.collation().isEmpty() ? tableOptions : column.collation());
        return column.type().matches("(var)?char.*|\\w*text") && widest.find()
                ? column.type() + " CHARACTER SET utf8mb4"
                        + (widest.group(1) == null ? "" : " COLLATE " + widest.group())
                : column.type();
    }

    @Override
    public boolean columnsIgnoreCase() {
        return true;
    }

    /** Other engines have no transactions. */
    @Override
    public String tableOptions() {
        return " ENGINE=InnoDB";
    }

    /** Both servers have this collation, and it takes no two letters for one. */
    @Override
    public String plainOptions() {
        return "DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin";
    }

    @Override
    public String defaultClause(String expression) {
        boolean isPlain = PLAIN_DEFAULT.matcher(expression).matches()
                || SqlTokens.of(expression, syntax).size() == 1;
        return isPlain ? " DEFAULT " + expression : super.defaultClause(expression);
    }

    /** Older servers would store the present time for null in a plain timestamp. */
    @Override
    public String nullClause(String type) {
        return type.startsWith("timestamp") ? " NULL" : "";
    }

    @Override
    public String currentTimestamp() {
        return "CURRENT_TIMESTAMP(6)";
    }

    @Override
    public @Nullable String indexedText(long length) {
        return length <= INDEXED_CHARACTERS_MAX
                ? MySqlDialect.exactText(length == 0 ? USUAL_CHARACTERS : length)
                : null;
    }

    @Override
    public @Nullable String longestIndexedText() {
        return indexedText(INDEXED_CHARACTERS_MAX);
    }

    @Override
    public String indexPart(TableColumn column) {
        return super.indexPart(column)
                + (column.type().name().matches("\\w*(TEXT|BLOB)") ? "(" + PREFIX_CHARACTERS + ")" : "");
    }

    @Override
    public @Nullable String sequenceClause(String column, Sequence sequence, boolean own, List<String> key) {
        return key.indexOf(column) == 0 ? " AUTO_INCREMENT" : null;
    }

    /** Inserts move the counter themselves. */
    @Override
    public void moveSequence(
            Handle handle, TableName table, String column, Sequence sequence, LongSummaryStatistics used) {
        long last = used.getMax();
        if (last > sequence.last() && last < Long.MAX_VALUE) {
            Matcher next = NEXT_NUMBER.matcher(show(handle, table).options());
            if (!next.find() || Long.parseLong(next.group(1)) <= last) {
                execute(handle, "ALTER TABLE " + dialect.quote(table) + " AUTO_INCREMENT = " + (last + 1));
            }
        }
    }

    /** With its own check, the server would copy the whole table for each key. It still gives the reason for a refusal. */
    @Override
    public void addForeignKey(Handle handle, String statement, String orphans) {
        String checks = value(handle, "SELECT @@foreign_key_checks + 0");
        execute(handle, "SET foreign_key_checks = " + (texts(handle, orphans).isEmpty() ? 0 : 1));
        try {
            execute(handle, statement);
        } finally {
            execute(handle, "SET foreign_key_checks = " + checks);
        }
    }

    @Override
    public String drop(TableName table, Constraint constraint) {
        String words = switch (constraint.kind()) {
            case FOREIGN_KEY -> "FOREIGN KEY";
            case CHECK -> "CONSTRAINT";
            default -> "INDEX";
        };
        return "ALTER TABLE " + dialect.quote(table) + " DROP " + words + " " + dialect.quote(constraint.name());
    }

    /** Returns a column's name and definition. MODIFY drops each part of it that it does not repeat. */
    String shown(Handle handle, TableName table, String column) {
        for (String item : show(handle, table).items()) {
            Token first = SqlTokens.of(item, syntax).get(0);
            if (first.name().equals(column) && !KEYS.contains(first.text())) {
                return item;
            }
        }
        throw new ConnectionException(new SQLTransientException("table " + table + " has just lost a column"));
    }

    @Override
    public String allowNull(Handle handle, TableName table, String column) {
        return "ALTER TABLE " + dialect.quote(table) + " MODIFY "
                + shown(handle, table, column).replaceFirst(" NOT NULL", " NULL");
    }

    @Override
    public void widen(Handle handle, TableName table, TableColumn column, String type) {
        String name = dialect.quote(column.name());
        String item = shown(handle, table, column.name());
        Map<String, String> clauses = clauses(item, SqlTokens.of(item, syntax));
        boolean isText = type.matches("(?is)\\w*(CHAR|TEXT|ENUM|SET)\\b.*");
        String collation = !isText || type.contains("CHARACTER SET") ? "" : joined(clauses, "CHARACTER", "COLLATE");
        boolean trims = isText && column.type().name().equals(ANY_SCALE);
        if (trims) {
            clauses.put(
                    "COMMENT",
                    clauses.getOrDefault("COMMENT", "COMMENT ''").replaceFirst("'$", MySqlTypes.TRIMMED + "'"));
        }
        String rest =
                joined(clauses, "NOT", "NULL", "DEFAULT", "ON", "AUTO_INCREMENT", "INVISIBLE", "COMMENT", "CHECK");
        execute(handle, String.join(" ", "ALTER TABLE", dialect.quote(table), "MODIFY", name, type, collation, rest));
        if (trims) {
            trimZeros(handle, table, column, type);
        }
    }

    @Override
    public void refill(Handle handle, List<Refill> refills) {
        new RenamingRefill(this, handle).run(refills);
    }

    /** Returns the definition of a staging table's column, with the comment and NOT NULL that it keeps from the table. */
    String refilled(Handle handle, Refill refill, String column) {
        String item = shown(handle, refill.staging(), column);
        Map<String, String> clauses = clauses(item, SqlTokens.of(item, syntax));
        if (refill.keptRequired().contains(column)) {
            String rest = joined(clauses, "DEFAULT", "ON", "INVISIBLE", "COMMENT", "CHECK");
            String type = joined(clauses, "", "CHARACTER", "COLLATE");
            item = String.join(" ", dialect.quote(column), type, "NOT NULL", rest.replaceFirst("^DEFAULT NULL\\b", ""));
        }
        if (refill.adds(column) || clauses.containsKey("COMMENT")) {
            return item;
        }
        String old = shown(handle, refill.table(), column);
        String comment = joined(clauses(old, SqlTokens.of(old, syntax)), "COMMENT");
        String check = clauses.getOrDefault("CHECK", ""); // MariaDB wants it last.
        return String.join(
                " ", item.substring(0, item.length() - check.length()), comment.replace(MySqlTypes.TRIMMED, ""), check);
    }

    /** Returns the definitions of a table's columns, indexes and constraints. */
    List<String> items(Handle handle, TableName table) {
        return show(handle, table).items();
    }

    /** Gives an empty table its earlier {@link #items} back, after a change of its columns and indexes. */
    void redefine(Handle handle, TableName table, List<String> earlier) {
        List<String> present = items(handle, table);
        if (present.equals(earlier)) {
            return;
        }
        Map<String, String> surplus = new HashMap<>();
        present.forEach(item -> surplus.put(designation(item), item));
        var changes = new StringJoiner(", ", "ALTER TABLE " + dialect.quote(table) + " ", "");
        String place = " FIRST";
        for (String item : earlier) {
            Token first = SqlTokens.of(item, syntax).get(0);
            if (!KEYS.contains(first.text())) {
                changes.add((surplus.remove(designation(item)) == null ? "ADD " : "MODIFY ") + item + place);
                place = " AFTER " + first.text();
            } else if (!surplus.remove(designation(item), item)) {
                changes.add("ADD " + item);
            }
        }
        surplus.keySet().forEach(designation -> changes.add("DROP " + designation));
        execute(handle, changes.toString());
    }

    /** Returns the words by which DROP names an item, such as {@code KEY `by_mail`}. */
    private String designation(String item) {
        List<Token> tokens = SqlTokens.of(item, syntax);
        return switch (tokens.get(0).text()) {
            case "PRIMARY", "KEY", "CONSTRAINT" ->
                item.substring(0, tokens.get(1).end());
            case "UNIQUE", "FULLTEXT", "SPATIAL", "VECTOR" ->
                "KEY " + tokens.get(2).text();
            default -> tokens.get(0).text();
        };
    }

    /** Returns a table's foreign keys, as clauses without their names. */
    List<String> foreignKeys(Handle handle, TableName table) {
        List<String> keys = new ArrayList<>();
        for (String item : show(handle, table).items()) {
            List<Token> tokens = SqlTokens.of(item, syntax);
            if (tokens.get(0).is("CONSTRAINT") && tokens.get(2).is("FOREIGN")) {
                keys.add(item.substring(tokens.get(2).start()));
            }
        }
        return keys;
    }

    /** ALTER TABLE commits by itself, so the decimals may still have all 30 places. */
    @Override
    public void finishWidening(Handle handle, TableName table, TableColumn column) {
        if (column.type().isText() && dialect.types().trimsDecimalText(column.type())) {
            String isPadded = dialect.quote(column.name()) + " REGEXP '^-?[0-9]+[.][0-9]{29}0$'";
            execute(handle, trimming(table, column) + " WHERE " + isPadded);
        }
    }

    @Override
    public Set<String> systemSchemas() {
        return Set.of("information_schema", "mysql", "performance_schema", "sys");
    }

    /** MariaDB reports the type of such a column as longtext. */
    @Override
    public boolean keepsJsonText(String type) {
        return !type.equals("json");
    }

    @Override
    public String differsFromDefault(ColumnDefinition column, String constant) {
        return "NOT (%1$s <=> DEFAULT(%1$s))".formatted(dialect.quote(column.name()));
    }
}
