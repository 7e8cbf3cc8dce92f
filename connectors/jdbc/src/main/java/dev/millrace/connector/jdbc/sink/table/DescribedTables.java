package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.database.TableHeader;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.PlainDefault;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.table.ColumnDefinition;
import dev.millrace.rows.table.Sequence;
import dev.millrace.rows.table.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Places and creates tables by their sources' definitions, and notes whose they are. Task's thread only. */
public final class DescribedTables {

    /**
     * The settings.
     *
     * @param keepsSchemas whether a table that is named like its source goes to that source's schema
     * @param keepsSql whether a definition of the same engine counts with its own SQL
     * @param keepsConstraints whether a table has one row for each row of its source
     * @param separatesKeys whether the notes last, and no other task could go on with the former columns of a key
     * @param setting spells the table of an original topic
     */
    public record Rules(
            boolean keepsSchemas,
            boolean keepsSql,
            boolean keepsConstraints,
            boolean separatesKeys,
            UnaryOperator<String> setting) {}

    private final Statements statements;
    private final Engine engine;
    private final TableNotes notes;
    private final Rules rules;
    private final Set<String> topicsBegun;
    private final Completion completion;
    private final ColumnGrowth growth;
    private final SearchIndexes searchIndexes;
    private final Set<TableName> present = new HashSet<>();
    private final Set<TableName> warned = new HashSet<>();
    private final Map<TableName, List<String>> formerGrants = new HashMap<>();

    /** @param topicsBegun those that the connector has written before this task began */
    public DescribedTables(Database database, Engine engine, TableNotes notes, Rules rules, Set<String> topicsBegun) {
        this.statements = new Statements(database, engine);
        this.engine = engine;
        this.notes = notes;
        this.rules = rules;
        this.topicsBegun = topicsBegun;
        this.completion = new Completion(statements, notes);
        this.growth = new ColumnGrowth(statements, notes);
        this.searchIndexes = new SearchIndexes(statements, growth);
    }

    /** See {@link TableNotes#renewIds}. */
    public void renewIds() {
        notes.renewIds();
    }

    public Completion completion() {
        return completion;
    }

    public ColumnGrowth growth() {
        return growth;
    }

    /** Drops the constraints that the sink has given a table. Returns whether there were any. */
    public boolean suspendConstraints(TableName table) {
        return growth.maker(table) != null && new Suspension(statements, notes).suspend(table);
    }

    public boolean separatesKeys() {
        return rules.separatesKeys();
    }

    public ChangedColumns changedColumns() {
        return new ChangedColumns(statements, growth);
    }

    public SearchIndexes searchIndexes() {
        return searchIndexes;
    }

    public KeySeparation separation() {
        return new KeySeparation(statements, growth);
    }

    /** A copy may have become a mirror. The keys of the copy would pass a delete on to rows that have got another parent by now. */
    public void beforeDeletes(TableName table) {
        List<String> keys =
                growth.maker(table) == null ? List.of() : new Suspension(statements, notes).removeKeysTo(table);
        if (!keys.isEmpty()) {
            Code.TABLE_MISMATCH.warn(
                    "The foreign keys {} are dropped, since table {} gets deletes before the changes of other tables.",
                    Printable.line(keys.toString()),
                    table);
        }
    }

    /** Returns whether this connector has created a table for a topic. */
    public boolean isMadeFor(TableName table, String topic) {
        TableNote note = growth.maker(table);
        return note != null
                && !note.prepared()
                && notes.own().contains(note)
                && note.origin().topic().equals(topic);
    }

    /** Returns whether a table was made for a topic that begins again, and has no rows. */
    public boolean isCleared(TableName table, String topic) {
        return !topicsBegun.contains(topic) && isMadeFor(table, topic) && !statements.hasRows(table);
    }

