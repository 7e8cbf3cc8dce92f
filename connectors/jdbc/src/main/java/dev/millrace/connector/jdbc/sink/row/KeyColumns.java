package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.connect.KeyColumn;
import dev.millrace.rows.connect.KeyPart;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.RepeatedKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Chooses the columns for the parts of a key that have no name, as in a job's result. In a new table, they are the fields that repeat
 * those parts. After that the primary key tells them, since it has the order of the parts.
 */
final class KeyColumns {

    /** @param column that of a field, or the part's own */
    record Choice(KeyPart part, String column) {}

    private static final String PREFIX = "record_";

    private final Tables tables;
    private final boolean isRevocable;
    private List<SinkRecord> batch = List.of();

    KeyColumns(RowRules rules, Tables tables) {
        this.tables = tables;
        this.isRevocable =
                rules.primaryKey().isInferred() && rules.fields().whitelist().isEmpty() && tables.separatesKeys();
    }

    /** Takes the records that come next. */
    void expect(List<SinkRecord> records) {
        batch = records;
    }

    /** Returns whether a record's key has unnamed parts, which get their own columns when a row needs that. */
    boolean isRevocable(SinkRecord record) {
        return isRevocable && hasUnnamedParts(record) && KeyColumn.of(record) == null;
    }

    static boolean hasUnnamedParts(SinkRecord record) {
        return record.key() != null && KeyPart.of(record.key()).stream().anyMatch(KeyPart::isUnnamed);
    }

    /** Returns the name for a part's own column beside these others. */
    static String ownName(KeyPart part, Collection<String> taken) {
        String name = part.name().isEmpty() ? PREFIX + "key" : part.name();
        return Catalog.match(name, taken) == null ? name : PREFIX + name;
    }

    /** Chooses by the rows of the batch. */
    List<Choice> byRows(SinkRecord first, boolean isNewTable) {
        var repeated = new RepeatedKey(first, isNewTable && isRevocable(first));
        batch.stream().filter(record -> record.topic().equals(first.topic())).forEach(repeated::observe);
        Collection<String> taken =
                Mirror.hasRowId(first) && first.value() != null ? Fields.names(first.value()) : List.of();
        return repeated.matches().stream()
                .map(match -> new Choice(
                        match.part(), Objects.requireNonNullElse(match.field(), ownName(match.part(), taken))))
                .toList();
    }

    /** Returns none if the primary key is not that of the record. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<Choice> byPrimaryKey(SinkRecord record, Catalog.Table table) {
        List<String> primaryKey = tables.orderedPrimaryKey(table);
        List<KeyPart> parts = KeyPart.of(record.key());
        parts = parts.size() == primaryKey.size() ? parts : KeyPart.withBounds(record.key());
        if (parts.size() != primaryKey.size()) {
            return List.of();
        }
        List<String> others = new ArrayList<>(primaryKey);
        parts.forEach(part -> others.remove(Catalog.match(part.name(), primaryKey)));
        List<Choice> choices = new ArrayList<>();
        for (KeyPart part : parts) {
            if (Catalog.match(part.name(), primaryKey) != null) {
                choices.add(new Choice(part, part.name()));
            } else if (part.isUnnamed() && mayHoldPart(others.get(0), record, table)) {
                choices.add(new Choice(part, others.remove(0)));
            } else {
                return List.of();
            }
        }
        return choices;
    }

    /** The user's primary key may have another order, so a field has to confirm it. */
    private boolean mayHoldPart(String column, SinkRecord record, Catalog.Table table) {
        return record.value() == null
                || Catalog.match(column, Fields.names(record.value())) != null
                || tables.mayGrow(
                        table.name(), Objects.requireNonNull(table.columns().get(column)));
    }
}
