package dev.millrace.connector.elasticsearch;

import dev.millrace.connector.elasticsearch.source.ElasticsearchSourceConfig;
import dev.millrace.connector.elasticsearch.source.IndexDescriptions;
import dev.millrace.connector.elasticsearch.source.IndexMonitor;
import dev.millrace.connector.elasticsearch.source.SourceSettings;
import dev.millrace.connector.elasticsearch.source.reading.Position;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ConnectorTransactionBoundaries;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.util.ConnectorUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads documents of Elasticsearch as records. Each shard of an index is a source partition. Tasks are started again when there are
 * new indexes.
 */
public final class ElasticsearchSourceConnector extends SourceConnector implements TableSource, Contact.Owner {

    private static final long FIRST_LOOKUP_MS = 10_000;

    private Map<String, String> properties = Map.of();
    private @Nullable IndexMonitor monitor;
    private final Contact contact = new Contact();

    @Override
    public Class<? extends Task> taskClass() {
        return ElasticsearchSourceTask.class;
    }

    @Override
    public ConfigDef config() {
        return SourceSettings.DEFINITION;
    }

    /** Checks the settings without a connection. */
    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(SourceSettings.DEFINITION, settings, ElasticsearchSourceConfig::new);
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return IndexDescriptions.of(new ElasticsearchSourceConfig(settings));
    }

    /**
     * Checks the settings and starts to look for indexes.
     *
     * @throws ConfigException in one line, when a setting is wrong
     */
    @Override
    public void start(Map<String, String> settings) {
        ElasticsearchSourceConfig config = new ElasticsearchSourceConfig(settings);
        properties = Map.copyOf(settings);
        monitor = new IndexMonitor(config, contact, () -> context().requestTaskReconfiguration());
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        List<Shard> shards =
                Objects.requireNonNull(monitor, "the connector is not started").shards(FIRST_LOOKUP_MS);
        if (shards.isEmpty()) {
            return List.of();
        }
        return ConnectorUtils.groupPartitions(shards, Math.min(maxTasks, shards.size())).stream()
                .map(group -> {
                    Map<String, String> settings = new HashMap<>(properties);
                    settings.putAll(ElasticsearchSourceConfig.ofTask(group));
                    return settings;
                })
                .toList();
    }

    @Override
    public void stop() {
        if (monitor != null) {
            monitor.close();
        }
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    /** With {@code transaction.boundary=connector}, a transaction has up to 50 pages of a shard. */
    @Override
    public ConnectorTransactionBoundaries canDefineTransactionBoundaries(Map<String, String> settings) {
        return ConnectorTransactionBoundaries.SUPPORTED;
    }

    /** Accepts removed offsets, and any position of a shard. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<Map<String, ?>, Map<String, ?>> offsets) {
        boolean hasField = new ElasticsearchSourceConfig(settings).field() != null;
        offsets.forEach((partition, offset) -> {
            if (partition.size() != 1 || !(partition.get(Shard.PARTITION) instanceof String shard)) {
                throw new ConnectException(
                        "a partition is {\"shard\": \"orders/0\"}, as the connector's offsets list it; not "
                                + partition);
            }
            if (offset != null) {
                try {
                    Position.of(offset, null, hasField);
                } catch (IllegalArgumentException e) {
                    throw new ConnectException("shard " + shard + ": " + e.getMessage(), e);
                }
            }
        });
        return true;
    }

    @Override
    public Optional<Map<String, String>> settingsToReread(Map<String, String> settings) {
        return Optional.of(settings);
    }

    @Override
    public Contact contact() {
        return contact;
    }
}