    /** Renames a table that the sink has created for a topic, so that the next row creates another. Returns whether it is such a table. */
    public boolean setAside(TableName table, String topic, String cause) {
        growth.forget();
        TableNote note = growth.maker(table);
        if (note == null || !isMadeFor(table, topic)) {
            return false;
        }
        // A task that dies now must not take the table for one that the user has dropped.
        notes.put(note.with(false, null));
        String quoted = engine.dialect().quote(table);
        List<String> grants = statements.database().call(handle -> engine.grants(handle, table));
        if (!statements.hasRows(table) && statements.attempt("DROP TABLE " + quoted) == null) {
            formerGrants.put(table, grants);
            Code.TABLE_MISMATCH.warn(
                    "The empty table {} is made again, because {}; give it your indexes again, and check its grants.",
                    table,
                    cause);
            return true;
        }
        TableName old = oldName(table);
        statements.database().defineAll(handle -> Engine.execute(handle, renaming(table, old.table())));
        Code.TABLE_MISMATCH.warn(
                "Table {} is made again, because {}. The former one is {}: move your views, grants and own rows from it, and drop it.",
                table,
                cause,
                Printable.line(old.table()));
        return true;
    }

    private TableName oldName(TableName table) {
        String schema = table.schema();
        return TableName.in(
                schema,
                statements.oldName(table.table(), taken -> statements.find(TableName.in(schema, taken)) != null));
    }

    /** Returns a free name for the rows of a table that this connector has made for a topic; nothing if another has written it too. */
    public Optional<TableName> archiveOf(TableName table, String topic) {
        return isMadeFor(table, topic)
                        && notes.all().filter(note -> note.name().equals(table)).count() == 1
                ? Optional.of(oldName(table))
                : Optional.empty();
    }

    public EmptiedTables emptied() {
        return new EmptiedTables(statements, notes, rules.setting());
    }

    /** Returns the definitions in a record that comes from its source's own topic; null without any. */
    public static @Nullable DefinedTable definedIn(SinkRecord record) throws ValueException {
        DefinedTable defined = DefinedTable.in(record.valueSchema());
        return defined != null && defined.table().topic().equals(record.originalTopic()) ? defined : null;
    }

    /** Returns whether the SQL of a definition counts. */
    public boolean isOwn(@Nullable DefinedTable defined) {
        return defined != null && rules.keepsSql() && defined.table().engine().equals(engine.name());
    }

    /** Returns the columns whose SQL counts, each with all of its type that a later definition may widen. */
    public Map<String, ColumnDefinition> ownColumns(@Nullable DefinedTable defined) {
        if (defined == null || !isOwn(defined)) {
            return Map.of();
        }
        Map<String, ColumnDefinition> columns = new HashMap<>(defined.columns());
        columns.replaceAll((name, column) ->
                column.withType(engine.wholeType(column, defined.table().options())));
        return columns;
    }

    /**
     * Returns the table of a record. A copy stays where it has begun.
     *
     * @param wanted the table by the settings alone
     */
    public TableName place(TableName wanted, SinkRecord record) throws ValueException {
        DefinedTable defined = definedIn(record);
        TableNote note = notes.of(wanted);
        boolean isNamesake = note != null && defined != null && note.isOfNamesake(defined.table());
        if (note != null && !isNamesake && (present.contains(note.name()) || statements.find(note.name()) != null)) {
            present.add(note.name());
            return note.name();
        }
        if (defined == null) {
            return wanted;
        }
        TableName ofSource = placeOf(defined.table(), wanted);
        if (ofSource == null || isOfNamesake(statements.find(ofSource), defined.table())) {
            return wanted;
        }
        Catalog.Table usual = statements.find(wanted);
        boolean isBegun = topicsBegun.contains(record.originalTopic());
        if (usual == null || isOfNamesake(usual, defined.table()) || (!isBegun && statements.find(ofSource) != null)) {
            return ofSource;
        }
        if (!isBegun && note == null && warned.add(wanted)) {
            Code.TABLE_MISMATCH.warn(
                    "The rows of {} go to the existing table {}; to keep their schema, create that table in it.",
                    ofSource,
                    usual.name());
        }
        return wanted;
    }

