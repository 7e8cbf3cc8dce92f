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
 * Adapts a mirrored table within a step when its source alters a column's type or the key, so that the step can stay one transaction. After such an
 * alteration, the mirror sends all rows again. So the step skips the records before the topic's last alteration, except deletes in a table that is altered in
 * place.
 *
 * <p>If the records have keys, and the alteration only widens a type or renames the key's column, the table is altered in place. For any other new type or
 * key, the new rows go to a staging table that then replaces the table; see {@link StagingTables}. This class also follows a renamed table. It does not handle
 * added or dropped columns. Task's thread only.
 */
final class AlteredSources {
    private static final class Change {
        final SinkRecord first;
        final @Nullable String newKey;

        /** The table that a staging table will replace; null if the table is altered in place instead. */
        final Catalog.@Nullable Table replaced;

        /**
         * The reason to keep a copy of the table's former rows, such as "its source has another type"; null if no copy is needed. The former rows may have
         * values that the new rows lack.
         */
        @Nullable
        String causeToArchive;

        /**
         * By partition, the offset at which the topic's previous change begins. A record before that offset does not belong to this change, even if it has the
         * same schema. For example, when a type goes from A to B and back to A, the records from before B have the schema of the last change.
         */
        final Map<Integer, Long> earlierStarts = new HashMap<>();

        /** By partition, the offset of the first record that shows this change, by having the new schema or the header that announces the new key. */
        final Map<Integer, Long> starts = new HashMap<>();

        /**
         * The partitions in which the step has skipped the last record of some key, expecting the mirror to send that row again.
         * {@link AlteredSources#areComplete} requires each of these partitions to be in {@link #starts}. Otherwise the rows were not sent again, and the
         * skipped record may have been the latest version of its row.
         */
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

    /** By topic, the record that has made this step rename the topic's table. */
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

    /** Returns how many times this step has adapted a table, not counting a plain rename. Each time may have cost the step a restart. */
    int followed() {
        return followed;
    }

    void forget() {
        changes.clear();
        renamed.clear();
        followed = 0;
    }

    /**
     * Adapts a table to the change of its source that a record shows: renames the table, alters it in place, or begins a staging table. The caller must then
     * convert the step's records again. Returns false if the change can't be made within one step, so that the step must be split.
     */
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
        return replace(record, keepsValues || database.newTables().hasTableOf(topic) ? null : cause);
    }

    /**
     * Handles a record that asks for a new name for its table. For a topic's first such record in the step, the table is renamed at once. For a second such
     * record, this method begins a staging table, which gets the rows from the higher of the two offsets on. Returns false if it can't begin the staging table,
     * as when the two records are in different partitions.
     */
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
     * Begins a staging table for the rows of {@code first} and the records after it. Returns false if a staging table can't replace the record's table.
     *
     * @param causeToArchive the reason to keep a copy of the table's former rows; null if no copy is needed, because the new rows have all the former values or
     *     because no reader has seen the former rows
     */
    private boolean replace(SinkRecord first, @Nullable String causeToArchive) {
        Change earlier = changes.get(first.originalTopic());
        Catalog.Table replaced = earlier == null ? null : earlier.replaced;
        if (earlier == null || replaced == null) {
            replaced = replaceable(first);
        } else if (earlier.first.equals(first)) {
            return false; // This record has begun the staging table, so another one would not fit it either.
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

    /** Returns a record's table if a staging table may replace it; else null. */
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

    /**
     * Returns whether to skip a record because it comes before the last change of its topic's source, or is one of the tombstones that announce a new key. If
     * the table is altered in place, deletes are never skipped, since that table keeps its former rows.
     */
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

    /**
     * Notes that the step has written no row for the last record of some key, by adding the record's partition to {@link Change#awaited}. If the source table
     * keeps its key, a delete is not noted, since the mirror does not send a deleted row again.
     */
    void onUnwritten(SinkRecord record) {
        Change change = changes.get(record.originalTopic());
        if (change != null && (change.newKey != null || !KeylessRows.isDelete(record))) {
            change.awaited.add(record.originalKafkaPartition());
        }
    }

    /**
     * Returns whether the step has written all rows of the changed tables again. The result is false in two cases:
     *
     * <ul>
     *   <li>A partition with skipped rows has no record that shows the change, as when compaction has removed the change's first records.
     *   <li>The key is unchanged, and a staging table lacks more of the former rows than the step's deletes explain. For example, 5 rows are missing but the
     *       step has 2 deletes, because other writers had added 3 rows to the table.
     * </ul>
     */
    boolean areComplete() {
        return changes.values().stream()
                .allMatch(change -> change.starts.keySet().containsAll(change.awaited)
                        && (change.newKey != null
                                || change.replaced == null
                                || stagingTables.countMissing(change.replaced) <= change.deleteCount));
    }
}
