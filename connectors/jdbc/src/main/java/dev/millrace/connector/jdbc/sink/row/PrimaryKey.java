package dev.millrace.connector.jdbc.sink.row;

import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The settings {@code pk.mode} and {@code pk.fields}, which say from which part of a record a row takes its primary key.
 *
 * @param fields the fields that make up the key; empty to let the sink choose. If the key does not come from fields, as with a plain number or with
 *     {@code pk.mode=kafka}, this list names the key's columns instead
 */
public record PrimaryKey(Mode mode, List<String> fields) {

    /** The values of {@code pk.mode}. */
    public enum Mode {
        NONE,
        /** Topic, partition and offset. */
        KAFKA,
        RECORD_KEY,
        RECORD_VALUE,
        /** Uses the record's key. For a record without a key, uses the value's fields that {@code pk.fields} names; if it names none, the row has no key. */
        AUTO
    }

    /** The default names of the key's columns in the mode {@link Mode#KAFKA}. */
    static final List<String> KAFKA_COLUMNS = List.of("__connect_topic", "__connect_partition", "__connect_offset");

    /** @throws IllegalArgumentException if the mode is {@link Mode#KAFKA}, and {@code fields} has neither three names nor none */
    public PrimaryKey {
        fields = mode == Mode.KAFKA && fields.isEmpty() ? KAFKA_COLUMNS : List.copyOf(fields);
        if (mode == Mode.KAFKA && fields.size() != KAFKA_COLUMNS.size()) {
            throw new IllegalArgumentException("three names are needed: for the topic, the partition and the offset");
        }
    }

    public boolean usesRecordKey() {
        return mode == Mode.RECORD_KEY || mode == Mode.AUTO;
    }

    /** Returns whether the settings leave the key's columns to the sink. */
    boolean isInferred() {
        return mode == Mode.AUTO && fields.isEmpty();
    }

    /** Returns whether a record is written without a key. */
    boolean isAbsentFrom(SinkRecord record) {
        return mode == Mode.NONE || (mode == Mode.AUTO && record.key() == null && fields.isEmpty());
    }
}
