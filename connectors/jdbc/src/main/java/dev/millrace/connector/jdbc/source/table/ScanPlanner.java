package dev.millrace.connector.jdbc.source.table;

import dev.millrace.connector.jdbc.source.config.OffsetFormat;
import dev.millrace.connector.jdbc.source.config.ScanPlan;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.query.AlteredException;
import dev.millrace.connector.jdbc.source.query.KeyColumn;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.row.ResultColumn;
import dev.millrace.connector.jdbc.source.scan.Key;
import dev.millrace.connector.jdbc.source.scan.Scan;
import dev.millrace.connector.jdbc.source.scan.TimestampColumn;
import dev.millrace.connector.jdbc.sql.ColumnType;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.Printable;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the scans of one relation from the mode and the relation's columns.
 *
 * @param table null for the query
 * @param lostKey the columns of a former primary key that the records keep; else empty
 */
public record ScanPlanner(SourceConfig config, @Nullable QualifiedName table, Relation relation, List<String> lostKey) {

    /**
     * Returns the scans.
     *
     * @throws SettingException when the relation lacks a column that the mode needs
     */
    public List<ScanPlan> plan(Instant taskStart) {

        return switch (config.mode) {
            case AUTO ->
                switch (following()) {
                    case BY_CURSOR -> byCursor(column(config.cursor(), SourceSettings.CURSOR), taskStart);
                    case BY_KEY -> List.of(incrementing(primaryKey().get(0), Key.NONE));
                    case NOT_AT_ALL -> List.of(bulk(Scan.ONCE));
                };
            case BULK -> List.of(bulk(config.getLong(SourceSettings.POLL_INTERVAL_MS)));
            case INCREMENTING -> {
                Long initial = config.getLong(SourceSettings.INCREMENTING_INITIAL);
                yield List.of(incrementing(incrementingColumn(), initial == null ? Key.NONE : Key.of(initial)));
            }
            case TIMESTAMP -> byTimestamp(timestampColumns(), uniqueKey(), hasNumberAsKey(), "", taskStart);
            case TIMESTAMP_INCREMENTING ->
                byTimestamp(
                        timestampColumns(),
                        incrementingKey(incrementingColumn()),
                        true,
                        " AND " + sql(incrementingColumn()) + " IS NOT NULL",
                        taskStart);
        };
    }

    public Following following() {
        if (!config.cursor().isEmpty() && relation.has(List.of(config.cursor()))) {
            return Following.BY_CURSOR;
        }
        return config.isIncremental() && hasNumberAsKey() ? Following.BY_KEY : Following.NOT_AT_ALL;
    }

    /** Returns whether tasks can share the rows without changing the order of any record's key. */
    boolean canBeShared() {
        return config.mode == SourceConfig.Mode.AUTO
                && !config.isMirror
                && !config.isIncremental()
                && hasNumberAsKey()
                && !hasKeyFields();
    }

    private ScanPlan bulk(long intervalMs) {
        return new ScanPlan(new ScanPlan.Bulk(intervalMs), OffsetFormat.partitions(table), uniqueKey(), null, Key.NONE);
    }

    private ScanPlan incrementing(ResultColumn column, Key initial) {
        return new ScanPlan(
                new ScanPlan.Incrementing(true),
                OffsetFormat.partitions(table),
                incrementingKey(column),
                sql(column) + " IS NOT NULL",
                initial);
    }

    /** SQLite's times are often in columns of text. */
    private List<ScanPlan> byCursor(ResultColumn cursor, Instant taskStart) {
        if (cursor.type().isDated()
                || (config.connection.dialect().mixesTypes() && cursor.type().kind() == ColumnType.Kind.TEXT)) {
            return byTimestamp(List.of(cursor), uniqueKey(), hasNumberAsKey(), "", taskStart);
        }
        ScanPlan growing = incrementing(sortable(cursor, SourceSettings.CURSOR), Key.NONE);
        return cursor.optional()
                ? List.of(withoutValue(sql(cursor) + " IS NULL", uniqueKey(), hasNumberAsKey()), growing)
                : List.of(growing);
    }

