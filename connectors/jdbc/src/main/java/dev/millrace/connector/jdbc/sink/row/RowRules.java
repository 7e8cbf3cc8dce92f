package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.dialect.SqlTypes;
import dev.millrace.connector.jdbc.sink.row.value.ColumnValues;
import dev.millrace.connector.jdbc.sql.Column;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The settings for the conversion of records to rows.
 *
 * @param action of a record with a value
 * @param deletes whether a record without a value deletes a row
 * @param zone in which moments are stored
 * @param dateZone in which a date's midnight in UTC is read; UTC keeps dates as they are
 */
public record RowRules(
        TableNames tables,
        PrimaryKey primaryKey,
        Fields fields,
        SinkRow.Action action,
        boolean deletes,
        ZoneId zone,
        ZoneId dateZone) {

    /**
     * The fields to write.
     *
     * @param whitelist empty for all
     * @param declared types of the fields of values without a schema; empty to use those of the table
     * @param valueColumn the column for a value that has no fields; empty to refuse such values
     * @param defaults whether a null field is written as its default value
     * @param mixesTypes whether plain values keep their types in any column
     */
    public record Fields(
            Set<String> whitelist, List<Column> declared, String valueColumn, boolean defaults, boolean mixesTypes) {

        boolean includes(String name) {
            return whitelist.isEmpty() || whitelist.contains(name);
        }
    }

    /** Returns the action of a record with a value. */
    SinkRow.Action actionOf(SinkRecord record) {
        return primaryKey.isAbsentFrom(record) ? SinkRow.Action.INSERT : action;
    }

    ColumnValues valuesFor(SqlTypes types) {
        return new ColumnValues(types, fields.mixesTypes(), zone, dateZone);
    }

    /** Returns whether writing a record twice has the same effect as writing it once. */
    public boolean isIdempotent(SinkRecord record) {
        return actionOf(record) != SinkRow.Action.INSERT;
    }
}
