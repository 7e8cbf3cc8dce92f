package dev.millrace.connector.jdbc.sink.table;

import dev.millrace.connector.jdbc.definition.Engine;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.connect.DefinedTable;
import dev.millrace.rows.table.ColumnDefinition;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes where the records for one table come from.
 *
 * @param wanted the table that the settings name for the records; during a rebuild (see {@code StagingTables}), that table's staging table
 * @param topic the records' topic before any transform
 * @param defined the definition of the source's table, which the records' schema carries. It is null if the schema has none, if the sink is set to ignore
 *     definitions, or if {@code topic} is not the source table's own topic
 * @param own the sink's engine if the sink uses the source's SQL unchanged, which requires that source and target are the same kind of database; else null
 */
public record Provenance(
        TableName wanted,
        String topic,
        @Nullable DefinedTable defined,
        @Nullable Engine own) {

    /** Returns the source table's columns by name; empty if {@code defined} is null. */
    public Map<String, ColumnDefinition> columns() {
        return defined == null ? Map.of() : defined.columns();
    }

    /**
     * Returns the definition of a source column; null if there is no such column, or the sink does not use the source's SQL. The column's type is completed by
     * {@link Engine#wholeType}, which in MySQL may add the character set.
     */
    public @Nullable ColumnDefinition ownColumn(String name) {
        ColumnDefinition column = columns().get(name);
        return column == null || own == null || defined == null
                ? null
                : column.withType(own.wholeType(column, defined.table().options()));
    }

    /**
     * Returns the topic and the source table that a target table's rows come from, as the sink stores them in its {@link TableNote}.
     *
     * @param setting maps a topic to its table's name, by the sink's settings
     */
    TableNote.Origin origin(UnaryOperator<String> setting) {
        String schema = defined == null ? "" : defined.table().schema();
        String table = defined == null ? "" : defined.table().name();
        return new TableNote.Origin(wanted.toString(), topic, setting.apply(topic), schema, table);
    }

    /** Returns the entry for a table's note that says that the sink makes the column {@code name} with the type {@code type}. */
    TableNote.MadeColumn made(String name, String type) {
        ColumnDefinition ofAnyEngine = columns().get(name);
        ColumnDefinition column = ownColumn(name);
        String followed = ofAnyEngine == null ? "" : ChangedColumns.followed(ofAnyEngine, column != null);
        return new TableNote.MadeColumn(name, type, column == null ? "" : column.type(), followed);
    }

    List<TableNote.Last> sequences() {
        return columns().values().stream()
                .flatMap(column -> Stream.ofNullable(column.sequence())
                        .map(sequence -> new TableNote.Last(column.name(), sequence.last())))
                .toList();
    }
}
