package dev.millrace.connect.worker.client;

import dev.millrace.rows.producer.OpenBatches;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;

/** Creates the clients for dead letters and single scans from the settings of other clients. */
public final class RecordClients {

    /** A dead letter must be able to hold a record that was too large for its own topic. */
    public static final int LETTER_BYTES_MAX = 16 * 1024 * 1024;

    private RecordClients() {}

    public static int requestBytesMax(Map<String, Object> producer) {
        return OpenBatches.number(producer, ProducerConfig.MAX_REQUEST_SIZE_CONFIG);
    }

    /** Returns a producer's settings with room for dead letters. {@link TopicLimitsCheck} applies the configured limit to other records. */
    public static Map<String, Object> withRoomForLetters(Map<String, Object> configured) {
        Map<String, Object> settings = new HashMap<>(configured);
        settings.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, Math.max(LETTER_BYTES_MAX, requestBytesMax(configured)));
        return settings;
    }

    /** Creates a consumer that joins no group, commits nothing and creates no topic. */
    public static Consumer<byte[], byte[]> reader(Map<String, Object> configured) {
        return ClientFactory.consumer(readerSettings(configured));
    }

    /** Creates such a consumer with an isolation level of its own. */
    public static Consumer<byte[], byte[]> reader(Map<String, Object> configured, IsolationLevel isolation) {
        Map<String, Object> settings = readerSettings(configured);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString());
        return ClientFactory.consumer(settings);
    }

    /** Returns a member of a classic group that commits nothing. */
    public static Consumer<byte[], byte[]> visitor(Map<String, Object> configured, String group) {
        Map<String, Object> settings = readerSettings(configured);
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        return ClientFactory.consumer(settings);
    }

    private static Map<String, Object> readerSettings(Map<String, Object> configured) {
        Map<String, Object> settings = new HashMap<>(configured);
        settings.keySet().removeIf(name -> name.startsWith("group.") || name.equals(ConsumerConfig.CLIENT_ID_CONFIG));
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        settings.put(ConsumerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20); // Closing waits for the last fetch.
        return settings;
    }
}