    private boolean isOfNamesake(Catalog.@Nullable Table table, TableDefinition source) {
        return table != null
                && notes.all().anyMatch(note -> note.name().equals(table.name()) && note.isOfNamesake(source));
    }

    /**
     * Returns the work that renames the sink's own table after the source that has taken over its topic; null if it needs none. That source's name
     * has another letter case, or another schema. A mirror's topic has only the differences, so they must meet the former rows.
     *
     * @param placed the result of {@link #place}
     */
    public @Nullable Runnable succession(TableName wanted, TableName placed, SinkRecord record, boolean isMirrored)
            throws ValueException {
        DefinedTable defined = definedIn(record);
        TableNote note = defined == null ? null : notes.of(wanted);
        if (defined == null || note == null || note.made() == null || !rules.separatesKeys()) {
            return null;
        }
        // A task may have died after the move.
        boolean moves = isMirrored
                && note.isOfNamesake(defined.table())
                && (statements.find(placed) == null || statements.find(note.name()) == null);
        if (!moves && !note.isRespelledAs(defined.table())) {
            return null;
        }
        return () -> {
            // If the database refuses a statement, the table goes on under its name.
            String schema = placed.parts().size() > 1 ? placed.parts().get(0) : engine.usualSchema();
            if (!moves) {
                statements.attempt(renaming(note.name(), defined.table().name()));
            } else if (schema != null && statements.createSchema(schema)) {
                statements.attempt("ALTER TABLE " + engine.dialect().quote(note.name()) + " SET SCHEMA "
                        + engine.dialect().quote(schema));
            }
            Catalog.Table table = statements.find(placed);
            notes.put(note.with(origin(wanted, record, defined), table == null ? note.name() : table.name()));
        };
    }

    private String renaming(TableName table, String name) {
        TableName renamed = TableName.in(
                engine.dialect().schemasAreCatalogs() ? table.parts().get(0) : null, name);
        return "ALTER TABLE " + engine.dialect().quote(table) + " RENAME TO "
                + engine.dialect().quote(renamed);
    }

    private @Nullable TableName placeOf(TableDefinition source, TableName wanted) {
        String usual = engine.usualSchema();
        if (usual == null || !rules.keepsSchemas() || wanted.parts().size() > 1) {
            return null;
        }
        String schema = source.schema().isEmpty() ? usual : source.schema();
        boolean hasSchema = Stream.of("", TableHeader.hashSuffix(source.name()))
                .map(suffix -> TableHeader.plain(schema + "." + source.name() + suffix))
                .anyMatch(TableHeader.plain(wanted.table())::equalsIgnoreCase);
        if (source.schema().isEmpty()) {
            return hasSchema ? TableName.in(null, source.name()) : null;
        }
        boolean isSourceItself = statements.database().call(engine::databaseId).equals(source.database());
        return (hasSchema || wanted.table().equalsIgnoreCase(source.name())) && !isSourceItself
                ? TableName.in(schema, source.name())
                : null;
    }

    public void forget() {
        present.clear();
        growth.forget();
    }

