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
 * Chooses the columns for the unnamed parts of a record's key. A {@link KeyPart} is unnamed if the user has given it no name. Examples are a plain key such as
 * the number 7, and the start of a window in the result of a job.
 *
 * <p>In a new table, a part may share the column of a field that has the same value, or else gets its own column. For example, a record with the key 7 and the
 * value {@code {id: 7}} stores its key in the column {@code id}. In an existing table, the parts go to the primary key's columns, by name or else by position.
 */
final class KeyColumns {

    /** The column that is chosen for one part of a key. It is either the column of a field with the same value, or a column for this part alone. */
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

    /** Sets the batch in which {@link #byRows} looks for fields that repeat the key. */
    void expect(List<SinkRecord> records) {
        batch = records;
    }

    /**
     * Returns whether the sink has to guess the column for this record's key, and may change that guess later. For example, for the key 7 and the value
     * {@code {id: 7}}, the sink guesses that the key belongs in the column {@code id}. If a later record has the key 8 and the value {@code {id: 9}}, the guess
     * was wrong, and the key gets its own column.
     */
    boolean isRevocable(SinkRecord record) {
        return isRevocable && hasUnnamedParts(record) && KeyColumn.of(record) == null;
    }

    static boolean hasUnnamedParts(SinkRecord record) {
        return record.key() != null && KeyPart.of(record.key()).stream().anyMatch(KeyPart::isUnnamed);
    }

    /**
     * Returns the column name for a key part that does not share the column of a field. That is the part's name, or {@code record_key} if the part's name is
     * empty. If that name is among {@code taken}, it gets the prefix {@code record_}.
     */
    static String ownName(KeyPart part, Collection<String> taken) {
        String name = part.name().isEmpty() ? PREFIX + "key" : part.name();
        return Catalog.match(name, taken) == null ? name : PREFIX + name;
    }

    /**
     * Chooses a column for each part of the key by looking at the batch's records. If a field of the records' values {@linkplain RepeatedKey equals the part},
     * the part shares that field's column. Otherwise the part gets a column of its own.
     */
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

    /** Maps the parts of a record's key to the columns of the table's primary key. Returns an empty list if they don't match. */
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

    /**
     * Returns whether a column of the primary key may take an unnamed part of the record's key. Unnamed parts are assigned by position, so a part could land in
     * the wrong column of a key that the user has made. To detect that mistake, the sink compares the part with the value's field of the column's name. The
     * result is therefore true if the value has that field. It is also true for a tombstone, and for a column that a sink has made and this sink may widen.
     */
    private boolean mayHoldPart(String column, SinkRecord record, Catalog.Table table) {
        return record.value() == null
                || Catalog.match(column, Fields.names(record.value())) != null
                || tables.mayGrow(
                        table.name(), Objects.requireNonNull(table.columns().get(column)));
    }
}
