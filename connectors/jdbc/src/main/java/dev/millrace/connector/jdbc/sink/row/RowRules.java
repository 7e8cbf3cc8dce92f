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
 * @param action the action for a record that has a value: insert, upsert or update
 * @param deletes whether a record without a value deletes a row
 * @param zone the time zone in which points in time are stored
 * @param dateZone the time zone for dates. A date is taken as midnight in UTC, and becomes the date of that moment in this zone. UTC keeps dates as they are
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
     * The settings for which fields are written, and how.
     *
     * @param whitelist the names of the fields to write in addition to the key; empty for all
     * @param declared the field types for keys and values that have no schema; empty to use the types of the table's columns
     * @param valueColumn the column for a record value that has no fields, such as a plain string; empty to refuse such values
     * @param defaults whether a null field is written as its default value
     * @param mixesTypes whether a value may keep its own type in a column of another type, as SQLite allows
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

    /** Returns whether the settings make the sink upsert by the record's key, so that a record replaces the row of earlier records with the same key. */
    public boolean replacesByKey() {
        return primaryKey.usesRecordKey() && action == SinkRow.Action.UPSERT;
    }

    /** Returns whether a record with a value is written as an upsert or update, so that writing it twice does no harm. */
    public boolean isIdempotent(SinkRecord record) {
        return actionOf(record) != SinkRow.Action.INSERT;
    }
}
