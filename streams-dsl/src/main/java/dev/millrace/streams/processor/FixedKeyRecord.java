package dev.millrace.streams.processor;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * A record that a {@link FixedKeyProcessor} receives or forwards. A punctuator or timer may create one for a key that the processor has received
 * before. Any other key would be on the wrong partition.
 *
 * @param timestamp the event time in milliseconds
 * @param headers are copied, so changing them affects no other record
 */
public record FixedKeyRecord<K, V>(K key, V value, long timestamp, Headers headers) {

    public FixedKeyRecord(K key, V value, long timestamp, @Nullable Headers headers) {
        this.key = key;
        this.value = value;
        this.timestamp = Record.checked(timestamp);
        this.headers = new RecordHeaders(headers);
    }

    public FixedKeyRecord(K key, V value, long timestamp) {
        this(key, value, timestamp, null);
    }

    public <VR> FixedKeyRecord<K, VR> withValue(VR other) {
        return new FixedKeyRecord<>(key, other, timestamp, headers);
    }

    public FixedKeyRecord<K, V> withTimestamp(long other) {
        return new FixedKeyRecord<>(key, value, other, headers);
    }

    public FixedKeyRecord<K, V> withHeaders(@Nullable Headers other) {
        return new FixedKeyRecord<>(key, value, timestamp, other);
    }
}
