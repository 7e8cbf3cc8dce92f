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
 * Keeps a step in one transaction when the source of a mirrored table changes its columns or key. The mirror then sends all rows again, so the rows before a
 * topic's last change are skipped. A table with a key is altered in place for a wider type or a renamed key. Any other change fills one of the {@link
 * StagingTables}. Task's thread only.
 */
final class AlteredSources {
    private static final class Change {
        final SinkRecord first;
        final @Nullable String newKey;

        /** The table that a staging table replaces; null if it is altered in place. */
        final Catalog.@Nullable Table replaced;

        /** The reason to keep a copy of the table's former rows, which may have values that the new ones lack; null if there is none. */
        @Nullable
        String causeToArchive;

        /** By partition, the offset of the topic's previous change. Records before it can't show this change, even if they have the same schema. */
        final Map<Integer, Long> earlierStarts = new HashMap<>();

        /** By partition, the offset of the first record that shows this change. */
        final Map<Integer, Long> starts = new HashMap<>();

        /** The partitions with skipped rows. Each must also show the change, or those rows may have been the latest versions. */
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

    /** Returns how many of the step's restarts were for changes of its sources. */
    int followed() {
        return followed;
    }

    void forget() {
        changes.clear();
        renamed.clear();
        followed = 0;
    }

    /** Follows a source's change by altering or staging its table, for the step's next attempt. Returns false if the step must be written in parts. */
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

    /** Renames a table at once. If a second record asks for yet another name, the later of the two records begins a staging table. */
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
     * Begins a staging table for the rows from {@code first} on. Returns false if the table can't be replaced that way.
     *
     * @param causeToArchive null if the new rows have all values of the former ones, or no reader has seen the former ones
     */
    private boolean replace(SinkRecord first, @Nullable String causeToArchive) {
        Change earlier = changes.get(first.originalTopic());
        Catalog.Table replaced = earlier == null ? null : earlier.replaced;
        if (earlier == null || replaced == null) {
            replaced = replaceable(first);
        } else if (earlier.first.equals(first)) {
            return false; // The staging table was made for this very record.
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

    /** Returns whether to skip a record, since it comes before its topic's change. A table that is altered in place still gets the deletes. */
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

    /** Notes a record that has made no row, although it is the step's last one for its key. See {@link #areComplete}. */
    void onUnwritten(SinkRecord record) {
        Change change = changes.get(record.originalTopic());
        if (change != null && (change.newKey != null || !KeylessRows.isDelete(record))) {
            change.awaited.add(record.originalKafkaPartition());
        }
    }

    /** Returns whether the changed tables have got all rows again. Not so if compaction removed a change's first records, or other writers added rows. */
    boolean areComplete() {
        return changes.values().stream()
                .allMatch(change -> change.starts.keySet().containsAll(change.awaited)
                        && (change.newKey != null
                                || change.replaced == null
                                || stagingTables.countMissing(change.replaced) <= change.deleteCount));
    }
}
