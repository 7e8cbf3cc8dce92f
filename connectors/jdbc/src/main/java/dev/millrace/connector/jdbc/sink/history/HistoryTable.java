package dev.millrace.connector.jdbc.sink.history;

import static java.util.Objects.requireNonNull;

import dev.millrace.connector.jdbc.database.Catalog;
import dev.millrace.connector.jdbc.dialect.Dialect;
import dev.millrace.connector.jdbc.sink.row.HistoryColumns;
import dev.millrace.connector.jdbc.sink.row.RowRules;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sink.row.ValueStatements;
import dev.millrace.connector.jdbc.sql.TableColumn;
import dev.millrace.rows.connect.history.Timeline;
import dev.millrace.rows.connect.history.Version;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and changes the versions in one history table, within the transaction that writes the rows. */
final class HistoryTable {
    /**
     * The time that {@link #load} subtracts from the earliest end time that it searches for, so that it misses no version. SQLite compares times as text, and
     * fractions of a second vary in length there, so two times within the same second may compare in the wrong order.
     */
    private static final long MARGIN_MICROS = 1_000_000;

    private final Catalog.Table table;
    private final ValueStatements statements;
    private final Dialect dialect;
    private final HistoryColumns columns;

    HistoryTable(Catalog.Table table, ValueStatements statements, RowRules rules) {
        this.table = table;
        this.statements = statements;
        this.dialect = statements.dialect();
        this.columns = new HistoryColumns(table, dialect.types(), rules);
    }

    /** Returns the deletes and writes of versions that record these changes of source rows. The caller sends them to the database. */
    List<SinkRow> apply(List<SinkRow> rows, Timeline.Rules rules) throws SQLException {
        Map<String, Timeline<SinkRow>> timelines = new HashMap<>();
        Set<Version<SinkRow>> edited = new LinkedHashSet<>();
        List<Version<SinkRow>> changes = new ArrayList<>(rows.size());
        for (SinkRow row : rows) {
            timelines.computeIfAbsent(keyOf(row), first -> new Timeline<>(rules, edited::add));
            changes.add(new Version<>(
                    row,
                    columns.toMicros(valueOf(row, columns.from)),
                    Version.OPEN,
                    ((Number) valueOf(row, columns.hash)).longValue()));
        }
        load(timelines, changes.stream().mapToLong(Version::from).min().orElseThrow());
        changes.forEach(
                change -> requireNonNull(timelines.get(keyOf(change.place()))).apply(change));
        changes.forEach(edited::remove);

        var byKey = new Target(table, List.of(columns.key, columns.from), 2);
        Stream<SinkRow> deletes = edited.stream()
                .filter(Version::isRemoved)
                .map(version -> new SinkRow(
                        SinkRow.Action.DELETE,
                        byKey,
                        Arrays.copyOf(version.place().values(), byKey.keys()),
                        null));
        Stream<SinkRow> writes = Stream.concat(edited.stream(), changes.stream())
                .filter(version -> !version.isRemoved())
                .map(this::rowOf);
        return Stream.concat(deletes, writes).toList();
    }

    /**
     * Loads stored versions for the keys in {@code timelines}: the current versions, and the versions that end no earlier than {@code earliest} minus
     * {@link #MARGIN_MICROS}. The query is a UNION ALL of these two cases, so that both halves can use the index on key and end time, and skip older versions.
     */
    private void load(Map<String, Timeline<SinkRow>> timelines, long earliest) throws SQLException {
        String select = "SELECT %s, %s, %s, %s FROM %s WHERE %1$s IN (%s) AND %3$s"
                .formatted(
                        quote(columns.key),
                        quote(columns.from),
                        quote(columns.to),
                        quote(columns.hash),
                        dialect.quote(table.name()),
                        // Literals avoid the limit on parameters, and the hashes have only hex digits.
                        timelines.keySet().stream().collect(Collectors.joining("','", "'", "'")));
        var withEnd = new Target(table, List.of(columns.key, columns.from, columns.to), 2);
        String preference = dialect.preferIndexes();
        if (preference != null) {
            statements.meetsRow(preference, List.of());
        }
        try (PreparedStatement query =
                statements.connection().prepareStatement(select + " IS NULL UNION ALL " + select + " >= ?")) {
            query.setObject(1, dialect.types().parameter(columns.toDriver(earliest - MARGIN_MICROS)));
            try (ResultSet found = query.executeQuery()) {
                while (found.next()) {
                    String key = found.getString(1);
                    long from = columns.read(found, 2);
                    // Prepare the row that is sent if this version's end changes. An update would do, since the version
                    // exists, but upserts are faster: many of them can be sent as one bulk statement.
                    var row = new SinkRow(
                            SinkRow.Action.UPSERT,
                            withEnd,
                            new @Nullable Object[] {key, columns.toDriver(from), null},
                            null);
                    requireNonNull(timelines.get(key))
                            .add(new Version<>(row, from, columns.read(found, 3), found.getLong(4)));
                }
            }
        }
    }

    /** Returns a copy of a version's row with its start and end. The original stays unchanged, since its transaction may be repeated. */
    private SinkRow rowOf(Version<SinkRow> version) {
        SinkRow row = version.place();
        @Nullable Object[] values = row.values().clone();
        values[row.target().indexOf(columns.from.name())] = columns.toDriver(version.from());
        values[row.target().indexOf(columns.to.name())] = columns.toDriver(version.to());
        return new SinkRow(row.action(), row.target(), values, null);
    }

    /**
     * Begins a renewal, which finds the rows that the source no longer has. It sets the end of all current versions to {@link Version#UNCONFIRMED}. A version
     * whose row is not sent again keeps that mark until {@link #endRenewal} ends the version.
     */
    void beginRenewal() throws SQLException {
        statements.meetsRow(
                "UPDATE %s SET %s = ? WHERE %2$s IS NULL".formatted(dialect.quote(table.name()), quote(columns.to)),
                timesOf(Version.UNCONFIRMED));
    }

    /**
     * Sets the end of each version that is still {@link Version#UNCONFIRMED} to {@code micros}. A version may have begun after that time, if the source's clock
     * is ahead. Such a version ends at its own start, so that its end is never before its start.
     */
    void endRenewal(long micros) throws SQLException {
        statements.meetsRow(
                "UPDATE %s SET %s = CASE WHEN %s < ? THEN ? ELSE %3$s END WHERE %2$s = ?"
                        .formatted(dialect.quote(table.name()), quote(columns.to), quote(columns.from)),
                timesOf(micros, micros, Version.UNCONFIRMED));
    }

    private List<Object> timesOf(long... micros) {
        return LongStream.of(micros)
                .mapToObj(time -> requireNonNull(columns.toDriver(time)))
                .toList();
    }

    private String quote(TableColumn column) {
        return dialect.quote(column.name());
    }

    private String keyOf(SinkRow row) {
        return (String) valueOf(row, columns.key);
    }

    private static Object valueOf(SinkRow row, TableColumn column) {
        return requireNonNull(row.values()[row.target().indexOf(column.name())]);
    }
}
