package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.definition.PlainDefault;
import dev.millrace.connector.jdbc.sink.table.TableNote.MadeColumn;
import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.Printable;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.ResultKey;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.table.ColumnDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Creates tables from their sources' definitions, and notes which connector has made each for which topic. Task's thread only. */
public final class DescribedTables {

    /**
     * The settings.
     *
     * @param isOn whether the sink works from descriptions. If not, it keeps no notes, so no table counts as its own
     * @param grows whether the columns that the sink has made may change
     * @param keepsSchemas whether a table that is named like its source goes to that source's schema
     * @param keepsSql whether a source of the same kind of database gives its types and defaults as SQL
     * @param keepsConstraints whether the source's constraints are copied, which needs one row for each row of the source
     * @param separatesKeys whether a table's key may be changed, which needs stored notes and a single task
     * @param setting returns the table that the settings name for a topic
     * @param reads whether the sink reads a topic
     */
    public record Rules(
            boolean isOn,
            boolean grows,
            boolean keepsSchemas,
            boolean keepsSql,
            boolean keepsConstraints,
            boolean separatesKeys,
            UnaryOperator<String> setting,
            Predicate<String> reads) {}

    private final Statements statements;
    private final Engine engine;
    private final TableNotes notes;
    private final Rules rules;
    private final Set<String> topicsBegun;
    private final Set<TableName> dropped = new HashSet<>();
    private final TablePlaces places;
    private final Completion completion;
    private final ColumnGrowth growth;
    private final SearchIndexes searchIndexes;
    private final StagingTables stagingTables;

    /** @param topicsBegun the topics of which the connector had written records before this task began */
    public DescribedTables(Database database, TableNotes notes, Rules rules, Set<String> topicsBegun) {
        this.engine = database.dialect().engine();
        this.statements = new Statements(database, engine);
        this.notes = notes;
        this.rules = rules;
        this.topicsBegun = topicsBegun;
        this.places = new TablePlaces(statements, notes, rules, topicsBegun);
        this.completion = new Completion(statements, notes);
        this.growth = new ColumnGrowth(statements, notes, rules.grows());
        this.stagingTables = new StagingTables(statements, notes, growth);
        this.searchIndexes = new SearchIndexes(statements, growth);
    }

    public void renewIds() {
        notes.renewIds();
    }

    public Completion completion() {
        return completion;
    }

    public StagingTables stagingTables() {
        return stagingTables;
    }

    /** Returns whether the connector had written records of a topic before this task began. */
    public boolean isBegun(String topic) {
        return topicsBegun.contains(topic);
    }

    public ColumnGrowth growth() {
        return growth;
    }

    /** Drops the constraints that the sink has given a table, until the load is over. Returns whether there were any. */
    public boolean suspendConstraints(TableName table) {
        return growth.maker(table) != null && new Suspension(statements, notes).suspend(table);
    }