    /** Rows with null in the column that orders the others get a scan of their own. */
    private ScanPlan withoutValue(String filter, Map<String, KeyColumn> key, boolean keyGrows) {
        return new ScanPlan(
                keyGrows ? new ScanPlan.Incrementing(false) : new ScanPlan.Bulk(Scan.ONCE),
                List.of(OffsetFormat.nullTimestampPartition(table)),
                key,
                filter,
                Key.NONE);
    }

    /** Returns the condition for rows that no scan reads, or null if there can be none. */
    @Nullable
    String unreadableRows() {
        boolean incrementing = config.mode == SourceConfig.Mode.INCREMENTING
                || config.mode == SourceConfig.Mode.TIMESTAMP_INCREMENTING;
        return incrementing && incrementingColumn().optional() ? sql(incrementingColumn()) + " IS NULL" : null;
    }

    /** Returns the fields of a record's key. */
    public List<String> recordKey() {
        if (!lostKey.isEmpty() && !hasKeyFields() && (config.hasOptionalKeys() || config.hasRecordKeys())) {
            return lostKey;
        }
        if (config.hasOptionalKeys()) {
            List<ResultColumn> key = hasKeyFields() ? columns(keyFields(), SourceSettings.PK_FIELDS) : primaryKey();
            return key.stream().map(ResultColumn::name).toList();
        }
        if (!config.hasRecordKeys()) {
            return List.of();
        }
        if (primaryKey().isEmpty()) {
            throw new SettingException(
                    SourceSettings.PK_FIELDS,
                    relation + " has no primary key for the records' keys; name its unique columns");
        }
        return primaryKey().stream().map(ResultColumn::name).toList();
    }

    /** Checks after a reading that no two of its rows have got one key, since the database does not enforce a lost key. */
    public void requireLostKey(Relations relations) {
        if (!lostKey.isEmpty() && !relations.isUnique(relation, lostKey)) {
            throw new AlteredException(relation);
        }
    }

    /** Returns the columns that tell rows apart. */
    Set<String> keyColumns() {
        return relation.columns().stream()
                .map(ResultColumn::name)
                .filter(column -> Stream.concat(primaryKeyNames().stream(), recordKey().stream())
                        .anyMatch(name ->
                                column.equalsIgnoreCase(name) || column.equalsIgnoreCase(Relation.unqualified(name))))
                .collect(Collectors.toSet());
    }

    private List<ScanPlan> byTimestamp(
            List<ResultColumn> columns,
            Map<String, KeyColumn> tieBreaker,
            boolean tieBreakerGrows,
            String furtherFilter,
            Instant taskStart) {
        KeyColumn time = timeKey(columns);
        TimestampColumn timestamp = new TimestampColumn(
                time.kind(),
                config.connection.zone(),
                config.connection.dialect().reading());
        Map<String, KeyColumn> key = new LinkedHashMap<>(Map.of(OffsetFormat.TIMESTAMP, time));
        key.putAll(tieBreaker);
        Instant initial = config.initialTimestamp(taskStart);
        ScanPlan dated = new ScanPlan(
                new ScanPlan.ByTimestamp(timestamp),
                OffsetFormat.partitions(table),
                key,
                time.expression() + " IS NOT NULL" + furtherFilter,
                initial == null ? Key.NONE : Key.of(timestamp.valueAt(initial)));
        if (!config.connection.dialect().mixesTypes() && !columns.stream().allMatch(ResultColumn::optional)) {
            return List.of(dated);
        }
        return List.of(
                withoutValue(time.expression() + " IS NULL" + furtherFilter, tieBreaker, tieBreakerGrows), dated);
    }

    private List<ResultColumn> timestampColumns() {
        List<ResultColumn> columns =
                columns(config.timestampColumns.columnsOf(table), SourceSettings.TIMESTAMP_COLUMNS);
        if (columns.isEmpty()) {
            throw SettingException.of(
                    SourceSettings.TIMESTAMP_MAPPING,
                    "has no entry for {}; add one, or set {timestamp.column.name}",
                    relation);
        }
        for (ResultColumn column : columns) {
            if (!config.connection.dialect().mixesTypes() && !column.type().isDated()) {
                throw new SettingException(
                        SourceSettings.TIMESTAMP_COLUMNS,
                        "column " + Printable.line(column.name()) + " of " + relation
                                + " is no timestamp or date; choose another, or convert it in a query");
            }
        }
        return columns;
    }

