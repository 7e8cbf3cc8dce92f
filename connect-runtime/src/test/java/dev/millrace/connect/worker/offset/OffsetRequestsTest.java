package dev.millrace.connect.worker.offset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.builtin.AllConnectorClientConfigOverridePolicy;
import dev.millrace.connect.doubles.CountingSourceConnector;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.ExpiringProvider;
import dev.millrace.connect.worker.config.PluginCalls;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.ActivityStore;
import dev.millrace.connect.worker.storage.ConfigWriter;
import dev.millrace.connect.worker.storage.OffsetStore;
import dev.millrace.connect.worker.storage.PeerCalls;
import dev.millrace.connect.worker.storage.PlanStore;
import dev.millrace.connect.worker.storage.StatusStore;
import dev.millrace.connect.worker.storage.StorageLog;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class OffsetRequestsTest {

    private static final TopicPartition OFFSETS = new TopicPartition("offsets", 0);

    /** Offsets of a source need no admin client. */
    private static final Admin NO_ADMIN = (Admin) Proxy.newProxyInstance(
            OffsetRequestsTest.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> {
                throw new UnsupportedOperationException(method.getName());
            });

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());

    private String alter(Map<String, String> config, String json) throws IOException {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
        consumer.updateBeginningOffsets(Map.of(OFFSETS, 0L));
        consumer.updateEndOffsets(Map.of(OFFSETS, 0L));
        OffsetStore offsets = new OffsetStore("offsets", Duration.ofSeconds(5));
        try (StorageLog log = new StorageLog(consumer, producer, null, Map.of("offsets", offsets))) {
            log.start(Map.of("offsets", 1));
            var worker = WorkerConfig.of(Map.of("bootstrap.servers", "localhost:9092"));
            var storage = new WorkerStorage(
                    log,
                    new PlanStore("configs", () -> {}),
                    offsets,
                    new StatusStore("status"),
                    new ActivityStore(null),
                    new PeerCalls(null, "worker"),
                    null,
                    ConfigWriter.direct(log, "configs"));
            var plugins = new ConfiguredPlugins(
                    worker,
                    Plugins.discover(List.of(), "service_load", getClass().getClassLoader()));
            var secrets = new Secrets(Map.of("vault", new ExpiringProvider()));
            var clients = new Clients(worker, new AllConnectorClientConfigOverridePolicy());
            var requests = new OffsetRequests(
                    storage,
                    new ConnectorStorage(worker, storage, clients, NO_ADMIN, plugins, secrets),
                    plugins,
                    secrets,
                    new PluginCalls(worker),
                    () -> false);
            return requests.alter("numbers", config, new ObjectMapper().readValue(json, ConnectorOffsets.class));
        }
    }

    @Test
    void hand_numbers_to_the_connector_as_it_reads_them() throws IOException {
        String answer = alter(
                Map.of("connector.class", CountingSourceConnector.class.getName()),
                "{\"offsets\":[{\"partition\":{\"task\":\"0\"},\"offset\":{\"next\":7}}]}");

        assertThat(answer).contains("altered successfully");
        assertThat(producer.history())
                .singleElement()
                .satisfies(record -> assertThat(new String(record.value(), StandardCharsets.UTF_8))
                        .isEqualTo("{\"next\":7}"));
    }

    @Test
    void resolve_the_config_for_the_connector() throws IOException {
        String answer = alter(
                Map.of("connector.class", CountingSourceConnector.class.getName(), "secret", "${vault:60000:password}"),
                "{\"offsets\":[{\"partition\":{\"task\":\"0\"},\"offset\":null}]}");

        assertThat(answer).contains("altered successfully");
    }
}