    /** Takes note of a table that exists, before its first row. Only a mirror's topic deletes the rows of a former source. */
    public void onFound(TableName wanted, SinkRecord record, Catalog.Table table, boolean isMirrored)
            throws ValueException {
        DefinedTable defined = definedIn(record);
        Optional.ofNullable(notes.of(wanted)).ifPresent(known -> growth.settle(known.name()));
        TableNote note = notes.of(wanted);
        boolean isKnown = note != null && note.name().equals(table.name());
        boolean hasOtherSource = note != null
                && defined != null
                && note.origin().topic().equals(record.originalTopic())
                && note.isOfNamesake(defined.table());
        if (isKnown && hasOtherSource && !isMirrored && statements.hasRows(table.name())) {
            throw new ConnectException(
                    "table " + wanted
                            + " has the rows of a table with that name in another schema of the source; rename or empty it, or leave the new table out");
        }
        if (note == null || !isKnown || hasOtherSource) {
            // A copy with other arguments has another name. It takes over the work that the first has left.
            TableNote other = growth.maker(table.name());
            if (other != null
                    && other.origin().topic().equals(record.originalTopic())
                    && table.primaryKey().isEmpty()
                    && !ResultKey.isKeyOf(record)
                    && statements.hasRows(table.name())) {
                Code.INCOMPLETE_TARGET.warn(
                        "Table {} has no key, and rows from a copy with other settings; if these are the same rows, they double: empty it, and start again from nothing (--fresh).",
                        table.name());
            }
            TableNote.Pending none = new TableNote.Pending("", List.of(), sequences(defined), List.of());
            note = new TableNote(
                    origin(wanted, record, defined),
                    table.name().parts(),
                    other == null && !topicsBegun.contains(record.originalTopic()),
                    false,
                    other == null ? null : other.made(),
                    other == null || other.pending() == null ? none : other.pending(),
                    other == null ? null : other.added());
            notes.put(note);
        }
        completion.onWritten(note, sequences(defined));
    }

    /** Returns whether the user has made a table, so that its columns stay as they are. */
    public boolean isPrepared(TableName table) {
        List<TableNote> named =
                notes.own().stream().filter(note -> note.name().equals(table)).toList();
        return named.isEmpty()
                ? topicsBegun.isEmpty() && growth.maker(table) == null
                : named.stream().anyMatch(TableNote::prepared);
    }

    /**
     * Creates a table.
     *
     * @param plain creates it without any definition
     */
    public void create(TableName wanted, SinkRecord record, NewTable table, Runnable plain) throws ValueException {
        DefinedTable defined = definedIn(record);
        TableNote old = notes.of(wanted);
        if (old != null && old.filled() && statements.find(old.name()) == null) {
            Code.INCOMPLETE_TARGET.warn(
                    "Table {} was dropped, and gets only the records that come next; for the earlier ones, start again from nothing (--fresh).",
                    table.name());
        }
        List<String> parts = table.name().parts();
        if (parts.size() > wanted.parts().size() && !statements.createSchema(parts.get(0))) {
            throw new ConnectException("table " + table.name() + " needs the schema " + Printable.line(parts.get(0))
                    + ", which can't be created; create it, or name another with currentSchema in the URL");
        }
        ownColumns(defined).values().forEach(this::setTypesAside);
        TableNote.Origin origin = origin(wanted, record, defined);
        TableCreation creation = defined == null
                ? null
                : new TableCreation(statements, table, defined, isOwn(defined), rules.keepsConstraints());
        Supplier<TableNote.Pending> pending = () -> creation == null
                ? new TableNote.Pending("", List.of(), List.of(), List.of())
                : creation.pending(sequences(defined));
        // A task that dies now leaves a table that the next one completes.
        Runnable announce = () -> notes.put(new TableNote(
                origin,
                parts,
                false,
                false,
                new TableNote.Made(
                        "",
                        table.columns().stream()
                                .map(column -> announced(column.name(), defined))
                                .toList(),
                        creation == null ? List.of() : creation.createdTypes(),
                        notes.storeId()),
                pending.get(),
                null));
        if (creation == null || !creation.create(announce)) {
            announce.run();
            createPlain(wanted, plain);
        }
        Catalog.Table created = statements.find(table.name());
        if (created != null) {
            Optional.ofNullable(formerGrants.remove(created.name()))
                    .ifPresent(grants -> grants.forEach(statements::attempt));
            TableNote.Made made = new TableNote.Made(
                    statements.database().catalog().idOf(created.name()),
                    created.columns().values().stream()
                            .map(column -> announced(column.name(), defined)
                                    .with(column.type().name()))
                            .toList(),
                    creation == null ? List.of() : creation.createdTypes(),
                    notes.storeId());
            notes.put(new TableNote(origin, created.name().parts(), false, false, made, pending.get(), null));
            growth.forget();
        }
    }

