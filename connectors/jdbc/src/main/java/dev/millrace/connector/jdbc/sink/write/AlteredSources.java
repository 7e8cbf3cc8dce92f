package dev.millrace.connector.jdbc.sink.write;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.sink.row.AlterationException;
import dev.millrace.connector.jdbc.sink.row.KeylessRows;
import dev.millrace.connector.jdbc.sink.row.RowException;
import dev.millrace.connector.jdbc.sink.row.Tables;
import dev.millrace.connector.jdbc.sink.table.StagingTables;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.rows.connect.HeaderText;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.OffsetSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a step whole in which a mirrored table changes. The mirror sends all rows again after a new key or type, so the rows before a topic's last
 * change are left out. A table with a key takes a wider type, or a new name of that key, in place. Any other change fills one of the {@link StagingTables}.
 * Task's thread only.
 */
final class AlteredSources {
    private static final class Change {
        final SinkRecord first;
        final @Nullable String newKey;

        /** The table that a staging table replaces; null if it is altered in place. */
        final Catalog.@Nullable Table replaced;

        /** Why the table's former rows may have values that the new ones lack. */
        @Nullable
        String causeToArchive;

        /** By partition, the offset of the topic's change before this one. A table may get an earlier type back. */
        final Map<Integer, Long> earlierStarts = new HashMap<>();

        /** By partition, the offset of the change, once it is met. */
        final Map<Integer, Long> starts = new HashMap<>();

        /** The partitions in which the change must be met. Otherwise, the rows that were left out may be the latest ones. */
        final Set<Integer> awaited = new HashSet<>();

        final OffsetSet deletes = new OffsetSet();
        long deleteCount;

        Change(SinkRecord first, Catalog.@Nullable Table replaced, @Nullable Change earlier) {
            this.first = first;
            this.newKey = HeaderText.of(first, Mirror.REKEYED);
            this.replaced = replaced;
            if (earlier != null) {
                causeToArchive = earlier.causeToArchive;
                earlierStarts.putAll(earlier.earlierStarts);
                earlierStarts.putAll(earlier.starts);
            }
        }

        boolean isShownBy(SinkRecord record) {
            return record.originalKafkaOffset() >= earlierStarts.getOrDefault(record.originalKafkaPartition(), 0L)
                    && (newKey == null
                            ? Objects.equals(record.valueSchema(), first.valueSchema())
                            : newKey.equals(HeaderText.of(record, Mirror.REKEYED)));
        }
    }

    private final Database database;
    private final Tables tables;
    private final StagingTables stagingTables;

    /** By topic, the last change that the step has met. */
    private final Map<String, Change> changes = new HashMap<>();

    /** By topic, the record for which this step has renamed the table. */
    private final Map<String, SinkRecord> renamed = new HashMap<>();

    private int followed;

    AlteredSources(Database database, Tables tables) {
        this.database = database;
        this.tables = tables;
        this.stagingTables = tables.described().stagingTables();
    }

    boolean isActive() {
        return !changes.isEmpty() || !renamed.isEmpty();
    }

    boolean hasChangeOf(String topic) {
        return changes.containsKey(topic);
    }

    /** Returns the number of changes for which the step has started over. */
    int followed() {
        return followed;
    }

    void forget() {
        changes.clear();
        renamed.clear();
        followed = 0;
    }

    /** Prepares the step's next attempt. Returns false if it has to be written in parts. */
    boolean follow(AlterationException alteration, SinkRecord record) {
        String topic = record.originalTopic();
        if (alteration.kind() == AlterationException.Kind.RENAMES_TABLE) {
            return rename(alteration, record);
        }
        Change earlier = changes.get(topic);
        boolean keepsValues = alteration.kind() == AlterationException.Kind.KEEPS_VALUES;
        if (keepsValues && record.key() != null && (earlier == null || earlier.replaced == null)) {
            followed += earlier != null && earlier.first.equals(record) ? 0 : 1;
            changes.put(topic, new Change(record, null, earlier));
            alteration.alter();
            return true;
        }
        String cause = "its source has another " + (HeaderText.of(record, Mirror.REKEYED) == null ? "type" : "key");
        return replace(record, keepsValues || database.isNew(topic) ? null : cause);
    }

