package dev.millrace.streams.kafka;

import dev.millrace.streams.runtime.ClientSupplier;
import dev.millrace.streams.runtime.Clients;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.StreamsConfig;

/** Creates the engine's clients with the application's supplier, and keeps their metrics at hand. Any thread. */
final class SuppliedClients implements ClientSupplier {

    private final KafkaClientSupplier supplier;

    /** Settings that Kafka does not know. They are for interceptors, partitioners and login modules. */
    private final Map<String, Object> custom;

    /** By client id, so that a new client replaces its closed predecessor. */
    private final Map<String, Supplier<Map<MetricName, ? extends Metric>>> metrics = new ConcurrentHashMap<>();

    SuppliedClients(KafkaClientSupplier supplier, StreamsConfig config) {
        this.supplier = supplier;
        this.custom = new HashMap<>(config.originals());
        Stream.of(
                        config.values().keySet(),
                        ConsumerConfig.configNames(),
                        ProducerConfig.configNames(),
                        AdminClientConfig.configNames())
                .forEach(custom.keySet()::removeAll);
    }

    @Override
    public Admin admin(Map<String, Object> config) {
        return supplier.getAdmin(withCustom(config));
    }

    @Override
    public Consumer<byte[], byte[]> mainConsumer(Map<String, Object> config) {
        return observed(config, supplier::getConsumer, Consumer::metrics);
    }

    @Override
    public Consumer<byte[], byte[]> restoreConsumer(Map<String, Object> config) {
        return observed(config, supplier::getRestoreConsumer, Consumer::metrics);
    }

    Consumer<byte[], byte[]> globalConsumer(Map<String, Object> config) {
        return observed(config, supplier::getGlobalConsumer, Consumer::metrics);
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, Object> config) {
        return observed(config, supplier::getProducer, Producer::metrics);
    }

    void addMetricsTo(Map<MetricName, Metric> all) {
        metrics.values().forEach(client -> all.putAll(client.get()));
    }

    /** Returns the metrics of a thread's consumers and producer. */
    Stream<? extends Metric> metricsOfThread(Clients ids, int thread) {
        return Stream.of("-consumer", "-restore-consumer", "-producer")
                .map(client -> metrics.getOrDefault(ids.clientId(thread + client), Map::of))
                .flatMap(client -> client.get().values().stream());
    }

    private <C> C observed(
            Map<String, Object> config,
            Function<Map<String, Object>, C> create,
            Function<C, Map<MetricName, ? extends Metric>> metricsOf) {
        C client = create.apply(withCustom(config));
        metrics.put(String.valueOf(config.get(CommonClientConfigs.CLIENT_ID_CONFIG)), () -> metricsOf.apply(client));
        return client;
    }

    private Map<String, Object> withCustom(Map<String, Object> config) {
        var all = new HashMap<>(custom);
        all.putAll(config);
        return all;
    }
}
