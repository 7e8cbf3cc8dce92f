package dev.millrace.connect.worker.client;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.rows.ClientInternals;
import dev.millrace.rows.producer.OpenBatches;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates Kafka clients with the worker's class loader. Clients find their own plugins through the thread's class loader,
 * which is the connector's when a task creates them.
 */
public final class ClientFactory {
    private ClientFactory() {}

    public static Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        return create(() -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    /** Creates a producer for the records of a source, which one thread at a time sends. */
    public static Producer<byte[], byte[]> sourceProducer(Map<String, Object> settings, Supplier<Admin> admins) {
        return create(() -> ClientInternals.areKnown() && OpenBatches.suit(settings)
                ? new BatchProducer(settings, admins)
                : new SourceProducer(settings, admins));
    }

    public static Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        return create(() -> new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    /** See {@link StaticConsumer#open}. */
    public static Consumer<byte[], byte[]> staticConsumer(
            Map<String, Object> settings, boolean replacesMember, Runnable closed) {
        return create(() -> StaticConsumer.open(settings, replacesMember, closed));
    }

    public static Admin admin(Map<String, Object> settings) {
        return create(() -> Admin.create(settings));
    }

    private static <T> T create(Supplier<T> constructor) {
        try (ContextClassLoader ignored = ContextClassLoader.use(ClientFactory.class.getClassLoader())) {
            return constructor.get();
        }
    }
}
