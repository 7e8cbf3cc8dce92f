package dev.millrace.streams.kafka.release;

import dev.millrace.streams.kafka.plan.KafkaInternals;
import java.lang.invoke.LambdaConversionException;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.internals.StreamsMetadataState;
import org.apache.kafka.streams.processor.internals.TopologyMetadata;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.internals.ThreadCache;

/** Makes the calls of Kafka Streams that differ between its releases. Any thread. */
public final class ReleaseAdapter {

    private static final boolean IS_4_3 = KafkaRelease.require() == KafkaRelease.V4_3;

    private static final Class<?> LOG_CONTEXT =
            KafkaInternals.kafkaType(IS_4_3 ? "common.utils.LogContext" : "common.utils.internals.LogContext");
    private static final Partitioning PARTITIONING = IS_4_3 ? ReleaseAdapter::withoutHeaders : withHeaders();
    private static final MethodHandle METADATA_FOR_KEY = metadataForKey();

    private interface Partitioning {
        <K, V> Optional<Set<Integer>> partitions(
                StreamPartitioner<K, V> partitioner, String topic, K key, V value, Headers headers, int partitionCount);
    }

    private ReleaseAdapter() {}

    /** Calls a partitioner. Since 4.4 it takes the headers, and Kafka's own partitioners refuse a call without them. */
    public static <K, V> Optional<Set<Integer>> partitions(
            StreamPartitioner<? super K, ? super V> partitioner,
            String topic,
            K key,
            V value,
            Headers headers,
            int partitionCount) {
        return PARTITIONING.partitions(partitioner, topic, key, value, headers, partitionCount);
    }

    @SuppressWarnings("UnusedVariable") // The signature is that of Partitioning.
    private static <K, V> Optional<Set<Integer>> withoutHeaders(
            StreamPartitioner<K, V> partitioner, String topic, K key, V value, Headers headers, int partitionCount) {
        return partitioner.partitions(topic, key, value, partitionCount);
    }

    /** Returns the method reference that the compiler would make for 4.4, so that each record costs a plain call. */
    private static Partitioning withHeaders() {
        MethodHandle method = KafkaInternals.method(
                StreamPartitioner.class,
                "partitions",
                String.class,
                Object.class,
                Object.class,
                Headers.class,
                int.class);
        try {
            return (Partitioning) KafkaInternals.call(LambdaMetafactory.metafactory(
                            MethodHandles.lookup(),
                            "partitions",
                            MethodType.methodType(Partitioning.class),
                            method.type(),
                            method,
                            method.type())
                    .getTarget());
        } catch (LambdaConversionException e) {
            throw KafkaInternals.otherRelease(e);
        }
    }

    /** Finds the instance that has a key. The headers count since 4.4. */
    public static <K> KeyQueryMetadata metadataForKey(
            StreamsMetadataState instances,
            String store,
            K key,
            Headers headers,
            StreamPartitioner<? super K, ?> partitioner) {
        return (KeyQueryMetadata) KafkaInternals.call(METADATA_FOR_KEY, instances, store, key, headers, partitioner);
    }

    private static MethodHandle metadataForKey() {
        Class<?> owner = StreamsMetadataState.class;
        String name = "keyQueryMetadataForKey";
        return IS_4_3
                ? MethodHandles.dropArguments(
                        KafkaInternals.method(owner, name, String.class, Object.class, StreamPartitioner.class),
                        3,
                        Headers.class)
                : KafkaInternals.method(
                        owner, name, String.class, Object.class, Headers.class, StreamPartitioner.class);
    }

    public static ThreadCache newThreadCache(long maxBytes, StreamsMetricsImpl metrics) {
        return (ThreadCache) KafkaInternals.call(
                KafkaInternals.constructor(ThreadCache.class, LOG_CONTEXT, long.class, StreamsMetricsImpl.class),
                newLogContext(),
                maxBytes,
                metrics);
    }

    public static StreamsMetadataState newMetadataState(TopologyMetadata topology, HostInfo ownHost) {
        return (StreamsMetadataState) KafkaInternals.call(
                KafkaInternals.constructor(
                        StreamsMetadataState.class, TopologyMetadata.class, HostInfo.class, LOG_CONTEXT),
                topology,
                ownHost,
                newLogContext());
    }

    private static Object newLogContext() {
        return KafkaInternals.call(KafkaInternals.constructor(LOG_CONTEXT));
    }
}
