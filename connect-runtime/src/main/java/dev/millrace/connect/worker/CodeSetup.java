package dev.millrace.connect.worker;

import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.code.CodeCluster;
import dev.millrace.connect.worker.code.CodeStore;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.WorkerStorage;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;

/** Opens the store of code that a worker's settings describe. */
final class CodeSetup {

    private CodeSetup() {}

    static CodeStore open(WorkerConfig config, Clients clients, Admin admin, WorkerStorage storage) {
        Supplier<BoundedReader> readers = clients::storageReader;
        var cluster = new CodeCluster(
                config.configTopic(),
                config.bootstrapServers(),
                admin,
                readers,
                clients::storageProducer,
                () -> configsAndRevisions(config, storage, readers));
        return new CodeStore(config.codePolicy(), config.exposure(), cluster, InstantSource.system());
    }

    /** Reads the configs first. A config that is replaced meanwhile is then in the history. */
    private static List<String> configsAndRevisions(
            WorkerConfig config, WorkerStorage storage, Supplier<BoundedReader> readers) {
        List<String> texts = new ArrayList<>();
        storage.log().readToEndNow(config.configTopic().name());
        storage.plan()
                .image()
                .connectors()
                .values()
                .forEach(plan -> texts.addAll(plan.config().values()));
        try (BoundedReader reader = readers.get()) {
            reader.newestValues(reader.partitions(config.historyTopic()))
                    .values()
                    .forEach(revision -> texts.add(new String(revision, StandardCharsets.UTF_8)));
        }
        return texts;
    }
}