    private KeyColumn timeKey(List<ResultColumn> columns) {
        String all = columns.stream().map(this::sql).collect(Collectors.joining(", "));
        ColumnType type = columns.get(0).type();
        return new KeyColumn(
                columns.stream().map(ResultColumn::name).collect(Collectors.joining("|")),
                config.connection
                        .dialect()
                        .reading()
                        .sortableMoment(columns.size() == 1 ? all : "COALESCE(" + all + ")"),
                type.isDated() ? type.kind() : ColumnType.Kind.TIMESTAMP,
                false);
    }

    private Map<String, KeyColumn> incrementingKey(ResultColumn column) {
        return Map.of(OffsetFormat.INCREMENTING, keyColumn(column));
    }

    private ResultColumn incrementingColumn() {
        List<ResultColumn> named =
                columns(config.incrementingColumns.columnsOf(table), SourceSettings.INCREMENTING_COLUMN);
        if (named.isEmpty() && !hasNumberAsKey()) {
            throw new SettingException(
                    SourceSettings.INCREMENTING_COLUMN,
                    relation + " has no primary key of one whole number; name a column that grows with each row");
        }
        return sortable(named.isEmpty() ? primaryKey().get(0) : named.get(0), SourceSettings.INCREMENTING_COLUMN);
    }

    private ResultColumn sortable(ResultColumn column, String setting) {
        if (!relation.canSortBy(column)) {
            throw new SettingException(
                    setting,
                    "column " + Printable.line(column.name()) + " of " + relation
                            + " has no exact order; choose a whole number, a decimal or text");
        }
        return column;
    }

    private boolean hasNumberAsKey() {
        return primaryKey().size() == 1 && primaryKey().get(0).type().isWholeNumber();
    }

    private Map<String, KeyColumn> uniqueKey() {
        Map<String, KeyColumn> key = new LinkedHashMap<>();
        if (primaryKey().stream().allMatch(relation::canSortBy)) {
            primaryKey().forEach(column -> key.put(OffsetFormat.KEY_PREFIX + column.name(), keyColumn(column)));
        }
        return key;
    }

    private List<ResultColumn> primaryKey() {
        return primaryKeyNames().stream()
                .map(name -> relation.column(name, SourceSettings.PK_FIELDS))
                .toList();
    }

    private List<String> primaryKeyNames() {
        if (!relation.primaryKey().isEmpty()) {
            return relation.primaryKey();
        }
        // Pages by a column with nulls would leave rows out.
        boolean standsIn = !config.hasOptionalKeys()
                || (hasKeyFields()
                        && columns(keyFields(), SourceSettings.PK_FIELDS).stream()
                                .noneMatch(ResultColumn::optional));
        return standsIn ? keyFields() : List.of();
    }

    /** Returns whether {@code pk.fields} names columns of this relation. */
    public boolean hasKeyFields() {
        return !keyFields().isEmpty() && relation.has(keyFields());
    }

    private List<String> keyFields() {
        return config.getList(SourceSettings.PK_FIELDS);
    }

    private List<ResultColumn> columns(List<String> names, String setting) {
        return names.stream().map(name -> column(name, setting)).toList();
    }

    /** Without quotes, the database would choose between names that differ in letter case only. */
    private ResultColumn column(String name, String setting) {
        ResultColumn column = relation.column(name, setting);
        if (!config.quotesNames()
                && relation.columns().stream()
                        .anyMatch(other -> !other.equals(column) && other.name().equalsIgnoreCase(column.name()))) {
            throw new SettingException(
                    SourceSettings.QUOTE,
                    relation + " has several columns named " + Printable.line(name)
                            + " without quotes; set it to always, and name the column exactly");
        }
        return column;
    }

    private KeyColumn keyColumn(ResultColumn column) {
        return new KeyColumn(
                column.name(),
                sql(column),
                column.type().kind(),
                config.connection.dialect().mixesTypes());
    }

    private String sql(ResultColumn column) {
        return Relation.ALIAS + "." + config.connection.dialect().quote(column.name());
    }
}