    public boolean separatesKeys() {
        return rules.grows() && rules.separatesKeys();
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

    /** Drops the sink's foreign keys to a table that gets deletes, as when a copy becomes a mirror. They could cascade to rows whose move is yet to come. */
    public void beforeDeletes(TableName table) {
        completion.onDeletes(table);
        List<String> keys =
                growth.maker(table) == null ? List.of() : new Suspension(statements, notes).removeKeysTo(table);
        if (!keys.isEmpty()) {
            Code.TABLE_MISMATCH.warn(
                    "The foreign keys {} are dropped, since table {} gets deletes before the changes of other tables.",
                    Printable.line(keys.toString()),
                    statements.terms().of(table));
        }
    }

    /** Returns whether this connector has created a table for a topic. */
    public boolean isMadeFor(TableName table, String topic) {
        TableNote note = growth.maker(table);
        return note != null
                && !note.prepared()
                && notes.own(table).stream()
                        .anyMatch(own -> own.made() != null && own.origin().equals(note.origin()))
                && note.origin().topic().equals(topic);
    }

    /** Returns the tables that have been written for a topic, under the name that this sink gives it. */
    public List<Catalog.Table> tablesOf(String topic, boolean byAnyConnector) {
        return (byAnyConnector ? notes.all() : notes.own().stream())
                .filter(note -> note.origin().topic().equals(topic)
                        && note.origin().setting().equals(rules.setting().apply(topic)))
                .map(TableNote::name)
                .distinct()
                .flatMap(name -> Stream.ofNullable(statements.find(name)))
                .toList();
    }

    /** Returns whether this connector has made a table for a topic that begins again, and the table has no rows. */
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
        // The note changes first, so that after a crash the table does not look dropped by the user.
        notes.put(note.with(false, null));
        TableName old = statements.oldName(table);
        statements.database().defineAll(handle -> Engine.execute(handle, statements.renaming(table, old.table())));
        Code.TABLE_MISMATCH.warn(
                "Table {} is made again, because {}. The former one is {}: move your views, grants and own rows from it, and drop it.",
                statements.terms().of(table),
                cause,
                Printable.line(old.table()));
        return true;
    }

    /** Returns a free name for the rows of a table that this connector has made for a topic; nothing if another has written it too. */
    public Optional<TableName> archiveOf(TableName table, String topic) {
        return isMadeFor(table, topic) && !growth.isShared(table)
                ? Optional.of(statements.oldName(table))
                : Optional.empty();
    }

    public TableStamps stamps() {
        return new TableStamps(statements.database(), notes);
    }

    public EmptiedTables emptied() {
        return new EmptiedTables(statements, notes, rules.setting());
    }

    /** Returns the origin of a record's table. {@code wanted} is the table that the settings name for it. */
    public Provenance provenance(TableName wanted, SinkRecord record) throws ValueException {
        DefinedTable found = rules.isOn() ? DefinedTable.in(record.valueSchema()) : null;
        DefinedTable defined = found != null && found.table().topic().equals(record.originalTopic()) ? found : null;
        boolean isOwn =
                defined != null && rules.keepsSql() && defined.table().engine().equals(engine.name());
        return new Provenance(
                stagingTables.isActive() ? stagingTables.redirect(wanted) : wanted,
                record.originalTopic(),
                defined,
                isOwn ? engine : null);
    }

    public TablePlaces places() {
        return places;
    }

    public void forget() {
        places.forget();
        growth.forget();
    }

    /** Writes or updates the note of an existing table before its first row. Fails if the table has the rows of another source, which only a mirror deletes. */
    public void onFound(Provenance from, SinkRecord record, Catalog.Table table, boolean isMirrored) {
        if (!rules.isOn()) {
            return;
        }
        DefinedTable defined = from.defined();
        Optional.ofNullable(notes.of(from.wanted())).ifPresent(known -> growth.settle(known.name()));
        TableNote note = notes.of(from.wanted());
        boolean isKnown = note != null && note.name().equals(table.name());
        boolean hasOtherSource = note != null
                && defined != null
                && note.origin().topic().equals(record.originalTopic())
                && note.isOfNamesake(defined.table());
        if (isKnown && hasOtherSource && !isMirrored && statements.hasRows(table.name())) {
            throw Code.TABLE_MISMATCH.error(
                    "table {} has the rows of a table with that name in another schema of the source; rename or empty it, or leave the new table out",
                    from.wanted());
        }
        boolean isRenamed = note != null
                && isKnown
                && (isMirrored || defined != null || Mirror.isKeyless(record))
                && succeeds(from.topic(), note);
        if (note != null && isRenamed && statements.hasRows(table.name())) {
            checkFormerRows(table, note.origin().topic(), from.topic(), Mirror.isKeyless(record));
        }
        if (note == null || !isKnown || hasOtherSource || isRenamed) {
            // A copy with other arguments is another connector. It takes over the first one's pending work.
            TableNote other = growth.maker(table.name());
            if (other != null
                    && other.origin().topic().equals(record.originalTopic())
                    && table.primaryKey().isEmpty()
                    && !ResultKey.isKeyOf(record)
                    && statements.hasRows(table.name())) {
                Code.INCOMPLETE_TARGET.warn(
                        "Table {} has no key, and rows from a copy with other settings; if these are the same rows, they double: empty it, and {start-again}.",
                        Term.table(from.topic()).as(table.name().toString()));
            }
            TableNote.Pending none = new TableNote.Pending("", List.of(), from.sequences(), List.of());
            note = new TableNote(
                    from.origin(rules.setting()),
                    table.name().parts(),
                    other == null && !topicsBegun.contains(record.originalTopic()),
                    false,
                    other == null ? null : other.made(),
                    other == null || other.pending() == null ? none : other.pending(),
                    other == null ? null : other.added(),
                    List.of());
            notes.put(note);
        }
        completion.onWritten(note, from.sequences());
    }

