package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.source.dialect.ResultType;
import dev.millrace.connector.jdbc.source.dialect.SourceDialect;
import dev.millrace.connector.jdbc.source.dialect.ValueKind;
import dev.millrace.connector.jdbc.source.query.KeyColumn;
import dev.millrace.connector.jdbc.source.query.QualifiedName;
import dev.millrace.connector.jdbc.source.query.Relation;
import dev.millrace.connector.jdbc.source.row.ResultColumn;
import dev.millrace.connector.jdbc.source.scan.Key;
import dev.millrace.connector.jdbc.source.scan.Scan;
import dev.millrace.connector.jdbc.source.scan.TimestampColumn;
import dev.millrace.connector.values.Printable;
import dev.millrace.connector.values.SettingException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the scans of one relation from the mode and the relation's columns.
 *
 * @param table null for the query
 */
record ScanPlanner(
        SourceConfig config,
        SourceDialect dialect,
        @Nullable QualifiedName table,
        Relation relation) {

    /**
     * Returns the scans.
     *
     * @throws SettingException when the relation lacks a column that the mode needs
     */
    List<ScanPlan> plan(Instant taskStart) {
        List<Map<String, String>> partitions = OffsetFormat.partitions(table);
        return switch (config.mode) {
            case BULK ->
                List.of(new ScanPlan(
                        new ScanPlan.Bulk(config.getLong(SourceSettings.POLL_INTERVAL_MS)),
                        partitions,
                        uniqueKey(),
                        null,
                        Key.NONE));
            case INCREMENTING -> {
                Long initial = config.getLong(SourceSettings.INCREMENTING_INITIAL);
                yield List.of(new ScanPlan(
                        new ScanPlan.Incrementing(true),
                        partitions,
                        incrementingKey(),
                        sql(incrementingColumn()) + " IS NOT NULL",
                        initial == null ? Key.NONE : Key.of(initial)));
            }
            case TIMESTAMP -> byTimestamp(uniqueKey(), hasNumberAsKey(), "", taskStart);
            case TIMESTAMP_INCREMENTING ->
                byTimestamp(incrementingKey(), true, " AND " + sql(incrementingColumn()) + " IS NOT NULL", taskStart);
        };
    }

    /** Returns the condition for rows that no scan reads, or null if there can be none. */
    @Nullable
    String unreadableRows() {
        boolean incrementing = config.mode == SourceConfig.Mode.INCREMENTING
                || config.mode == SourceConfig.Mode.TIMESTAMP_INCREMENTING;
        return incrementing && incrementingColumn().optional() ? sql(incrementingColumn()) + " IS NULL" : null;
    }

    /** Returns the fields of a record's key. */
    List<String> recordKey() {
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

    /** Returns the columns that tell rows apart. */
    Set<String> keyColumns() {
        return relation.columns().stream()
                .map(ResultColumn::name)
                .filter(column -> primaryKeyNames().stream()
                        .anyMatch(name ->
                                column.equalsIgnoreCase(name) || column.equalsIgnoreCase(Relation.unqualified(name))))
                .collect(Collectors.toSet());
    }

    /** Rows without a timestamp have no place in the order of time, and get a scan of their own. */
    private List<ScanPlan> byTimestamp(
            Map<String, KeyColumn> tieBreaker, boolean tieBreakerGrows, String furtherFilter, Instant taskStart) {
        List<ResultColumn> columns = timestampColumns();
        KeyColumn time = timeKey(columns);
        TimestampColumn timestamp = new TimestampColumn(time.kind(), config.connection.zone(), dialect);
        Map<String, KeyColumn> key = new LinkedHashMap<>(Map.of(OffsetFormat.TIMESTAMP, time));
        key.putAll(tieBreaker);
        Instant initial = config.initialTimestamp(taskStart);
        ScanPlan dated = new ScanPlan(
                new ScanPlan.ByTimestamp(timestamp),
                OffsetFormat.partitions(table),
                key,
                time.expression() + " IS NOT NULL" + furtherFilter,
                initial == null ? Key.NONE : Key.of(timestamp.valueAt(initial)));
        if (dialect.enforcesTypes() && !columns.stream().allMatch(ResultColumn::optional)) {
            return List.of(dated);
        }
        ScanPlan undated = new ScanPlan(
                tieBreakerGrows ? new ScanPlan.Incrementing(false) : new ScanPlan.Bulk(Scan.ONCE),
                List.of(OffsetFormat.nullTimestampPartition(table)),
                tieBreaker,
                time.expression() + " IS NULL" + furtherFilter,
                Key.NONE);
        return List.of(undated, dated);
    }

    private List<ResultColumn> timestampColumns() {
        List<ResultColumn> columns =
                columns(config.timestampColumns.columnsOf(table), SourceSettings.TIMESTAMP_COLUMNS);
        if (columns.isEmpty()) {
            throw new SettingException(
                    SourceSettings.TIMESTAMP_MAPPING,
                    "has no entry for " + relation + "; add one, or set timestamp.column.name");
        }
        for (ResultColumn column : columns) {
            if (dialect.enforcesTypes() && !column.type().isDated()) {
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
        ResultType type = columns.get(0).type();
        return new KeyColumn(
                columns.stream().map(ResultColumn::name).collect(Collectors.joining("|")),
                dialect.sortableMoment(columns.size() == 1 ? all : "COALESCE(" + all + ")"),
                type.isDated() ? type.kind() : ValueKind.TIMESTAMP);
    }

    private Map<String, KeyColumn> incrementingKey() {
        return Map.of(OffsetFormat.INCREMENTING, keyColumn(incrementingColumn()));
    }

    private ResultColumn incrementingColumn() {
        List<ResultColumn> named =
                columns(config.incrementingColumns.columnsOf(table), SourceSettings.INCREMENTING_COLUMN);
        if (named.isEmpty() && !hasNumberAsKey()) {
            throw new SettingException(
                    SourceSettings.INCREMENTING_COLUMN,
                    relation + " has no primary key of one whole number; name a column that grows with each row");
        }
        ResultColumn column = named.isEmpty() ? primaryKey().get(0) : named.get(0);
        if (!relation.canSortBy(column)) {
            throw new SettingException(
                    SourceSettings.INCREMENTING_COLUMN,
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
        return relation.primaryKey().isEmpty() ? config.getList(SourceSettings.PK_FIELDS) : relation.primaryKey();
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
        return new KeyColumn(column.name(), sql(column), column.type().kind());
    }

    private String sql(ResultColumn column) {
        return Relation.ALIAS + "." + config.connection.dialect().quote(column.name());
    }
}
