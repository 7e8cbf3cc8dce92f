package dev.millrace.connect.worker;

import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.connect.worker.client.TopicScan;
import dev.millrace.connect.worker.code.CodeCluster;
import dev.millrace.connect.worker.code.CodeStore;
import dev.millrace.connect.worker.storage.StorageTopics;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;

/** Opens the store of code that a worker's settings describe. */
final class CodeSetup {

    private CodeSetup() {}

    static CodeStore open(WorkerConfig config, Clients clients, Admin admin, WorkerStorage storage) {
        WorkerConfig.StorageTopic configs = config.configTopic();
        Map<String, Object> reader = config.storageClientSettings(ConsumerConfig.configNames());
        reader.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, IsolationLevel.READ_COMMITTED.toString());
        Supplier<Consumer<byte[], byte[]>> readers = () -> RecordClients.reader(reader);
        var cluster = new CodeCluster(
                new StorageTopics.Wanted(configs.name(), 1, configs.replicationFactor(), configs.settings()),
                config.bootstrapServers(),
                admin,
                readers,
                clients::storageProducer,
                () -> configsAndRevisions(config, storage, readers));
        return new CodeStore(config.codePolicy(), config.exposure(), cluster, InstantSource.system());
    }

    /** Reads the configs first. A config that is replaced meanwhile is then in the history. */
    private static List<String> configsAndRevisions(
            WorkerConfig config, WorkerStorage storage, Supplier<Consumer<byte[], byte[]>> readers) {
        List<String> texts = new ArrayList<>();
        storage.log().readToEndNow(config.configTopic().name());
        storage.plan()
                .image()
                .connectors()
                .values()
                .forEach(plan -> texts.addAll(plan.config().values()));
        try (Consumer<byte[], byte[]> consumer = readers.get()) {
            TopicScan.newestValues(consumer, TopicScan.partitions(consumer, config.historyTopic()))
                    .values()
                    .forEach(revision -> texts.add(new String(revision, StandardCharsets.UTF_8)));
        }
        return texts;
    }
}
