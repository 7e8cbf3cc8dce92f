package dev.millrace.pipeline.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connect.task.PlainValues;
import dev.millrace.rows.json.SchemaHeader;
import dev.millrace.streams.config.KnownKeys;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import dev.millrace.streams.testing.TestRecord;
import java.util.Map;
import org.apache.kafka.common.serialization.Deserializer;

/** Shows a job's output as JSON. It reads all formats, as a job does. */
final class OutputDecoder {

    private final Deserializer<Object> keys;
    private final Deserializer<Object> values;

    OutputDecoder(String registryUrl) {
        var format = new TopicFormat(Format.JSON, Map.of(KnownKeys.SCHEMA_REGISTRY_URL, registryUrl));
        this.keys = format.serde(Object.class, true).deserializer();
        this.values = format.serde(Object.class, false).deserializer();
    }

    JsonNode decode(String topic, TestRecord<byte[], byte[]> record) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set("key", PlainValues.json(null, keys.deserialize(topic, record.headers(), record.key())));
        json.set("value", PlainValues.json(null, values.deserialize(topic, record.headers(), record.value())));
        json.put("timestamp", record.timestampMs());
        ObjectNode headers = json.putObject("headers");
        record.headers().forEach(header -> {
            if (!SchemaHeader.isNamed(header.key())) {
                headers.set(header.key(), PlainValues.serialized(header.value()));
            }
        });
        return json;
    }
}
