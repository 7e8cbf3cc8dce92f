package dev.millrace.connector.transforms;

import dev.millrace.rows.connect.Fields;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.transforms.Transformation;
import org.jspecify.annotations.Nullable;

/**
 * Removes keys that identify no row, so that a sink adds each record instead of replacing the one before. A value without fields
 * means nothing alone, so the key moves into it. One thread only.
 */
public final class DropKey<R extends ConnectRecord<R>> implements Transformation<R>, Versioned {

    private static final String TOPICS = "topics";
    private static final String KEY = "record_key";
    private static final String VALUE = "record_value";

    private Set<String> topics = Set.of();

    /** The schema of the last value that took its key. */
    private @Nullable Schema pair;

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(
                        TOPICS,
                        ConfigDef.Type.LIST,
                        ConfigDef.Importance.HIGH,
                        "The topics whose records lose their keys.");
    }

    @Override
    public void configure(Map<String, ?> settings) {
        topics = Set.copyOf(new AbstractConfig(config(), settings, false).getList(TOPICS));
    }

    @Override
    public R apply(R record) {
        Object value = record.value();
        if (record.key() == null || !topics.contains(record.topic())) {
            return record;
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

    @Override
    public String version() {
        return SharedSettings.VERSION;
    }

    @Override
    public void close() {}
}
