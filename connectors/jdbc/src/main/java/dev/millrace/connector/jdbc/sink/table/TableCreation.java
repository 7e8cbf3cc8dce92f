package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.dialect.Dialects;
import dev.millrace.connector.jdbc.sink.table.TableNote.Omitted;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import dev.millrace.rows.type.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Creates one table from its source's definition, with as much of the definition as the database accepts. Indexes and constraints would slow the load, so they
 * are left for {@link Completion}, except for the primary key and the constraints that the database can't add later.
 */
final class TableCreation {

    /**
     * The attempts to create the table, in order. {@code ALL} stays closest to the source's definition. {@code TAKEN_COLUMNS} simplifies each column until the
     * database accepts it. {@code PLAIN_TABLE} also leaves out the table's options, its inline constraints, and the source's names for its key and sequences.
     */
    private enum Attempt {
        ALL,
        TAKEN_COLUMNS,
        PLAIN_TABLE
    }

    private final Statements statements;
    private final Engine engine;
    private final NewTable table;
    private final DefinedTable defined;
    private final boolean own;
    private final boolean keepsConstraints;
    private final ConstraintSql constraints;
    private final List<String> key;
    private final List<String> types = new ArrayList<>();
    private final Map<String, ColumnSql> taken = new HashMap<>();

    /** The parts of the source's definition that the last attempt has left out for good. Constraints that are only postponed are in {@link #later}. */
    private final List<Omitted> omitted = new ArrayList<>();

    private final List<Constraint> later = new ArrayList<>();

    /**
     * @param own whether the source's SQL is used as it is
     * @param keepsConstraints whether the source's unique keys, foreign keys and checks are copied
     */
    TableCreation(Statements statements, NewTable table, DefinedTable defined, boolean own, boolean keepsConstraints) {
        this.statements = statements;
        this.engine = statements.engine();
        this.table = table;
        this.defined = defined;
        this.own = own;
        this.keepsConstraints = keepsConstraints;
        this.constraints = new ConstraintSql(engine, own);
        this.key = table.keys().stream().map(Column::name).toList();
    }

    /**
     * Tries to create the table, and returns whether it exists afterwards. If not, the caller creates the table without the source's definition.
     *
     * @param beforeEach runs before each attempt, so that the caller can store the work that is left to do if this attempt succeeds
     */
    boolean create(Runnable beforeEach) {
        if (own) {
            defined.columns().values().forEach(column -> types.addAll(statements.createTypes(column)));
        }
        for (Attempt attempt : Attempt.values()) {
            List<String> script = script(attempt);
            beforeEach.run();
            JdbiException refusal = statements.attempt(handle -> script.forEach(sql -> Engine.execute(handle, sql)));
            if (refusal == null || statements.find(table.name()) != null) {
                return true;
            }
        }
        omitted.clear();
        sortConstraints(Attempt.PLAIN_TABLE);
        omitted.add(new Omitted("types and defaults of", table.name().table()));
        return false;
    }

    /** Returns the work that is left for after the load. */
    TableNote.Pending pending(List<TableNote.Last> sequences) {
        return new TableNote.Pending(own ? engine.name() : "", List.copyOf(later), sequences, List.copyOf(omitted));
    }

    List<String> createdTypes() {
        return types;
    }

    /**
     * Returns whether the sequences and the primary key keep their names from the source. They do if the sink uses the source's SQL, and the table has the same
     * name and schema as its source table.
     */
    private boolean keepsNames() {
        return own
                && defined.table().name().equals(table.name().table())
                && defined.table().schema().equals(engine.schemaOf(table.name()));
    }

    private List<String> script(Attempt attempt) {
        omitted.clear();
        boolean ownNames = keepsNames() && attempt != Attempt.PLAIN_TABLE;
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        List<String> items = new ArrayList<>();
        String keySuffix = "";
        for (Column field : table.columns()) {
            ColumnDefinition definition = definitionOf(field);
            Column column = definition != null && isUnsignedId(definition)
                    ? new Column(
                            field.name(),
                            field.nullable() ? Schema.OPTIONAL_INT64_SCHEMA : Schema.INT64_SCHEMA,
                            field.key())
                    : field;
            String sql = column(column, definition, attempt);
            Sequence sequence = definition == null ? null : definition.sequence();
            String clause = sequence == null || !isWhole(column)
                    ? null
                    : engine.sequenceClause(column.name(), sequence, ownNames, key);
            if (sequence != null && clause == null) {
                omitted.add(new Omitted("sequence of", table.name().table() + "." + column.name()));
            } else if (sequence != null && ownNames) {
                Stream.ofNullable(engine.createSequence(sequence)).forEach(before::add);
                Stream.ofNullable(engine.attachSequence(table.name(), column.name(), sequence))
                        .forEach(after::add);
                keySuffix = engine.keySuffix(sequence);
            }
            items.add(sql + Objects.requireNonNullElse(clause, ""));
        }
        if (!key.isEmpty()) {
            items.add(primaryKey(ownNames, keySuffix));
        }
        items.addAll(sortConstraints(attempt));
        before.add("CREATE TABLE " + statements.quote(table.name()) + " (" + String.join(", ", items) + ")"
                + engine.tableOptions() + options(attempt));
        before.addAll(after);
        return before;
    }

