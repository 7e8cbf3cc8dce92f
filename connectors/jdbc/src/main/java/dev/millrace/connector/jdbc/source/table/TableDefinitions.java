package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.Omissions;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.query.Restriction;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Constraint;
import dev.millrace.rows.table.Sequence;
import dev.millrace.rows.table.TableDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the definitions of tables to the schemas of their rows, and lists what a copy leaves out. Reading thread only. */
public final class TableDefinitions {

    private static final Logger LOG = LoggerFactory.getLogger(TableDefinitions.class);

    private static final Pattern BEFORE_CHECKS =
            Pattern.compile("((?:'[^']*+'|\"[^\"]*+\"|(?! CONSTRAINT )[^'\"])*+) CONSTRAINT ");

    private final SourceConfig config;
    private final Database database;
    private final Engine engine;
    private final Omissions omissions = new Omissions();
    private List<QualifiedName> selected = List.of();

    /** The selected tables that a foreign key can refer to, since they have all their rows and values. */
    private List<QualifiedName> whole = List.of();

    public TableDefinitions(SourceConfig config, Database database) {
        this.config = config;
        this.database = database;
        this.engine = config.connection.dialect().engine();
    }

    public void onSearch(Inheritance search) {
        boolean isFirst = selected.isEmpty();
        selected = search.tables();
        whole = selected.stream().filter(search::isUnrestricted).toList();
        if (!isFirst || selected.isEmpty() || config.mode != SourceConfig.Mode.AUTO || !config.owns(selected.get(0))) {
            return;
        }
        search.found().forEach((table, type) -> {
            if (type.matches("(MATERIALIZED )?VIEW|FOREIGN TABLE")
                    && !selected.contains(table)
                    && !config.tables.select(Map.of(table, "TABLE")).isEmpty()) {
                omissions.add(type.toLowerCase(Locale.ROOT), name(table.name()));
            }
        });
        if (isOn() && !selected.stream().allMatch(config.tables::names)) {
            Stream<String> schemas = selected.stream()
                    .flatMap(table -> Stream.ofNullable(table.name().schema()));
            try {
                database.run(handle ->
                        schemas.distinct().sorted().forEach(schema -> engine.addOthers(handle, schema, omissions)));
            } catch (JdbiException e) {
                LOG.info("routines not listed: error={}", database.explain(e));
            }
        }
    }

    /** Returns whether one of a table's parents is selected. Ignores case, because SQLite reports names as the foreign key has them. */
    boolean hasSelectedParent(Relation relation) {
        return relation.parents().stream()
                .anyMatch(parent ->
                        selected.stream().anyMatch(table -> table.name().table().equalsIgnoreCase(parent.table())));
    }

    private boolean sendsChanges() {
        return config.isIncremental() || config.isMirror;
    }

    private boolean isOn() {
        return config.getBoolean(SourceSettings.TABLE_DESCRIPTION);
    }

    /** Returns the function that adds a table's definitions to a schema of its rows. */
    public UnaryOperator<Schema> of(SourceRelation source, Restriction restriction) {
        QualifiedName table = source.table();
        if (table == null || !isOn()) {
            return UnaryOperator.identity();
        }
        try {
            return read(table.name(), source.topic().name(), restriction)::addTo;
        } catch (JdbiException e) {
            if (database.isTransient(e)) {
                throw e;
            }
            // The rows can be copied without it, as from a server that only speaks the engine's protocol.
            Code.LEFT_OUT.warn(
                    "Table {} is copied without its unreadable definition: {}",
                    source.subject().as(table.toString()),
                    database.explain(e));
            return UnaryOperator.identity();
        }
    }

    /** Returns the types of the columns of a view or a query, which have no definitions. */
    public Map<String, String> typesOf(Term subject, Relation relation, Relations relations) {
        return forQueries(
                subject, "types", "takes enums as text", () -> isOn() ? relations.typeNames(relation) : Map.of());
    }

    /** Returns the collations of a relation's columns. A definition has only those that are not the default. */
    public Map<String, String> collationsOf(Term subject, Relation relation, Relations relations) {
        return forQueries(
                subject, "collations", "compares its text by code points", () -> relations.collations(relation));
    }

    private Map<String, String> forQueries(
            Term subject, String facts, String consequence, Supplier<Map<String, String>> reading) {
        try {
            return reading.get();
        } catch (JdbiException e) {
            if (database.isTransient(e)) {
                throw e;
            }
            Code.LEFT_OUT.warn(
                    "The {} of {} can't be read, so a job in SQL {}: {}",
                    facts,
                    subject,
                    consequence,
                    database.explain(e));
            return Map.of();
        }
    }

