package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.connect.TableHeader;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.table.TableDefinition;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses a table's schema and name, and follows a source table that moves to another schema or is renamed in letter case. Task's thread only. */
public final class TablePlaces {

    private final Statements statements;
    private final Engine engine;
    private final TableNotes notes;
    private final DescribedTables.Rules rules;
    private final Set<String> topicsBegun;
    private final Set<TableName> present = new HashSet<>();
    private final Set<TableName> warned = new HashSet<>();

    TablePlaces(Statements statements, TableNotes notes, DescribedTables.Rules rules, Set<String> topicsBegun) {
        this.statements = statements;
        this.engine = statements.engine();
        this.notes = notes;
        this.rules = rules;
        this.topicsBegun = topicsBegun;
    }

    void forget() {
        present.clear();
    }

    /**
     * Returns the table to which the records of {@code from} go. As a rule, that is the table in their {@link TableNote}. The table is chosen anew if there is
     * no note, if the source table is now in another schema, or if the noted table no longer exists.
     */
    public TableName place(Provenance from) {
        TableName wanted = from.wanted();
        DefinedTable defined = from.defined();
        TableNote note = notes.of(from.wanted());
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
            // A table name that is derived from a topic may be too long for the database, since the topic's name may
            // add a schema or a hash to the source table's name. Shorten the name in that case. Don't shorten it if the
            // user has chosen it, or if the source table's name alone is already too long.
            String own = defined.table().name();
            boolean isMadeUp = wanted.parts().size() == 1
                    && wanted.table().length() <= from.topic().length()
                    && engine.dialect().tooLong(own) == null;
            return isMadeUp ? TableName.in(null, ConstraintSql.fitting(engine, own, wanted.table())) : wanted;
        }
        Catalog.Table usual = statements.find(wanted);
        boolean isBegun = topicsBegun.contains(from.topic());
        if (usual == null || isOfNamesake(usual, defined.table()) || (!isBegun && statements.find(ofSource) != null)) {
            return ofSource;
        }
        if (!isBegun && note == null && warned.add(wanted)) {
            Code.TABLE_MISMATCH.warn(
                    "The rows of {} go to the existing table {}; to keep their schema, create that table in it.",
                    Term.table(from.topic()).as(ofSource.toString()),
                    usual.name());
        }
        return wanted;
    }

    /**
     * Chooses a table's name. As a rule it is {@code own}, which is derived from the source table's name. But the connector may have begun to write this topic
     * before it knew the source table, to the table {@code ofTopic}, which is named after the topic. Then the result is {@code ofTopic}, so that the rows stay
     * in one table, unless the connector has a {@link TableNote} for {@code own}.
     */
    public TableName begunAs(TableName own, TableName ofTopic, String topic) {
        boolean isBegun = notes.own().stream()
                .map(TableNote::origin)
                .anyMatch(origin -> origin.name().equals(ofTopic.toString())
                        && origin.topic().equals(topic)
                        && origin.table().isEmpty());
        return isBegun && notes.of(own) == null ? ofTopic : own;
    }

    private boolean isOfNamesake(Catalog.@Nullable Table table, TableDefinition source) {
        return table != null
                && notes.all().anyMatch(note -> note.name().equals(table.name()) && note.isOfNamesake(source));
    }

    /**
     * Returns the work that moves or renames a table that the sink has made, so that the table follows its source table. Returns null if there is nothing to
     * do, or if the settings forbid the change. The table is moved if a mirror's source table is now in another schema. It is renamed if the source table's
     * name has changed in letter case.
     *
     * <p>If the sink created a new table instead, that table would lack the earlier rows, since a mirror does not send them again.
     *
     * @param placed the result of {@link #place}
     */
    public @Nullable Runnable succession(Provenance from, TableName placed, boolean isMirrored) {
        DefinedTable defined = from.defined();
        TableNote note = defined == null ? null : notes.of(from.wanted());
        if (defined == null || note == null || note.made() == null || !rules.separatesKeys()) {
            return null;
        }
        // The table under the noted name is missing if a task has moved it and died before updating the note. The work
        // is then repeated, so that the note gets updated.
        boolean moves = isMirrored
                && note.isOfNamesake(defined.table())
                && (statements.find(placed) == null || statements.find(note.name()) == null);
        if (!moves && !note.isRespelledAs(defined.table())) {
            return null;
        }
        return () -> {
            // If the database refuses, the table keeps its old name.
            String schema = placed.parts().size() > 1 ? placed.parts().get(0) : engine.usualSchema();
            if (!moves) {
                statements.attempt(
                        statements.renaming(note.name(), defined.table().name()));
            } else if (schema != null && statements.createSchema(schema)) {
                statements.attempt(
                        "ALTER TABLE " + statements.quote(note.name()) + " SET SCHEMA " + statements.quote(schema));
            }
            Catalog.Table table = statements.find(placed);
            notes.put(note.with(from.origin(rules.setting()), table == null ? note.name() : table.name()));
        };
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
}
