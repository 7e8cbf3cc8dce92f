package dev.millrace.schemas.registry.store;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates the Kafka clients for the topic. Any thread. */
final class Clients {

    private static final int STEP_MS = (int) Deadline.STEP_MAX.toMillis();

    /** The brokers' limit for the topic applies too, and is lower by default. */
    private static final int RECORD_BYTES_MAX = 16 << 20;

    /** Below the brokers' default limit. The brokers append a batch whole, and most writes fit into one. */
    private static final int BATCH_BYTES = 512 << 10;

    /** The clients of a process need different ids for their metrics. */
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final String topic;
    private final Supplier<Map<String, Object>> settings;

    Clients(String topic, Supplier<Map<String, Object>> settings) {
        this.topic = topic;
        this.settings = settings;
    }

    static String transactionalId(String topic) {
        return "millrace-schemas-" + topic;
    }

    Admin admin() {
        return Admin.create(common());
    }

    /** Returns a consumer without a group, which has no thread. */
    Consumer<byte[], byte[]> consumer(IsolationLevel isolation) {
        Map<String, Object> consumer = common();
        consumer.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString());
        consumer.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        consumer.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        // The consumer fetches ahead, and its next request waits behind that fetch.
        consumer.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 0);
        return new KafkaConsumer<>(consumer, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Returns a producer with the transactional id that all writers of the topic share. */
    Producer<byte[], byte[]> transactionalProducer() {
        Map<String, Object> producer = common();
        producer.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId(topic));
        producer.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, 2 * STEP_MS);
        producer.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, RECORD_BYTES_MAX);
        // The largest schema, escaped as JSON, exceeds the brokers' default limit unless it is compressed.
        producer.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
        producer.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        producer.put(ProducerConfig.LINGER_MS_CONFIG, STEP_MS); // The commit sends the batch.
        return producer(producer);
    }

    Producer<byte[], byte[]> plainProducer() {
        Map<String, Object> producer = common();
        producer.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        producer.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        return producer(producer);
    }

    private static Producer<byte[], byte[]> producer(Map<String, Object> producer) {
        producer.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, STEP_MS);
        return new KafkaProducer<>(producer, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private Map<String, Object> common() {
        Map<String, Object> common = new HashMap<>(settings.get());
        common.put(CommonClientConfigs.CLIENT_ID_CONFIG, "millrace-schemas-" + NUMBERS.incrementAndGet());
        common.remove(CommonClientConfigs.RETRIES_CONFIG);
        common.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, STEP_MS);
        // The first write waits for new topics, which are ready within milliseconds.
        common.put(CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, 10);
        common.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, 250);
        common.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        return common;
    }
}
