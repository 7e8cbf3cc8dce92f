package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.Fields;
import dev.millrace.rows.contract.TableTransform;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Values;
import org.jspecify.annotations.Nullable;

/**
 * Removes keys that identify no row, so that a sink adds each record instead of replacing the one before. A value without fields
 * means nothing alone, so the key moves into it. So does the key of an event, which may be the only place that names its subject.
 * One thread only.
 */
public final class DropKey<R extends ConnectRecord<R>> extends RecordPlugin implements TableTransform<R> {

    private static final String TOPICS = "topics";
    private static final String EVENT_TOPICS = "event.topics";
    private static final String KEY = "record_key";
    private static final String VALUE = "record_value";

    private final FieldAccess fields = new FieldAccess();
    private Set<String> topics = Set.of();
    private Set<String> eventTopics = Set.of();

    /** The schema of the last value that took its key. */
    private @Nullable Schema pair;

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(
                        TOPICS,
                        ConfigDef.Type.LIST,
                        ConfigDef.Importance.HIGH,
                        "The topics whose records lose their keys.")
                .define(
                        EVENT_TOPICS,
                        ConfigDef.Type.LIST,
                        "",
                        ConfigDef.Importance.MEDIUM,
                        "Those of the topics whose keys move to the field record_key, and whose tombstones are left out.");
    }

    @Override
    void configure(AbstractConfig config) {
        topics = Set.copyOf(config.getList(TOPICS));
        eventTopics = Set.copyOf(config.getList(EVENT_TOPICS));
    }

    @Override
    public @Nullable R apply(R record) {
        Object value = record.value();
        boolean isEvent = eventTopics.contains(record.topic());
        if (isEvent && value == null) {
            return null;
        }
        if (record.key() == null || !topics.contains(record.topic())) {
            return record;
        }
        if (isEvent && Fields.areIn(value) && Fields.find(value, KEY) == null) {
            return withKeyAsField(record);
        }
        if (value == null || Fields.areIn(value)) {
            return withoutKey(record, record.valueSchema(), value);
        }
        if (record.keySchema() == null || record.valueSchema() == null) {
            return withoutKey(record, null, Map.of(KEY, record.key(), VALUE, value));
        }
        Schema schema = pair(record.keySchema(), record.valueSchema());
        return withoutKey(
                record, schema, new Struct(schema).put(KEY, record.key()).put(VALUE, value));
    }

    /** The field is optional, since other events may have no key. */
    private R withKeyAsField(R record) {
        // The schema of a map has one type for all entries, which may not fit the key.
        Schema struct = record.value() instanceof Struct ? record.valueSchema() : null;
        SchemaAndValue key = record.keySchema() == null && struct != null
                ? new SchemaAndValue(Schema.OPTIONAL_STRING_SCHEMA, Values.convertToString(null, record.key()))
                : FieldAccess.optional(new SchemaAndValue(record.keySchema(), record.key()));
        SchemaAndValue row = fields.with(new SchemaAndValue(struct, record.value()), KEY, key);
        return withoutKey(record, row.schema(), row.value());
    }

    private Schema pair(Schema key, Schema value) {
        if (pair == null
                || !pair.field(KEY).schema().equals(key)
                || !pair.field(VALUE).schema().equals(value)) {
            pair = SchemaBuilder.struct().field(KEY, key).field(VALUE, value).build();
        }
        return pair;
    }

    private R withoutKey(R record, @Nullable Schema schema, @Nullable Object value) {
        return record.newRecord(record.topic(), record.kafkaPartition(), null, null, schema, value, record.timestamp());
    }
}
