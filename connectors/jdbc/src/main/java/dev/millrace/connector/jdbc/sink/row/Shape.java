package dev.millrace.connector.jdbc.sink.row;

import dev.millrace.connector.jdbc.sql.Column;
import dev.millrace.connector.jdbc.sql.TableName;
import dev.millrace.rows.ValueException;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/**
 * The columns that records with the same topic and fields write.
 *
 * @param inputs keys first
 * @param keyInValue the value's field for the key's column, if the settings don't name that column; it must equal the key
 * @param order the order of the columns in a new table; those that it lacks come first
 */
record Shape(
        String topic,
        TableName table,
        List<Input> inputs,
        @Nullable Input keyInValue,
        List<String> order) {

    /** Reads one column's value from a record. */
    interface Source {
        @Nullable
        Object value(SinkRecord record) throws ValueException;
    }

    /**
     * A column and the source of its values.
     *
     * @param schema of the values; null if they have none
     */
    record Input(Column column, @Nullable Schema schema, Source source) {}
}