    /** Returns whether a new topic comes in place of a table's former one, as after a source or a table has got another name. */
    private boolean succeeds(String topic, TableNote note) {
        String former = note.origin().topic();
        return !former.equals(topic)
                && !topicsBegun.contains(topic)
                && !rules.reads().test(former);
    }

    /** Warns that a table keeps a former topic's rows, since the new mirror does not know them. Fails if they would be duplicated for lack of a key. */
    private void checkFormerRows(Catalog.Table table, String former, String topic, boolean isKeylessMirror) {
        if (isKeylessMirror && table.primaryKey().isEmpty()) {
            throw Code.TABLE_MISMATCH.error(
                    "table {} has no key, and the rows of {}, which {} would double; if that is their new name, empty the table, or else choose another",
                    table.name(),
                    former,
                    topic);
        }
        Code.UNVERIFIED.warn(
                "Table {} keeps the rows of {}, which is no longer read. If {} is their new name, {} finds those that are outdated or double.",
                Term.table(topic).as(table.name().toString()),
                former,
                topic,
                Term.VERIFY);
    }

    /** Returns whether the user has made a table, so that its columns stay as they are. */
    public boolean isPrepared(TableName table) {
        List<TableNote> named = notes.own(table);
        return named.isEmpty()
                ? rules.isOn() && topicsBegun.isEmpty() && growth.maker(table) == null
                : named.stream().anyMatch(TableNote::prepared);
    }

    /** Notes that a table was dropped while the sink wrote it. Its stored note may not yet say that it had rows. */
    public void onDropped(TableName table) {
        dropped.add(table);
    }

    /**
     * Creates a table.
     *
     * @param plain creates it without any definition
     */
    public void create(Provenance from, NewTable table, Runnable plain) {
        if (!rules.isOn()) {
            plain.run();
            return;
        }
        DefinedTable defined = from.defined();
        TableNote old = notes.of(from.wanted());
        if (old != null && (dropped.remove(old.name()) || old.filled()) && statements.find(old.name()) == null) {
            Code.NEEDS_REPAIR.warn(
                    "Table {} was dropped, and gets only the records that come next; {} --repair adds the earlier ones.",
                    Term.table(from.topic()).as(table.name().toString()),
                    Term.VERIFY);
        }
        List<String> parts = table.name().parts();
        if (parts.size() > from.wanted().parts().size() && !statements.createSchema(parts.get(0))) {
            throw new ConnectException("table " + table.name() + " needs the schema " + Printable.line(parts.get(0))
                    + ", which can't be created; create it, or name another with currentSchema in the URL");
        }
        from.columns().keySet().forEach(name -> setTypesAside(from.ownColumn(name)));
        TableCreation creation = defined == null
                ? null
                : new TableCreation(statements, table, defined, from.own() != null, rules.keepsConstraints());
        List<MadeColumn> announced = table.columns().stream()
                .map(column -> from.made(column.name(), MadeColumn.ANNOUNCED))
                .toList();
        // The note comes first, so that after a crash the next task completes the table.
        Runnable announce = () -> note(from, table.name(), "", announced, creation);
        if (creation == null || !creation.create(announce)) {
            announce.run();
            createPlain(from, plain);
        }
        Catalog.Table created = statements.find(table.name());
        if (created != null) {
            List<MadeColumn> made = created.columns().values().stream()
                    .map(column -> from.made(column.name(), column.type().name()))
                    .toList();
            note(from, created.name(), notes.idOf(created.name()), made, creation);
            stagingTables.onCreated(created.name());
            growth.forget();
        }
    }