    private DefinedTable read(TableName table, String topic, Restriction restriction) {
        Engine.Found found = database.catalog().definition(table, omissions);
        Map<String, ColumnDefinition> columns = new LinkedHashMap<>();
        found.columns().stream()
                .filter(column -> restriction.sends(column.name()))
                .forEach(column -> columns.put(column.name(), kept(table, column)));
        List<Constraint> constraints = found.constraints().stream()
                .filter(constraint -> outlastsMasks(constraint, restriction))
                .flatMap(constraint -> Stream.ofNullable(kept(table, constraint)))
                .toList();
        String schema = engine.schemaOf(table);
        return new DefinedTable(
                new TableDefinition(
                        topic,
                        engine.name(),
                        schema.isEmpty() ? "" : database.call(engine::databaseId),
                        schema,
                        table.table(),
                        found.options(),
                        constraints),
                columns);
    }

    /** Hashes are as unique as their values, but fulfil no condition, and have no operators of another type. */
    private static boolean outlastsMasks(Constraint constraint, Restriction restriction) {
        boolean takesHashes = constraint.kind() != Constraint.Kind.CHECK && constraint.parent() == null;
        String besideColumns = constraint.sql().replaceFirst("(?is)^.*?(\\b(WHERE|INCLUDE)\\b|$)", "");
        if (restriction.isMaskedIn(besideColumns)) {
            return false;
        }
        return constraint.columns().isEmpty()
                ? !restriction.isMaskedIn(constraint.sql())
                : constraint.columns().stream()
                        .allMatch(column -> restriction.sends(column)
                                && (takesHashes || !restriction.hashed().contains(column)));
    }

    /** The last number of a table that is followed would give it a new schema at each start. */
    private ColumnDefinition kept(TableName table, ColumnDefinition column) {
        Sequence sequence = column.sequence();
        ColumnDefinition kept = sequence != null && sendsChanges() ? column.with(sequence.withLast(0)) : column;
        if (config.isMirror) {
            kept = kept.withUserTypes(
                    kept.userTypes().stream().map(this::withoutChecks).toList());
        }
        if (engine.fragments().isHarmless(column.defaultValue())) {
            return kept;
        }
        omissions.add("default of", name(table) + "." + column.name());
        return kept.withoutDefault();
    }

    /** The source may drop a domain's check later. */
    private ColumnDefinition.UserType withoutChecks(ColumnDefinition.UserType type) {
        Matcher checked = BEFORE_CHECKS.matcher(type.sql());
        if (!type.isDomain() || !checked.lookingAt()) {
            return type;
        }
        omissions.add("constraints that later rows may break:", "of " + type.name());
        return new ColumnDefinition.UserType(true, type.schema(), type.name(), checked.group(1));
    }

    /** A cursor finds no deleted row, and the rest of such a row would make the target refuse a right one. */
    private @Nullable Constraint kept(TableName table, Constraint constraint) {
        Constraint.Kind kind = constraint.kind();
        String name = constraint.name().isEmpty() ? "of " + name(table) : constraint.name();
        if (kind != Constraint.Kind.PRIMARY_KEY && kind.refusesRows() && sendsChanges()) {
            omissions.add("constraints that later rows may break:", name);
            boolean isUnique = kind == Constraint.Kind.UNIQUE_KEY || kind == Constraint.Kind.UNIQUE_INDEX;
            return isUnique && !constraint.columns().isEmpty()
                    ? new Constraint(Constraint.Kind.INDEX, constraint.name(), constraint.columns(), "", null)
                    : null;
        }
        Constraint.Parent parent = constraint.parent();
        boolean lacksParent = parent != null
                && whole.stream()
                        .map(QualifiedName::name)
                        .noneMatch(other -> other.table().equals(parent.table())
                                && engine.schemaOf(other).equals(parent.schema()));
        if (lacksParent
                || (constraint.columns().isEmpty() && !engine.fragments().isHarmless(constraint.sql()))) {
            omissions.add(kind.words(), name);
            return null;
        }
        return constraint;
    }

    private String name(TableName table) {
        String schema = engine.schemaOf(table);
        return schema.isEmpty() ? table.table() : schema + "." + table.table();
    }

    public void report() {
        omissions.report("Left out of the copy:");
    }
}