    /**
     * Returns whether a column is an unsigned 64-bit id in the source; false if the sink uses the source's SQL. A column counts as an id if it has a sequence
     * or is part of a foreign key. The caller declares such a column as a signed 64-bit integer, since the full unsigned range would need a decimal column, and
     * the sink gives a decimal column no sequence.
     */
    private boolean isUnsignedId(ColumnDefinition column) {

        Dialect source = own ? null : Dialects.named(defined.table().engine());
        ColumnType type = source == null ? null : source.types().existing(column.type());
        return type != null
                && type.isUnsigned()
                && type.size() == Long.SIZE + 1
                && (column.sequence() != null
                        || defined.table().constraints().stream()
                                .anyMatch(each ->
                                        each.parent() != null && each.columns().contains(column.name())));
    }

    private boolean isWhole(Column column) {
        return own
                || Set.of(ValueType.INT8, ValueType.INT16, ValueType.INT32, ValueType.INT64)
                        .contains(ConnectTypes.valueType(column.type()));
    }

    private @Nullable ColumnDefinition definitionOf(Column column) {
        String name = Catalog.match(column.name(), defined.columns().keySet());
        return name == null ? null : defined.columns().get(name);
    }

    private String column(Column column, @Nullable ColumnDefinition definition, Attempt attempt) {
        String plainType = engine.dialect().types().declaration(column, table.keys());
        if (definition == null) {
            return statements.quote(column.name()) + " " + plainType + (column.nullable() ? "" : " NOT NULL");
        }
        boolean isIndexed = keepsConstraints
                && ConnectTypes.valueType(column.type()) == ValueType.STRING
                && defined.table().constraints().stream()
                        .anyMatch(each ->
                                each.kind().refusesRows() && each.columns().contains(definition.name()));
        String indexed = isIndexed && !own && !column.key() ? engine.indexedText(definition.length()) : null;
        List<ColumnSql> forms = ColumnSql.forms(
                engine,
                own,
                column,
                definition,
                indexed == null ? plainType : indexed,
                table.name().table());
        ColumnSql form = attempt == Attempt.ALL
                ? forms.get(0)
                : taken.computeIfAbsent(column.name(), name -> statements.firstTaken(forms));
        omitted.addAll(form.omitted());
        return form.text();
    }

    private String primaryKey(boolean ownNames, String suffix) {
        String list = constraints.list(key);
        String plain = "PRIMARY KEY " + list.substring(0, list.length() - 1) + suffix + ")";
        return defined.table().constraints().stream()
                .filter(each -> ownNames && isTheKey(each))
                .map(each -> (each.name().isEmpty() ? "" : "CONSTRAINT " + statements.quote(each.name()) + " ")
                        + Objects.requireNonNullElse(constraints.ownSql(each), plain))
                .findFirst()
                .orElse(plain);
    }

    private boolean isTheKey(Constraint constraint) {
        return constraint.kind() == Constraint.Kind.PRIMARY_KEY
                && constraint.columns().size() == key.size()
                && constraint.columns().stream().allMatch(name -> Catalog.match(name, key) != null);
    }

    private String options(Attempt attempt) {
        String options = defined.table().options();
        if (!own || options.isEmpty()) {
            return "";
        }
        if (attempt != Attempt.PLAIN_TABLE && engine.areOptions(options)) {
            return " " + options;
        }
        omitted.add(new Omitted("options of", table.name().table()));
        return " " + engine.plainOptions();
    }

    /**
     * Sorts the source's constraints, except for the table's primary key, into three groups. Those to add after the load go to {@link #later}, and those to
     * leave out go to {@link #omitted}. The rest can only be declared within CREATE TABLE, and this method returns their clauses.
     */
    private List<String> sortConstraints(Attempt attempt) {
        later.clear();
        List<String> clauses = new ArrayList<>();
        for (Constraint each : defined.table().constraints()) {
            Constraint.Kind kind = each.kind();
            if (isTheKey(each)) {
                if (each.sql().contains(" DEFERRABLE")) { // An upsert can't use a deferrable key.
                    omitted.add(new Omitted("deferral of primary key", each.name()));
                }
                continue;
            }
            boolean isKept = kind != Constraint.Kind.PRIMARY_KEY && (keepsConstraints || !kind.refusesRows());
            boolean isLater =
                    engine.addsConstraints() || (kind != Constraint.Kind.CHECK && kind != Constraint.Kind.FOREIGN_KEY);
            String clause = isKept && !isLater && attempt != Attempt.PLAIN_TABLE ? clause(each) : null;
            if (isKept && isLater && (kind.refusesRows() || !engine.dialect().isColumnStore())) {
                later.add(each);
            } else if (clause != null) {
                clauses.add(
                        (each.name().isEmpty() ? "" : "CONSTRAINT " + statements.quote(each.name()) + " ") + clause);
            } else {
                omitted.add(new Omitted(
                        kind.words(),
                        each.name().isEmpty() ? "of " + table.name().table() : each.name()));
            }
        }
        return clauses;
    }

    /**
     * Returns a constraint's clause for CREATE TABLE; null if the constraint must be left out. A foreign key is left out if the database enforces foreign keys,
     * since the key would refuse all rows until the parent table exists.
     */
    private @Nullable String clause(Constraint constraint) {
        Constraint.Parent parent = constraint.parent();
        if (parent == null) {
            return defined.columns().size() == table.columns().size() ? constraints.ownSql(constraint) : null;
        }
        boolean isKnown = defined.table().name().equalsIgnoreCase(table.name().table())
                && defined.columns().keySet().containsAll(constraint.columns())
                && !statements.database().call(engine::enforcesForeignKeys);
        return isKnown
                ? constraints.foreignKey(
                        constraint, constraint.columns(), TableName.in(null, parent.table()), parent.columns())
                : null;
    }
}
