package dev.millrace.pipeline.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Turns the input of a job's test into bytes.
 *
 * @param avro returns the converter for {@code key} or {@code value}; null for plain JSON, in which text has no quotes
 */
record InputEncoder(List<JobCase.Input> input, @Nullable Function<String, Converter> avro) {

    /** Returns the records in the order of the input. One without a timestamp has that of its predecessor. */
    List<ProducerRecord<byte[], byte[]>> records() {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        long timestampMs = 0;
        for (JobCase.Input record : input) {
            TestNode timestamp = record.parts().get("timestamp");
            timestampMs = timestamp == null ? timestampMs : TestData.timestampMs(timestamp);
            var headers = new RecordHeaders();
            TestNode named = record.parts().get("headers");
            (named == null ? Map.<String, TestNode>of() : named.map())
                    .forEach((name, value) -> headers.add(name, value.isNull() ? null : plain(value)));
            records.add(new ProducerRecord<>(
                    record.topic(), null, timestampMs, encode(record, "key"), encode(record, "value"), headers));
        }
        return records;
    }

    private byte @Nullable [] encode(JobCase.Input record, String part) {
        TestNode data = record.parts().get(part);
        if (data == null || data.isNull()) {
            return null;
        }
        if (avro == null) {
            return plain(data);
        }
        Schema schema = schema(record, part);
        try {
            return avro.apply(part).fromConnectData(record.topic(), schema, TestData.value(schema, data));
        } catch (DataException e) {
            throw data.error(e.getMessage() + "; correct it, or give its types in " + part + ".schema");
        }
    }

    private static byte[] plain(TestNode data) {
        return (data.isMap() || data.isList() ? data.json().toString() : data.text()).getBytes(UTF_8);
    }

    /** Returns the last schema that the topic's records have named, or else infers a schema from them all. */
    private Schema schema(JobCase.Input record, String part) {
        TestNode named = null;
        for (JobCase.Input earlier : input.subList(0, input.indexOf(record) + 1)) {
            if (earlier.topic().equals(record.topic())) {
                named = earlier.parts().getOrDefault(part + ".schema", named);
            }
        }
        if (named != null) {
            return TestData.schema(named);
        }
        List<JsonNode> values = input.stream()
                .filter(other -> other.topic().equals(record.topic()))
                .map(other -> other.parts().get(part))
                .filter(Objects::nonNull)
                .map(TestNode::json)
                .toList();
        return InferredSchema.of(values);
    }
}
