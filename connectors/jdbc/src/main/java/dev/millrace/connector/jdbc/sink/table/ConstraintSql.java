package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.table.Constraint;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.HandleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the statements that give a table its source's constraints.
 *
 * @param own whether the source's SQL may be used unchanged, which requires the same kind of database
 */
record ConstraintSql(Engine engine, boolean own) {

    private static final Pattern RULE =
            Pattern.compile("ON (UPDATE|DELETE) (CASCADE|RESTRICT|NO ACTION|SET NULL|SET DEFAULT)(?! \\()");

    private static final Pattern OPTIONS =
            Pattern.compile("COLLATE|MATCH FULL|DEFERRABLE|NOT DISTINCT|SET (NULL|DEFAULT) \\(|`\\(\\d+\\)");

    private static final int NAME_CHARACTERS_KEPT = 13;

    /**
     * Returns the names to try for a constraint, in order: its name in the source, if that is usable, and then a name that starts with the table's name.
     *
     * <p>If the sink does not use the source's SQL, the source's name is usable only if it has an underscore and is not the name of one of the constraint's
     * columns. The reason is that MySQL names an index after its column, such as {@code customer}. In other databases, that name could collide with a table.
     */
    List<String> names(Constraint constraint, String table) {
        String name = constraint.name();
        String suffix = switch (constraint.kind()) {
            case FOREIGN_KEY -> "fkey";
            case CHECK -> "check_" + Integer.toHexString(constraint.sql().hashCode());
            default -> constraint.kind().refusesRows() ? "key" : "idx";
        };
        String end = name.isEmpty()
                ? Stream.concat(constraint.columns().stream(), Stream.of(suffix))
                        .collect(Collectors.joining("_"))
                : name;
        String longer = fitting(engine, table, table + "_" + end);
        boolean keepsName = !name.isEmpty()
                && engine.dialect().tooLong(name) == null
                && (own || (name.contains("_") && !constraint.columns().contains(name)));
        return keepsName ? List.of(name, longer) : List.of(longer);
    }

    /** Returns {@code name} if the database allows its length; else the start of the table's name with a hash of {@code name}. */
    static String fitting(Engine engine, String table, String name) {
        int kept = table.offsetByCodePoints(0, Math.min(NAME_CHARACTERS_KEPT, table.codePointCount(0, table.length())));
        String cut = table.substring(0, kept) + "_" + Integer.toHexString(name.hashCode());
        return engine.dialect().tooLong(name) == null ? name : cut;
    }

    /** Returns the work that adds a constraint; null if its statement can't be written, for example because the table lacks one of its columns. */
    @Nullable
    HandleConsumer<SQLException> addition(
            Constraint constraint, String name, Catalog.Table table, Catalog.@Nullable Table parent) {
        if (parent != null) {
            return addForeignKey(constraint, name, table, parent);
        }
        String statement = add(constraint, name, table);
        return statement == null ? null : handle -> Engine.execute(handle, statement);
    }

    /**
     * Returns whether the sink leaves out an option such as COLLATE or DEFERRABLE when it adds a constraint. Without the option, the constraint may refuse
     * different rows than it does in the source.
     */
    boolean losesOptions(Constraint constraint) {
        return constraint.kind().refusesRows()
                && ownSql(constraint) == null
                && OPTIONS.matcher(constraint.sql()).find();
    }

    private @Nullable String add(Constraint constraint, String name, Catalog.Table table) {
        Dialect dialect = engine.dialect();
        Constraint.Kind kind = constraint.kind();
        List<TableColumn> columns = columns(constraint.columns(), table);
        String sql = ownSql(constraint);
        if (sql == null && columns.isEmpty()) {
            return null;
        }
        if ((kind == Constraint.Kind.CHECK || kind == Constraint.Kind.UNIQUE_KEY) && engine.addsConstraints()) {
            return alter(table.name(), name, sql == null ? "UNIQUE " + list(Dialect.names(columns)) : sql);
        }
        if (sql == null) {
            sql = kind.refusesRows()
                    ? list(Dialect.names(columns))
                    : columns.stream().map(engine::indexPart).collect(Collectors.joining(", ", "(", ")"));
        }
        String words = kind == Constraint.Kind.UNIQUE_KEY
                ? "UNIQUE INDEX"
                : kind.name().replace('_', ' ');
        return "CREATE " + words + " " + dialect.quote(name) + " ON " + dialect.quote(table.name()) + " " + sql;
    }

    /** Returns the source's SQL for a constraint if that SQL can run here unchanged; else null. */
    @Nullable
    String ownSql(Constraint constraint) {
        String start = switch (constraint.kind()) {
            case PRIMARY_KEY -> "PRIMARY KEY \\((?!.*DEFERRABLE)";
            case UNIQUE_KEY -> "UNIQUE ";
            case CHECK -> "CHECK |EXCLUDE ";
            case FOREIGN_KEY -> "ON |MATCH |DEFERRABLE|NOT ";
            default -> "USING |\\(";
        };
        String sql = constraint.sql();
        return own && sql.matches("(?s)(" + start + ").*") && engine.fragments().isHarmless(sql) ? sql : null;
    }

    private @Nullable HandleConsumer<SQLException> addForeignKey(
            Constraint key, String name, Catalog.Table table, Catalog.Table parent) {
        List<String> columns = Dialect.names(columns(key.columns(), table));
        List<String> parentColumns =
                Dialect.names(columns(Objects.requireNonNull(key.parent()).columns(), parent));
        if (columns.isEmpty() || columns.size() != parentColumns.size()) {
            return null;
        }
        Dialect dialect = engine.dialect();
        String orphans = "SELECT 1 FROM " + dialect.quote(table.name()) + " c WHERE "
                + columns.stream()
                        .map(column -> "c." + dialect.quote(column) + " IS NOT NULL AND ")
                        .collect(Collectors.joining())
                + "NOT EXISTS (SELECT 1 FROM " + dialect.quote(parent.name()) + " p WHERE "
                + IntStream.range(0, columns.size())
                        .mapToObj(i ->
                                "p." + dialect.quote(parentColumns.get(i)) + " = c." + dialect.quote(columns.get(i)))
                        .collect(Collectors.joining(" AND "))
                + ") LIMIT 1";
        return handle -> engine.addForeignKey(
                handle, alter(table.name(), name, foreignKey(key, columns, parent.name(), parentColumns)), orphans);
    }

    String foreignKey(Constraint key, List<String> columns, TableName parent, List<String> parentColumns) {
        String rules = Objects.requireNonNullElseGet(
                ownSql(key),
                () -> RULE.matcher(key.sql()).results().map(MatchResult::group).collect(Collectors.joining(" ")));
        return ("FOREIGN KEY " + list(columns) + " REFERENCES "
                        + engine.dialect().quote(parent) + " " + list(parentColumns) + " " + rules)
                .strip();
    }

    private String alter(TableName table, String name, String sql) {
        return "ALTER TABLE " + engine.dialect().quote(table) + " ADD CONSTRAINT "
                + engine.dialect().quote(name) + " " + sql;
    }

    String list(List<String> names) {
        return "(" + engine.dialect().list(names) + ")";
    }

    /** Returns the table's columns with these names; an empty list if any of them is missing. */
    private static List<TableColumn> columns(List<String> names, Catalog.Table table) {
        List<TableColumn> found = table.columns(names);
        return found.size() == names.size() ? found : List.of();
    }
}