    /** Renames a table at once. If another record then asks for another name, the later one of the two begins a staging table. */
    private boolean rename(AlterationException alteration, SinkRecord record) {
        SinkRecord first = renamed.computeIfAbsent(record.originalTopic(), absent -> record);
        if (first.equals(record)) {
            alteration.alter();
            return true;
        }
        SinkRecord later = first.originalKafkaOffset() > record.originalKafkaOffset() ? first : record;
        return first.originalKafkaPartition().equals(record.originalKafkaPartition())
                && !KeylessRows.isDelete(later)
                && replace(later, "its source has new names");
    }

    /**
     * Begins a staging table for the rows from a record on, and returns false if its table can't have one.
     *
     * @param causeToArchive null if the new rows have all values of the former ones, or no reader has seen those
     */
    private boolean replace(SinkRecord first, @Nullable String causeToArchive) {
        Change earlier = changes.get(first.originalTopic());
        Catalog.Table replaced = earlier == null ? null : earlier.replaced;
        if (earlier == null || replaced == null) {
            replaced = replaceable(first);
        } else if (earlier.first.equals(first)) {
            return false; // The staging table was made for it.
        } else {
            stagingTables.settle(replaced.name()::equals);
        }
        if (replaced == null) {
            return false;
        }
        var change = new Change(first, replaced, earlier);
        if (change.causeToArchive == null) {
            change.causeToArchive = causeToArchive;
        }
        changes.put(first.originalTopic(), change);
        followed++;
        return stagingTables.begin(replaced.name(), change.causeToArchive);
    }

    /** Returns a record's table if a staging table may take its place. */
    private Catalog.@Nullable Table replaceable(SinkRecord record) {
        Catalog.Table table;
        try {
            table = tables.find(tables.of(record));
        } catch (RowException reportedWithItsRecord) {
            return null;
        }
        if (table == null
                || !stagingTables.destination(table.name()).equals(table.name())
                || !tables.follows(table.name(), record)) {
            return null;
        }
        List<TableColumn> ofOthers = table.columns().values().stream()
                .filter(column -> !column.computed() && !tables.isOwn(table.name(), column))
                .toList();
        boolean hasNewKey = HeaderText.of(record, Mirror.REKEYED) != null;
        return hasNewKey
                        || new ForeignValues(database, table.name())
                                .find(ofOthers)
                                .isEmpty()
                ? table
                : null;
    }

    /** Returns whether a record belongs to the table's former rows. A table that stays needs their deletes. */
    boolean absorbs(SinkRecord record) {
        Change change = changes.isEmpty() ? null : changes.get(record.originalTopic());
        if (change == null) {
            return false;
        }
        boolean isDelete = KeylessRows.isDelete(record);
        if (isDelete && change.replaced == null) {
            return false;
        }
        if (isDelete && change.newKey == null && !change.deletes.contains(record)) {
            change.deletes.add(record);
            change.deleteCount++;
        }
        int partition = record.originalKafkaPartition();
        boolean showsChange = change.isShownBy(record);
        if (showsChange) {
            change.starts.merge(partition, record.originalKafkaOffset(), Math::min);
        }
        return record.originalKafkaOffset() < change.starts.getOrDefault(partition, Long.MAX_VALUE)
                || (showsChange && change.newKey != null);
    }

    /** Takes a record that has made no row, although it is the step's last one for its key. */
    void onUnwritten(SinkRecord record) {
        Change change = changes.get(record.originalTopic());
        if (change != null && (change.newKey != null || !KeylessRows.isDelete(record))) {
            change.awaited.add(record.originalKafkaPartition());
        }
    }

    /** Returns whether the tables have all rows. Compaction may have taken a partition's sign of a new key, and rows of others don't come again. */
    boolean areComplete() {
        return changes.values().stream()
                .allMatch(change -> change.starts.keySet().containsAll(change.awaited)
                        && (change.newKey != null
                                || change.replaced == null
                                || stagingTables.countMissing(change.replaced) <= change.deleteCount));
    }
}
