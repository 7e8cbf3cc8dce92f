package dev.millrace.connector.jdbc.postgres;

import dev.millrace.connector.jdbc.definition.Refill;
import dev.millrace.connector.jdbc.definition.SqlTokens;
import dev.millrace.connector.jdbc.definition.SqlTokens.Token;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.ColumnDefinition.UserType;
import dev.millrace.rows.table.Sequence;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The statements that define PostgreSQL's types, sequences and columns. */
final class PostgresEngine extends PostgresCatalog {

    private static final Pattern SEQUENCE_OPTIONS = Pattern.compile("[A-Za-z0-9 ]*+(?:-\\d[A-Za-z0-9 ]*+){0,5}");

    PostgresEngine(Dialect dialect) {
        super(dialect);
    }

    @Override
    public String sequenceClause(String column, Sequence sequence, boolean own, List<String> key) {
        String identity = " GENERATED " + (sequence.kind() == Sequence.Kind.IDENTITY_ALWAYS ? "ALWAYS" : "BY DEFAULT")
                + " AS IDENTITY";
        if (!own || !SEQUENCE_OPTIONS.matcher(sequence.options()).matches()) {
            return identity;
        }
        return isDefault(sequence)
                ? " DEFAULT nextval(" + literal(nameOf(sequence)) + ")"
                : identity + " (SEQUENCE NAME " + nameOf(sequence) + " " + sequence.options() + ")";
    }

    private static boolean isDefault(Sequence sequence) {
        return (sequence.kind() == Sequence.Kind.OWNED || sequence.kind() == Sequence.Kind.SHARED)
                && SEQUENCE_OPTIONS.matcher(sequence.options()).matches();
    }

    @Override
    public @Nullable String createSequence(Sequence own) {
        return isDefault(own) ? "CREATE SEQUENCE IF NOT EXISTS " + nameOf(own) + " " + own.options() : null;
    }

    @Override
    public @Nullable String attachSequence(TableName table, String column, Sequence own) {
        return own.kind() == Sequence.Kind.OWNED && isDefault(own)
                ? "ALTER SEQUENCE " + nameOf(own) + " OWNED BY " + dialect.quote(table) + "." + dialect.quote(column)
                : null;
    }

    @Override
    public List<String> createTypes(Handle handle, ColumnDefinition column) {
        List<String> created = new ArrayList<>();
        for (UserType type : column.userTypes()) {
            String name = qualified(type.schema(), type.name());
            String id = typeId(handle, name);
            if (!id.isEmpty() && differs(handle, id, type)) {
                Code.TABLE_MISMATCH.warn(
                        "Type {} exists in the target with another definition, so column '{}' may refuse values; alter or rename that type.",
                        Printable.line(name),
                        Printable.line(column.name()));
            } else if (id.isEmpty()
                    && type.sql().startsWith("AS ")
                    && fragments().isHarmless(type.sql())) {
                if (!type.schema().isEmpty()
                        && value(handle, "SELECT to_regnamespace(?)", dialect.quote(type.schema()))
                                .isEmpty()) {
                    execute(handle, "CREATE SCHEMA " + dialect.quote(type.schema()));
                }
                execute(handle, "CREATE " + (type.isDomain() ? "DOMAIN " : "TYPE ") + name + " " + type.sql());
                created.add(typeName(handle, typeId(handle, name)));
            }
        }
        return created;
    }

    private boolean differs(Handle handle, String id, UserType type) {
        return userTypes(handle, Long.parseLong(id)).stream()
                .noneMatch(other -> other.sql().equals(type.sql()));
    }

    /** An alteration would drop values, and refuse the earlier rows of the type's other tables. */
    @Override
    public void setTypesAside(Handle handle, ColumnDefinition column, Set<String> ownTypes) {
        for (UserType type : column.userTypes()) {
            String name = qualified(type.schema(), type.name());
            String id = typeId(handle, name);
            if (isAmong(handle, id, ownTypes)
                    && userTypes(handle, Long.parseLong(id)).stream().anyMatch(UserType::isComposite)
                    && differs(handle, id, type)) {
                execute(handle, "ALTER TYPE " + name + " RENAME TO " + dialect.quote(type.name() + "_old" + id));
            }
        }
    }

    @Override
    public boolean isSameType(String made, String present) {
        return made.equals(present) || made.replace("\"", "").equals(present.replaceAll("\"|_old\\d{5,}", ""));
    }

    private boolean isAmong(Handle handle, String id, Set<String> types) {
        return types.contains(id) || types.contains(typeName(handle, id));
    }

    private static String typeId(Handle handle, String name) {
        return value(handle, "SELECT to_regtype(?)::oid", name);
    }

    @Override
    public void moveSequence(
            Handle handle, TableName table, String column, Sequence sequence, LongSummaryStatistics used) {
        handle.select(
                        """
                        SELECT setval(seqrelid, last) FROM pg_sequence, LATERAL (SELECT CASE WHEN seqincrement > 0 THEN ? ELSE ? END) u (last)
                        WHERE seqrelid = ?::regclass
                          AND sign(last - coalesce(pg_sequence_last_value(seqrelid), nullif(?, 0), seqstart - sign(seqincrement::numeric))) = sign(seqincrement::numeric)""",
                        used.getMax(),
                        used.getMin(),
                        qualified(sequence.schema().isEmpty() ? usualSchema() : sequence.schema(), sequence.name()),
                        sequence.last())
                .mapTo(Long.class)
                .list();
    }