    private void note(
            Provenance from, TableName table, String id, List<MadeColumn> columns, @Nullable TableCreation creation) {
        var made = new TableNote.Made(
                id, columns, creation == null ? List.of() : creation.createdTypes(), notes.storeId());
        TableNote.Pending pending = creation == null ? TableNote.Pending.NONE : creation.pending(from.sequences());
        notes.put(new TableNote(
                from.origin(rules.setting()), table.parts(), false, false, made, pending, null, List.of()));
    }

    /** Renames the sink's outdated composite types, so that a column's can be created. A refusal is ignored here, since that creation then warns. */
    private void setTypesAside(@Nullable ColumnDefinition column) {
        if (column != null
                && rules.separatesKeys()
                && column.userTypes().stream().anyMatch(ColumnDefinition.UserType::isComposite)) {
            Set<String> own = ColumnGrowth.typesOf(notes.own().stream());
            statements.attempt(handle -> engine.setTypesAside(handle, column, own));
        }
    }

    private void createPlain(Provenance from, Runnable plain) {
        try {
            plain.run();
        } catch (JdbiException e) {
            // Removes the note, so that a table that the user now makes does not get its constraints.
            TableNote announced = statements.database().isTransient(e) ? null : notes.of(from.wanted());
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
    public void addColumn(Provenance from, TableName table, Column column, Runnable plain) {
        ColumnDefinition definition = from.columns().get(column.name());
        setTypesAside(from.ownColumn(column.name()));
        List<String> types = definition != null && from.own() != null ? statements.createTypes(definition) : List.of();
        TableNote note = notes.of(from.wanted());
        if (note != null) {
            warnIfDropped(note, column.name());
            growth.onMade(note, from.made(column.name(), MadeColumn.ANNOUNCED), types);
        }
        try {
            if (!(rules.isOn() && separation().finish(table, column.name()))
                    && (definition == null || !addDefined(table, column, definition, from.own() != null))) {
                plain.run();
            }
        } finally {
            growth.settle(table);
        }
    }

    private void warnIfDropped(TableNote note, String column) {
        boolean wasMade = note.made() != null
                && note.made().columns().stream()
                        .anyMatch(made ->
                                made.name().equals(column) && !made.type().equals(MadeColumn.ANNOUNCED));
        if (wasMade && statements.hasRows(note.name())) {
            Code.UNVERIFIED.warn(
                    "Column {} is gone and is added again, so earlier rows may lack its values; {} finds them.",
                    statements.terms().of(note.name(), column),
                    Term.VERIFY);
        }
    }

    private boolean addDefined(TableName table, Column column, ColumnDefinition definition, boolean own) {
        PlainDefault value = PlainDefault.of(definition.defaultValue());
        ColumnDefinition constant = value == null || value.text() == null ? definition.withoutDefault() : definition;
        String type = engine.dialect().types().declaration(column, List.of());
        return ColumnSql.forms(engine, own, column, constant, type, table.table()).stream()
                .anyMatch(form -> statements.attempt("ALTER TABLE " + statements.quote(table) + " ADD COLUMN "
                                + (form.value().contains(" DEFAULT ")
                                        ? form.text()
                                        : form.start() + engine.nullClause(definition.type())))
                        == null);
    }
}
