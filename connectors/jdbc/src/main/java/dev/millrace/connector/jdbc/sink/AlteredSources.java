package dev.millrace.connector.jdbc.sink;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.rows.connect.HeaderText;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.OffsetSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a step whole in which a mirrored table changes. The mirror sends all rows again after a new key or type, so these fill one of the {@link
 * ShadowTables}, and the step's earlier records of that topic are left out. Task's thread only.
 */
final class AlteredSources {
    private static final class Change {
        final SinkRecord first;
        final Catalog.Table table;
        final @Nullable String newKey;

        /** By partition, the offset of the change; the highest long before it is met. */
        final Map<Integer, Long> starts = new HashMap<>();

        final OffsetSet deletes = new OffsetSet();
        long deleteCount;

        Change(SinkRecord first, Catalog.Table table) {
            this.first = first;
            this.table = table;
            this.newKey = HeaderText.of(first, Mirror.REKEYED);
        }
    }

    private final Database database;
    private final Tables tables;
    private final Map<String, Change> changes = new HashMap<>();

    /** By topic, the offset of the record for which this step has altered the table. */
    private final Map<String, Long> altered = new HashMap<>();

    /** By topic, the first record with a row in the present attempt. */
    private final Map<String, SinkRecord> firstRows = new HashMap<>();

    AlteredSources(Database database, Tables tables) {
        this.database = database;
        this.tables = tables;
    }

    boolean isActive() {
        return !changes.isEmpty() || !altered.isEmpty();
    }

    void forget() {
        changes.clear();
        altered.clear();
    }

    void onAttempt() {
        firstRows.clear();
    }

    /** Prepares the step's next attempt. Returns false if it has to be written in parts. */
    boolean follow(AlterationException alteration, SinkRecord record) throws RowException {
        String topic = record.originalTopic();
        if (changes.containsKey(topic)) {
            return false;
        }
        if (alteration.kind() == AlterationException.Kind.WIDENS && !record.equals(firstRows.get(topic))) {
            return false; // The earlier rows need the former type, and a delete without a key finds its row only in
            // that.
        }
        if (alteration.kind() != AlterationException.Kind.NEEDS_ALL_ROWS) {
            // An earlier record may ask to undo it.
            if (altered.computeIfAbsent(topic, absent -> record.originalKafkaOffset())
                    != record.originalKafkaOffset()) {
                return false;
            }
            alteration.alter();
            return true;
        }
        Catalog.Table table = tables.find(tables.of(record));
        if (table == null
                || !tables.described().shadows().destination(table.name()).equals(table.name())
                || !tables.follows(table.name(), record)) {
            return false;
        }
        var change = new Change(record, table);
        changes.put(topic, change);
        List<TableColumn> ofOthers = table.columns().values().stream()
                .filter(column -> !column.computed() && !tables.isOwn(table.name(), column))
                .toList();
        return (change.newKey != null
                        || new ForeignValues(database, table.name())
                                .find(ofOthers)
                                .isEmpty())
                && tables.described()
                        .shadows()
                        .begin(table.name(), "its source has another " + (change.newKey == null ? "type" : "key"));
    }

    /** Returns whether a record belongs to the table's former rows. */
    boolean absorbs(SinkRecord record) {
        Change change = changes.isEmpty() ? null : changes.get(record.originalTopic());
        if (change == null) {
            if (record.value() != null) {
                firstRows.putIfAbsent(record.originalTopic(), record);
            }
            return false;
        }
        if (change.newKey == null && KeylessRows.isDelete(record) && !change.deletes.contains(record)) {
            change.deletes.add(record);
            change.deleteCount++;
        }
        boolean showsChange = change.newKey == null
                ? Objects.equals(record.valueSchema(), change.first.valueSchema())
                : change.newKey.equals(HeaderText.of(record, Mirror.REKEYED));
        long offset = record.originalKafkaOffset();
        long start =
                change.starts.merge(record.originalKafkaPartition(), showsChange ? offset : Long.MAX_VALUE, Math::min);
        return offset < start || (showsChange && change.newKey != null);
    }

    /** Returns whether the shadows have all rows. Compaction may have taken a partition's sign of a new key, and rows of others don't come again. */
    boolean areComplete() {
        return changes.values().stream()
                .allMatch(change -> change.newKey == null
                        ? tables.described().shadows().countMissing(change.table) <= change.deleteCount
                        : !change.starts.containsValue(Long.MAX_VALUE));
    }
}
