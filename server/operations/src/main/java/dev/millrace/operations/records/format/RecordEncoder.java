package dev.millrace.operations.records.format;

import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.rows.ValueException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Encodes the records for one topic. It registers no schema. One thread. */
public final class RecordEncoder {

    private final String topic;
    private final PayloadEncoder keys;
    private final PayloadEncoder values;

    RecordEncoder(String topic, PayloadEncoder keys, PayloadEncoder values) {
        this.topic = topic;
        this.keys = keys;
        this.values = values;
    }

    /** @throws RequestRefusedException with the part and the field that can't be written */
    public ProducerRecord<byte[], byte[]> encode(Draft draft) {
        Headers headers = new RecordHeaders();
        draft.headers().forEach(header -> headers.add(header.name(), bytes(header)));
        byte[] key = keys.encode(draft.key(), headers);
        byte[] value = values.encode(draft.value(), headers);
        return new ProducerRecord<>(topic, draft.partition(), draft.timestamp(), key, value, headers);
    }

    private static byte @Nullable [] bytes(ShownHeader header) {
        Payload value = header.value();
        if (value == null) {
            return null;
        }
        if (value.format().isJson()) {
            throw RequestRefusedException.badRequest(
                    "header " + header.name() + " has the format " + value.format() + ": use text, hex or a number");
        }
        try {
            return Scalars.write(value.format(), value.text());
        } catch (ValueException e) {
            throw RequestRefusedException.badRequest(
                    "header " + header.name() + " " + e.reason() + ": correct it, or its format");
        }
    }
}