    /** If that is refused, the creation of the types warns. */
    private void setTypesAside(ColumnDefinition column) {
        if (rules.separatesKeys() && column.userTypes().stream().anyMatch(ColumnDefinition.UserType::isComposite)) {
            Set<String> own = ColumnGrowth.typesOf(notes.own().stream());
            statements.attempt(handle -> engine.setTypesAside(handle, column, own));
        }
    }

    private void createPlain(TableName wanted, Runnable plain) {
        try {
            plain.run();
        } catch (JdbiException e) {
            // The user may now make the table, which must not get the announced constraints.
            TableNote announced = statements.database().isTransient(e) ? null : notes.of(wanted);
            if (announced != null) {
                notes.remove(announced);
            }
            throw e;
        }
    }

    /**
     * Adds a column. A constant default fills the rows that are there, as it has in the source.
     *
     * @param plain adds the column without its definition
     */
    public void addColumn(TableName wanted, SinkRecord record, TableName table, Column column, Runnable plain)
            throws ValueException {
        DefinedTable defined = definedIn(record);
        ColumnDefinition definition = defined == null ? null : defined.columns().get(column.name());
        Optional.ofNullable(ownColumns(defined).get(column.name())).ifPresent(this::setTypesAside);
        List<String> types = definition != null && isOwn(defined) ? statements.createTypes(definition) : List.of();
        TableNote note = notes.of(wanted);
        if (note != null) {
            growth.onMade(note, announced(column.name(), defined), types);
        }
        try {
            if (!separation().finish(table, column.name())
                    && (definition == null || !addDefined(table, column, definition, isOwn(defined)))) {
                plain.run();
            }
        } finally {
            growth.settle(table);
        }
    }

    private boolean addDefined(TableName table, Column column, ColumnDefinition definition, boolean own) {
        PlainDefault value = PlainDefault.of(definition.defaultValue());
        ColumnDefinition constant = value == null || value.text() == null ? definition.withoutDefault() : definition;
        String type = engine.dialect().types().declaration(column, List.of());
        return ColumnSql.forms(engine, own, column, constant, type, table.table()).stream()
                .anyMatch(form ->
                        statements.attempt("ALTER TABLE " + engine.dialect().quote(table) + " ADD COLUMN "
                                        + (form.value().contains(" DEFAULT ")
                                                ? form.text()
                                                : form.start() + engine.nullClause(definition.type())))
                                == null);
    }

    private TableNote.MadeColumn announced(String column, @Nullable DefinedTable defined) {
        ColumnDefinition definition = ownColumns(defined).get(column);
        ColumnDefinition ofAnyEngine =
                defined == null ? null : defined.columns().get(column);
        return new TableNote.MadeColumn(
                column,
                TableNote.MadeColumn.ANNOUNCED,
                definition == null ? "" : definition.type(),
                ofAnyEngine == null ? "" : ChangedColumns.followed(ofAnyEngine, definition != null));
    }

    private TableNote.Origin origin(TableName wanted, SinkRecord record, @Nullable DefinedTable defined) {
        return new TableNote.Origin(
                wanted.toString(),
                record.originalTopic(),
                rules.setting().apply(record.originalTopic()),
                defined == null ? "" : defined.table().schema(),
                defined == null ? "" : defined.table().name());
    }

    private static List<TableNote.Last> sequences(@Nullable DefinedTable defined) {
        List<TableNote.Last> lasts = new ArrayList<>();
        for (ColumnDefinition column : defined == null
                ? List.<ColumnDefinition>of()
                : defined.columns().values()) {
            Sequence sequence = column.sequence();
            if (sequence != null) {
                lasts.add(new TableNote.Last(column.name(), sequence.last()));
            }
        }
        return lasts;
    }
}
