package dev.millrace.streams.differential;

import dev.millrace.streams.kstream.Branched;
import dev.millrace.streams.kstream.Grouped;
import dev.millrace.streams.kstream.JoinWindows;
import dev.millrace.streams.kstream.Joined;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KeyValue;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.StreamJoined;
import dev.millrace.streams.kstream.Window;
import dev.millrace.streams.kstream.Windowed;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.internals.TimeWindow;

/** Converts keys and options between this library's types and those of Kafka Streams. Other values pass as they are. */
final class KafkaValues {

    private KafkaValues() {}

    static Object toKafka(Object value) {
        if (value instanceof KeyValue<?, ?> pair) {
            return org.apache.kafka.streams.KeyValue.pair(toKafka(pair.key), toKafka(pair.value));
        } else if (value instanceof List<?> list) {
            return list.stream().map(KafkaValues::toKafka).toList();
        } else if (value instanceof Windowed<?> windowed) {
            return new org.apache.kafka.streams.kstream.Windowed<>(
                    windowed.key(),
                    new TimeWindow(windowed.window().start(), windowed.window().end()));
        } else if (value instanceof Materialized<?, ?> options) {
            var named = options.storeName() == null
                    ? org.apache.kafka.streams.kstream.Materialized.with(null, null)
                    : org.apache.kafka.streams.kstream.Materialized.as(options.storeName());
            if (!options.cached()) {
                named.withCachingDisabled();
            }
            return WindowOperations.withRetention(
                    named.withKeySerde(erased(options.keySerde())).withValueSerde(erased(options.valueSerde())),
                    options);
        } else if (value instanceof JoinWindows windows) {
            return org.apache.kafka.streams.kstream.JoinWindows.ofTimeDifferenceAndGrace(
                            Duration.ofDays(1), Duration.ofMillis(windows.graceMs()))
                    .before(Duration.ofMillis(windows.beforeMs()))
                    .after(Duration.ofMillis(windows.afterMs()));
        } else if (value instanceof StreamJoined<?, ?, ?> options) {
            return org.apache.kafka.streams.kstream.StreamJoined.as(options.storeName())
                    .withName(options.name());
        } else if (value instanceof Branched<?, ?> options) {
            return branched(options);
        } else if (value instanceof Named named) {
            return org.apache.kafka.streams.kstream.Named.as(named.name());
        } else if (value instanceof Grouped<?, ?> options) {
            return org.apache.kafka.streams.kstream.Grouped.with(
                    options.name(), options.keySerde(), options.valueSerde());
        } else if (value instanceof Joined<?, ?> options) {
            return org.apache.kafka.streams.kstream.Joined.with(
                    options.keySerde(), options.valueSerde(), null, options.name());
        }
        return WindowOperations.toKafka(ProcessorOperations.toKafka(value));
    }

    static Object fromKafka(Object value) {
        if (value instanceof org.apache.kafka.streams.kstream.Windowed<?> windowed) {
            return new Windowed<>(
                    windowed.key(),
                    new Window(windowed.window().start(), windowed.window().end()));
        }
        return ProcessorOperations.fromKafka(value);
    }

    /** Returns a stream of either library as one of this library. */
    @SuppressWarnings("unchecked")
    static <K, V> KStream<K, V> stream(Object stream) {
        return (KStream<K, V>)
                (stream instanceof KStream
                        ? stream
                        : Bridge.of(stream, org.apache.kafka.streams.kstream.KStream.class, KStream.class));
    }

    @SuppressWarnings("unchecked")
    private static <K, V> Object branched(Branched<K, V> options) {
        return org.apache.kafka.streams.kstream.Branched.<K, V>withFunction(
                branch -> (org.apache.kafka.streams.kstream.KStream<K, V>)
                        ((Bridge) Proxy.getInvocationHandler(options.chain().apply(stream(branch)))).target(),
                options.name());
    }

    @SuppressWarnings("unchecked")
    private static Serde<Object> erased(Serde<?> serde) {
        return (Serde<Object>) serde;
    }
}
