package dev.millrace.connector.jdbc.source;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Makes the records of one table or query, with their keys and headers. Reading thread only. */
final class RecordFactory {

    /** Enough for a first record in each partition. */
    private static final int FIRST_RECORDS = 1_000;

    private final TopicNames.Topic topic;
    private final List<String> key;
    private final RecordKeys keys;
    private final RecordKeys deletedKeys;
    private final @Nullable Supplier<Schema> declared;
    private long count;
    private @Nullable Header revision;

    /**
     * @param declared the schema of rows that fit their columns. If it is set, the first records with another schema, as for the
     *     decimal NaN, have the table's definition: a sink would create the table for their types
     */
    RecordFactory(TopicNames.Topic topic, List<String> key, @Nullable Supplier<Schema> declared) {
        this.topic = topic;
        this.key = key;
        this.keys = new RecordKeys(key);
        this.deletedKeys = new RecordKeys(key);
        this.declared = declared;
    }

    String topic() {
        return topic.name();
    }

    /** Sets the {@link Mirror#REVISION} of later rows; 0 for none. */
    void revise(long number) {
        revision = number == 0
                ? null
                : new ConnectHeaders().addLong(Mirror.REVISION, number).lastWithName(Mirror.REVISION);
    }

    boolean hasKeys() {
        return !key.isEmpty();
    }

    boolean hasMadeRows() {
        return count > 0;
    }

    SourceRecord ofRow(Map<String, String> partition, Map<String, ?> offset, Struct row) {
        SchemaAndValue rowKey = keys.of(row);
        SourceRecord record =
                new SourceRecord(partition, offset, topic.name(), rowKey.schema(), rowKey.value(), row.schema(), row);
        keys.addName(record.headers());
        addTableName(record);
        if (revision != null) {
            record.headers().add(revision);
        }
        if (count++ < FIRST_RECORDS && declared != null && !declared.get().equals(row.schema())) {
            record.headers().add(new TableDescription(declared.get(), key).header());
        }
        return record;
    }

    /** @param deleted has the key's columns */
    SourceRecord ofTombstone(Map<String, String> partition, Map<String, ?> offset, Struct deleted) {
        SchemaAndValue rowKey = deletedKeys.of(deleted);
        SourceRecord record =
                new SourceRecord(partition, offset, topic.name(), rowKey.schema(), rowKey.value(), null, null);
        keys.addName(record.headers());
        addTableName(record);
        return record;
    }

    /** Returns the record that stands for an empty table. */
    SourceRecord ofDefinition(Map<String, String> partition, Map<String, ?> offset, Schema columns) {
        SourceRecord record =
                new TableDescription(columns, key).toRecord(partition, offset, topic.name(), keys.schemaFor(columns));
        keys.addName(record.headers());
        addTableName(record);
        return record;
    }

    private void addTableName(SourceRecord record) {
        if (topic.table() != null) {
            record.headers().add(topic.table());
        }
    }
}