    @Override
    public boolean addLabel(Handle handle, String type, String label, Set<String> ownTypes, List<UserType> ofSource) {
        boolean lacksIt = isAmong(handle, typeId(handle, type), ownTypes) && lacksLabel(handle, type, label);
        if (lacksIt) {
            execute(
                    handle,
                    "ALTER TYPE " + type + " ADD VALUE IF NOT EXISTS " + literal(label)
                            + place(handle, type, label, ofSource));
        }
        return lacksIt;
    }

    /** A source that runs may have read its types before the label came. */
    private String place(Handle handle, String type, String label, List<UserType> ofSource) {
        List<String> labels = ofSource.stream()
                .filter(each -> each.sql().startsWith("AS ENUM (") && each.sql().endsWith(")"))
                .flatMap(each -> SqlTokens.of(each.sql().substring("AS ENUM (".length()), syntax).stream())
                .filter(token -> token.text().length() > 1)
                .map(Token::inside)
                .toList();
        if (!labels.contains(label)) {
            Code.TABLE_MISMATCH.warn(
                    "Enum {} gets a new label at its end; in the source it may have another place.",
                    Printable.line(type));
        }
        return labels.stream()
                .dropWhile(each -> !each.equals(label))
                .filter(each -> !lacksLabel(handle, type, each))
                .findFirst()
                .map(next -> " BEFORE " + literal(next))
                .orElse("");
    }

    private static boolean lacksLabel(Handle handle, String type, String label) {
        return handle.select(
                        "SELECT typtype = 'e' AND NOT EXISTS (SELECT 1 FROM pg_enum WHERE enumtypid = t.oid AND enumlabel = ?)"
                                + " FROM pg_type t WHERE t.oid = ?::regtype",
                        label,
                        type)
                .mapTo(Boolean.class)
                .one();
    }

    /** By way of its text, the real 9.8 stays 9.8. Without USING, a longer varchar does not rewrite the table. */
    @Override
    public void widen(Handle handle, TableName table, TableColumn column, String type) {
        String name = dialect.quote(column.name());
        ColumnType.Kind wanted = dialect.types().existing(type).kind();
        boolean toText = wanted == ColumnType.Kind.TEXT;
        String viaText = " USING " + name + "::text::" + type;
        String using = switch (column.type().kind()) {
            case BOOLEAN -> toText ? "" : " USING " + name + "::integer::text::" + type;
            case FLOAT32, FLOAT64 -> viaText;
            default -> toText || wanted == column.type().kind() ? "" : viaText;
        };
        String alter = alter(table, column.name());
        // USING does not convert the default.
        Optional<String> flag = column.type().kind() != ColumnType.Kind.BOOLEAN || toText
                ? Optional.empty()
                : handle.select(
                                "SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum WHERE adrelid = ?::regclass AND attname = ?",
                                dialect.quote(table),
                                column.name())
                        .mapTo(String.class)
                        .findFirst();
        flag.ifPresent(old -> execute(handle, alter + " DROP DEFAULT"));
        var views = new DependentObjects(handle);
        views.drop(dialect.quote(table), column.name());
        execute(handle, alter + " TYPE " + type + using);
        views.restore();
        flag.ifPresent(old -> execute(handle, alter + " SET DEFAULT (" + old + ")::integer"));
        if (type.equalsIgnoreCase("bigint")) { // A serial column's sequence has a type of its own.
            handle.select("SELECT pg_get_serial_sequence(?, ?)", dialect.quote(table), column.name())
                    .mapTo(String.class)
                    .findOne()
                    .ifPresent(sequence -> execute(handle, "ALTER SEQUENCE " + sequence + " AS bigint"));
        }
    }

    /** Its rows never outlast their transaction. */
    @Override
    public Optional<String> unpublishing(TableName staging) {
        return Optional.of("ALTER TABLE " + dialect.quote(staging) + " SET UNLOGGED");
    }

    @Override
    public boolean hasDeferrableKey(Handle handle, TableName table, List<String> columns) {
        String query = """
                SELECT ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = conrelid AND attnum = ANY (conkey))
                FROM pg_constraint WHERE conrelid = to_regclass(?) AND contype IN ('p', 'u') AND condeferrable""";
        return handle.select(query, dialect.quote(table))
                .map((row, context) -> Set.of((String[]) row.getArray(1).getArray()))
                .list()
                .contains(Set.copyOf(columns));
    }

    @Override
    public void refill(Handle handle, List<Refill> refills) throws SQLException {
        new InPlaceRefill(this, handle).run(refills);
    }

    @Override
    public String searchIndex(TableColumn column) {
        return column.type().isTemporal() || column.type().kind() == ColumnType.Kind.WHOLE_NUMBER
                ? super.searchIndex(column)
                : "USING hash ((" + dialect.quote(column.name()) + "::text) COLLATE \"C\")";
    }

    private String nameOf(Sequence sequence) {
        return qualified(sequence.schema(), sequence.name());
    }

    private String qualified(String schema, String name) {
        return dialect.quote(TableName.in(schema.isEmpty() ? null : schema, name));
    }

    private static String literal(String text) {
        return "E'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }
}
