package dev.millrace.connect.task.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.task.PlainValues;
import dev.millrace.rows.connect.TypeNames;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/** Shows the parts of a record as JSON. Of several headers with one name, the last is shown. */
final class RecordJson {

    /** Ends recursive schemas. */
    private static final int SCHEMA_DEPTH_MAX = 10;

    private RecordJson() {}

    static ObjectNode of(ConnectRecord<?> record) {
        ObjectNode json = place(record.topic(), record.kafkaPartition(), record.timestamp());
        json.set("key", PlainValues.json(record.keySchema(), record.key()));
        json.set("value", PlainValues.json(record.valueSchema(), record.value()));
        ObjectNode headers = json.putObject("headers");
        record.headers()
                .forEach(header -> headers.set(header.key(), PlainValues.json(header.schema(), header.value())));
        json.set("key.schema", schema(record.keySchema(), 0));
        json.set("value.schema", schema(record.valueSchema(), 0));
        return json;
    }

    static ObjectNode of(ProducerRecord<byte[], byte[]> record) {
        return serialized(
                place(record.topic(), record.partition(), record.timestamp()),
                record.key(),
                record.value(),
                record.headers());
    }

    static ObjectNode of(ConsumerRecord<byte[], byte[]> record) {
        return serialized(
                place(record.topic(), record.partition(), record.timestamp()).put("offset", record.offset()),
                record.key(),
                record.value(),
                record.headers());
    }

    private static ObjectNode place(@Nullable String topic, @Nullable Integer partition, @Nullable Long timestamp) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("topic", topic)
                .put("partition", partition)
                .put("timestamp", timestamp);
    }

    private static ObjectNode serialized(
            ObjectNode json, byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        json.set("key", PlainValues.serialized(key));
        json.set("value", PlainValues.serialized(value));
        ObjectNode shown = json.putObject("headers");
        headers.forEach(header -> shown.set(header.key(), PlainValues.serialized(header.value())));
        return json;
    }

    /** Returns a schema in the notation of pipeline tests. */
    private static JsonNode schema(@Nullable Schema schema, int depth) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (schema == null || depth > SCHEMA_DEPTH_MAX) {
            return nodes.nullNode();
        }
        if (schema.type() == Schema.Type.STRUCT) {
            ObjectNode fields = nodes.objectNode();
            schema.fields().forEach(field -> fields.set(field.name(), schema(field.schema(), depth + 1)));
            return fields;
        }
        if (schema.type() == Schema.Type.MAP) {
            return nodes.objectNode().set("*", schema(schema.valueSchema(), depth + 1));
        }
        if (schema.type() == Schema.Type.ARRAY) {
            return nodes.arrayNode().add(schema(schema.valueSchema(), depth + 1));
        }
        return nodes.textNode(TypeNames.ofConnect(schema));
    }
}
