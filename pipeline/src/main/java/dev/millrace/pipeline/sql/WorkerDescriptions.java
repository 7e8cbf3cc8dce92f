package dev.millrace.pipeline.sql;

import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.TableCheck;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.schemas.client.RegistryConfig;
import dev.millrace.streams.config.KnownKeys;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Asks sources and registries with the plugins and the secrets of a worker. */
public record WorkerDescriptions(WorkerConfig worker, TableCheck tables, Secrets secrets) implements Descriptions {

    /** Answers for a worker that has not started. */
    public static List<DescribedTopic> ask(
            WorkerConfig worker, Plugins plugins, Request request, Function<String, OffsetStorageReader> offsets) {
        try (var secrets = new Secrets(worker, plugins)) {
            var tables = new TableCheck(worker, new ConfiguredPlugins(worker, plugins), secrets).withOffsets(offsets);
            return new WorkerDescriptions(worker, tables, secrets).of(request);
        }
    }

    @Override
    public List<DescribedTopic> of(Request request) {
        if (request.topic() == null) {
            return tables.written(request.config()).stream()
                    .map(table -> DescribedTopic.of(table.record(), table.untyped())
                            .collated(table.collations())
                            .from(table.name()))
                    .toList();
        }
        Map<String, Object> settings = serdeSettings(request.config());
        return settings.getOrDefault(RegistryConfig.URL, "").toString().isBlank()
                ? List.of()
                : RegisteredTopics.describe(request.topic(), new RegistryConfig(settings)).stream()
                        .toList();
    }

    /** Returns the settings for the serdes of a job with this config. */
    public Map<String, Object> serdeSettings(Map<String, String> config) {
        Map<String, Object> settings = KnownKeys.forSerdes(secrets.resolve(config));
        if (!settings.containsKey(RegistryConfig.URL)) {
            worker.schemaRegistrySettings().forEach(settings::putIfAbsent);
        }
        return settings;
    }
}
