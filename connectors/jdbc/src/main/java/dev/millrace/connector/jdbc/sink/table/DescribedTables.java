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

/**
 * Creates tables from the definitions of their source tables. For each table that the sink writes, it stores a {@link TableNote}, which says whether the sink
 * has made the table, and which topic fills it. Task's thread only.
 */
public final class DescribedTables {

    /**
     * The settings that control how tables are created and changed.
     *
     * @param isOn whether the sink uses the sources' descriptions of their tables. If not, the sink stores no notes, so no table counts as made by the sink
     * @param grows whether the columns that the sink has made may change
     * @param keepsSchemas whether a table that is named after its source table is placed in a schema with the name of the source's schema
     * @param keepsSql whether the SQL of types and defaults is copied unchanged when the source is the same kind of database
     * @param keepsConstraints whether the source's unique keys, foreign keys and checks are copied. Non-unique indexes are copied in either case
     * @param separatesKeys whether the sink may change a table's key, name or schema. This requires {@code exactly.once} and a single task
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

    /** @param topicsBegun the topics that had stored offsets when this task began; empty if the sink stores no notes in the database */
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

    /** Returns whether a topic had stored offsets when this task began. Always false if the sink stores no notes in the database. */
    public boolean isBegun(String topic) {
        return topicsBegun.contains(topic);
    }

    public ColumnGrowth growth() {
        return growth;
    }

    /** Drops the constraints that the sink has added to a table, until the load is over. Returns whether any was dropped. */
    public boolean suspendConstraints(TableName table) {
        return growth.maker(table) != null && new Suspension(statements, notes).suspendAfterRefusal(table);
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

    /**
     * Prepares a table for deletes: it drops for good the foreign keys that the sink has added and that refer to this table. Such keys exist, for example, if
     * the table was first filled by a one-time copy and is then written by a mirror.
     *
     * <p>A parent row's delete may arrive before the update that gives its child rows another parent. A foreign key could then cascade the delete to those
     * rows.
     */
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

    /** Returns whether this connector has created a table for a topic, or has taken over a table that another connector has created for that topic. */
    public boolean isMadeFor(TableName table, String topic) {
        TableNote note = growth.maker(table);
        return note != null
                && !note.prepared()
                && notes.own(table).stream()
                        .anyMatch(own -> own.made() != null && own.origin().equals(note.origin()))
                && note.origin().topic().equals(topic);
    }

    /**
     * Returns the existing tables that have been written for a topic. A table is left out if it was written under other naming settings, for example when the
     * settings mapped the topic to {@code orders} and now map it to {@code shop_orders}.
     */
    public List<Catalog.Table> tablesOf(String topic, boolean byAnyConnector) {
        return (byAnyConnector ? notes.all() : notes.own().stream())
                .filter(note -> note.origin().topic().equals(topic)
                        && note.origin().setting().equals(rules.setting().apply(topic)))
                .map(TableNote::name)
                .distinct()
                .flatMap(name -> Stream.ofNullable(statements.find(name)))
                .toList();
    }

    /** Returns true if the topic had no stored offsets when this task began, and the table is {@linkplain #isMadeFor made for} the topic and is empty. */
    public boolean isCleared(TableName table, String topic) {
        return !topicsBegun.contains(topic) && isMadeFor(table, topic) && !statements.hasRows(table);
    }

    /**
     * Renames a table to {@code NAME_old}, so that the next row creates a new table under the original name. Returns false, and does nothing, unless the table
     * is {@linkplain #isMadeFor made for} the topic.
     */
    public boolean setAside(TableName table, String topic, String cause) {
        growth.forget();
        TableNote note = growth.maker(table);
        if (note == null || !isMadeFor(table, topic)) {
            return false;
        }
        // Mark the table as empty in its note before renaming it. In the opposite order, a crash in between would leave
        // a note that says that a missing table has rows. The next task would conclude that the user has dropped it.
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

    /**
     * Returns an unused table name under which a copy of a table's rows can be kept. Returns nothing if the table is not {@linkplain #isMadeFor made for the
     * topic}, or if it is {@linkplain ColumnGrowth#isShared shared}.
     */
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

    /** Returns where a record comes from, and which table it is meant for. {@code wanted} is the table that the settings name for the record. */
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

    /**
     * Stores a note for an existing table if the note is missing or outdated. Call it before rows are written to the table.
     *
     * <p>Fails if the table has rows from one source table, such as {@code a.orders}, and the record comes from one of the same name in another schema, such as
     * {@code b.orders}. The rows of both would be mixed. This check is skipped behind a mirror, since the earlier rows are then deleted.
     */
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
            // Another connector may have made this table. For example, the copy command gets a new connector when it is
            // run again with other arguments. This connector then takes over the other one's pending work.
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

    /**
     * Returns whether {@code topic} replaces the topic that a table's note names, as happens when a source or one of its tables is renamed. Two conditions must
     * hold: {@code topic} had no stored offsets when this task began, and the sink no longer reads the note's topic.
     */
    private boolean succeeds(String topic, TableNote note) {
        String former = note.origin().topic();
        return !former.equals(topic)
                && !topicsBegun.contains(topic)
                && !rules.reads().test(former);
    }

    /**
     * Warns that a table still has the rows that it got from a former topic. The new topic may never update or delete those rows, so they may be outdated.
     * Fails instead if neither the mirrored source table nor this table has a key, since the new topic would then insert the same rows a second time.
     */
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

    /**
     * Returns whether a table counts as made by the user. The sink leaves NOT NULL in place in the user's tables. In any other table, the sink may remove a
     * column's NOT NULL to write a row that has null there.
     */
    public boolean isPrepared(TableName table) {
        List<TableNote> named = notes.own(table);
        return named.isEmpty()
                ? rules.isOn() && topicsBegun.isEmpty() && growth.maker(table) == null
                : named.stream().anyMatch(TableNote::prepared);
    }

    /**
     * Remembers that a table was dropped while the sink was writing it, so that {@link #create} warns of the lost rows. The stored note is not enough for that
     * warning, since it may not yet say that the table had rows.
     */
    public void onDropped(TableName table) {
        dropped.add(table);
    }

    /**
     * Creates a table.
     *
     * @param plain the fallback that creates the table from the record's schema alone, if the source's definition is missing, not used, or refused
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

    /**
     * Renames a column's outdated composite types, so that the sink can create them again under their original names. A type is outdated if the sink has
     * created it and its definition has since changed in the source. A refusal by the database is ignored.
     */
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
            // After a permanent failure, remove the note that was stored for the new table. The user may create the
            // table by hand, and the sink must not add the note's pending constraints to that table.
            TableNote announced = statements.database().isTransient(e) ? null : notes.of(from.wanted());
            if (announced != null) {
                notes.remove(announced);
            }
            throw e;
        }
    }

    /**
     * Adds a column as the source defines it. A default is copied only if it is a constant, and the existing rows then get that value.
     *
     * @param plain the fallback if the source has no definition, or the database refuses it: adds the column with just its type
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
