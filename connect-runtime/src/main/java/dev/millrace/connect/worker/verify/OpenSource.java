package dev.millrace.connect.worker.verify;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.task.convert.Transformations;
import dev.millrace.connect.task.source.SourceInstance;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.RunningWorker;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.connect.worker.definition.FormerSettings;
import dev.millrace.connect.worker.preview.DetachedSource;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.RereadableSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.json.JsonConverterConfig;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Reads all rows of a source again, beside its tasks. It writes no record or offset. One thread. */
public final class OpenSource {

    /** A task retries without end while its system is down. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(10);

    /** Takes the results of a reading. It may throw to end it. */
    public interface Reader {

        /** Takes a row after the source's transformations. */
        void onRow(SourceRecord row);

        void onBadRow(String topic, DataException cause);

        /** Is called at least once a second, unless the plugin blocks. */
        void onPoll();
    }

    private final ConfiguredPlugins plugins;
    private final Map<String, String> config;
    private final OffsetStorageReader offsets;
    private final boolean isMirror;
    private final boolean keepsSchemas;
    private final String keyPrefix = UUID.randomUUID() + "-";
    private @Nullable Converters converters;
    private volatile @Nullable Exception raised;
    private long keysMade;
    private long lastRowNs;

    private OpenSource(
            ConfiguredPlugins plugins, Map<String, String> config, boolean isMirror, OffsetStorageReader offsets) {
        this.offsets = offsets;
        this.plugins = plugins;
        this.config = config;
        this.isMirror = isMirror;
        this.keepsSchemas = plugins.keepsSchemas(true, config) && plugins.keepsSchemas(false, config);
    }

    /** Prepares a source by its stored config; empty if it can't be read again. */
    public static Optional<OpenSource> of(RunningWorker worker, Map<String, String> stored) {
        Plugin plugin = worker.plugins().connector(stored);
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader())) {
            return plugin.newInstance(Connector.class) instanceof RereadableSource connector
                    ? connector
                            .settingsToReread(FormerSettings.renamed(
                                    plugin, worker.secrets().resolve(stored)))
                            .map(config -> new OpenSource(
                                    worker.plugins(),
                                    config,
                                    Mirror.isEnabled(stored),
                                    worker.tableOffsets(stored.getOrDefault(ConnectorDefinition.NAME, ""))))
                    : Optional.empty();
        }
    }

    /** Calls {@link RereadableSource#requireSentRowsVisible} for a mirror. */
    public static void requireSentRowsVisible(ConnectWorker worker, String name) {
        Map<String, String> stored = worker.config(name);
        if (!Mirror.isEnabled(stored)) {
            return;
        }
        Plugin plugin = worker.worker().plugins().connector(stored);
        Map<@Nullable Object, @Nullable Object> offsets = new HashMap<>();
        worker.offsets(name).offsets().forEach(entry -> offsets.put(entry.partition(), entry.offset()));
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader())) {
            if (plugin.newInstance(Connector.class) instanceof RereadableSource connector) {
                connector.requireSentRowsVisible(
                        FormerSettings.renamed(plugin, worker.worker().secrets().resolve(stored)), offsets);
            }
        }
    }

    boolean keepsSchemas() {
        return keepsSchemas;
    }

    Converters converters() {
        if (converters == null) {
            converters = plugins.converters(config);
        }
        return converters;
    }

    /** Returns converters that write the same values as the source's. JSON stands in for those that would register schemas. */
    public Converters convertersWithoutRegistry() {
        Map<String, String> settings = new HashMap<>(config);
        for (String side : List.of(WorkerConfig.KEY_CONVERTER, WorkerConfig.VALUE_CONVERTER)) {
            if (plugins.registryConverter(side.equals(WorkerConfig.KEY_CONVERTER), config)
                    .isPresent()) {
                settings.put(side, JsonConverter.class.getName());
                settings.put(side + "." + JsonConverterConfig.REPLACE_NULL_WITH_DEFAULT_CONFIG, "false");
            }
        }
        return plugins.converters(settings);
    }

    public void read(Reader reader) throws InterruptedException {
        Plugin plugin = plugins.connectorToRun(config);
        lastRowNs = System.nanoTime();
        try (ContextClassLoader ignored = ContextClassLoader.use(plugin.loader());
                Transformations<SourceRecord> chain = plugins.transformations(config);
                var source = new DetachedSource(plugins, plugin, offsets)) {
            List<SourceInstance> tasks = source.start(config, error -> raised = error, () -> goOn(reader));
            for (boolean hasEnded = false; !hasEnded && goOn(reader); ) {
                // Asked first, so that the poll still shows the last rows or the failure.
                hasEnded = source.isCaughtUp();
                for (SourceInstance task : tasks) {
                    List<SourceRecord> rows = task.readRows();
                    rows.forEach(row -> pass(row, chain, reader));
                    if (!rows.isEmpty()) {
                        hasEnded = false;
                        lastRowNs = System.nanoTime();
                    }
                }
            }
        }
    }

    /** Returns true, or throws. */
    private boolean goOn(Reader reader) {
        reader.onPoll();
        Exception error = raised;
        if (error != null) {
            throw new ConnectException(RecordStages.reason(error), error);
        }
        if (System.nanoTime() - lastRowNs > SILENCE_MAX.toNanos()) {
            throw new ConnectException(
                    "it has returned no row for " + SILENCE_MAX.toMinutes() + " minutes: check its system");
        }
        return true;
    }

    private void pass(SourceRecord read, Transformations<SourceRecord> chain, Reader reader) {
        SourceRecord row;
        try {
            row = chain.apply(read);
        } catch (DataException e) {
            reader.onBadRow(read.topic(), e);
            return;
        }
        if (row != null && isMirror && row.key() == null) {
            row = row.newRecord(
                    row.topic(),
                    row.kafkaPartition(),
                    Schema.STRING_SCHEMA,
                    keyPrefix + keysMade++,
                    row.valueSchema(),
                    row.value(),
                    row.timestamp());
            row.headers().addString(Mirror.KEYLESS, row.topic());
        }
        if (row != null) {
            reader.onRow(row);
        }
    }
}
