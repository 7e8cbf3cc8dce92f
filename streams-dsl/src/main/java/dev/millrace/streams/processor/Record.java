package dev.millrace.streams.processor;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * A record that a {@link Processor} receives or forwards. Key and value may be null. Import this type by its name: a wildcard import clashes with
 * {@link java.lang.Record}.
 *
 * @param timestamp the event time in milliseconds
 * @param headers are copied, so changing them affects no other record
 */
@SuppressWarnings("JavaLangClash") // The name is that of Kafka Streams.
public record Record<K, V>(K key, V value, long timestamp, Headers headers) {

    public Record(K key, V value, long timestamp, @Nullable Headers headers) {
        this.key = key;
        this.value = value;
        this.timestamp = checked(timestamp);
        this.headers = new RecordHeaders(headers);
    }

    public Record(K key, V value, long timestamp) {
        this(key, value, timestamp, null);
    }

    public <KR> Record<KR, V> withKey(KR other) {
        return new Record<>(other, value, timestamp, headers);
    }

    public <VR> Record<K, VR> withValue(VR other) {
        return new Record<>(key, other, timestamp, headers);
    }

    public Record<K, V> withTimestamp(long other) {
        return new Record<>(key, value, other, headers);
    }

    public Record<K, V> withHeaders(@Nullable Headers other) {
        return new Record<>(key, value, timestamp, other);
    }

    static long checked(long timestamp) {
        if (timestamp < 0) {
            throw new IllegalArgumentException("A record's timestamp is " + timestamp + ": choose 0 or more.");
        }
        return timestamp;
    }
}
