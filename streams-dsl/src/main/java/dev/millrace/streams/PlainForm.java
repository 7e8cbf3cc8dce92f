package dev.millrace.streams;

import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Produced;
import dev.millrace.streams.record.topic.Format;
import dev.millrace.streams.record.topic.TopicFormat;
import dev.millrace.streams.serde.JsonSerde;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Options for state and topics in the form that is usual with Kafka: text and numbers as its serializers write them, and records as JSON.
 * A job continues with the state that it has stored with these serdes, and other programs can read its changelogs.
 */
public final class PlainForm {

    private PlainForm() {}

    public static <K, V> Grouped<K, V> grouped(String name, Class<K> keyClass, Class<V> valueClass) {
        return Grouped.with(name, serdeOf(keyClass), serdeOf(valueClass));
    }

    public static <K, V> Materialized<K, V> materialized(String name, Class<K> keyClass, Class<V> valueClass) {
        return Materialized.<K, V>as(name).withKeySerde(serdeOf(keyClass)).withValueSerde(serdeOf(valueClass));
    }

    /** Writes an output topic as {@code json-text-keys}, whatever the application's format. */
    public static <K, V> Produced<K, V> produced(Class<K> keyClass, Class<V> valueClass) {
        var format = new TopicFormat(Format.JSON_TEXT_KEYS, Map.of());
        return Produced.with(format.serde(keyClass, true), format.serde(valueClass, false));
    }

    private static <T> Serde<T> serdeOf(Class<T> type) {
        return type.isRecord() ? JsonSerde.of(type) : Serdes.serdeFrom(type);
    }
}
