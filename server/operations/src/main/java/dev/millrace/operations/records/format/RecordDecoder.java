package dev.millrace.operations.records.format;

import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Decodes records in the formats that a user has chosen. A part that is null has no result. Any thread. */
public final class RecordDecoder {

    private final PayloadDecoder keys;
    private final Format keyFormat;
    private final PayloadDecoder values;
    private final Format valueFormat;

    RecordDecoder(PayloadDecoder keys, Format keyFormat, PayloadDecoder values, Format valueFormat) {
        this.keys = keys;
        this.keyFormat = keyFormat;
        this.values = values;
        this.valueFormat = valueFormat;
    }

    public @Nullable Decoded key(ConsumerRecord<byte[], byte[]> record) {
        return record.key() == null ? null : keys.decode(record, record.key(), record.serializedKeySize(), keyFormat);
    }

    public @Nullable Decoded value(ConsumerRecord<byte[], byte[]> record) {
        return record.value() == null
                ? null
                : values.decode(record, record.value(), record.serializedValueSize(), valueFormat);
    }

    public static @Nullable Decoded header(Header header) {
        return header.value() == null ? null : PayloadDecoder.scalar(header.value());
    }

    public ShownRecord show(ConsumerRecord<byte[], byte[]> record) {
        List<ShownHeader> headers = Arrays.stream(record.headers().toArray())
                .map(header -> new ShownHeader(header.key(), payload(header(header))))
                .toList();
        return new ShownRecord(
                record.partition(),
                record.offset(),
                record.timestamp(),
                payload(key(record)),
                payload(value(record)),
                headers,
                record.serializedKeySize(),
                record.serializedValueSize(),
                isCut(record.key(), record.serializedKeySize()) || isCut(record.value(), record.serializedValueSize()));
    }

    private static boolean isCut(byte @Nullable [] bytes, int size) {
        return bytes != null && bytes.length < size;
    }

    private static @Nullable Payload payload(@Nullable Decoded decoded) {
        return decoded == null ? null : decoded.payload();
    }
}
