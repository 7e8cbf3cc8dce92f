package dev.millrace.connector.datagen;

import dev.millrace.connector.datagen.source.DatagenSettings;
import dev.millrace.connector.datagen.source.DatagenSourceConfig;
import dev.millrace.connector.datagen.source.Shard;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.jspecify.annotations.Nullable;

/** Generates records from a description. A record depends on the seed and its number, so a task resumes exactly. */
public final class DatagenSourceConnector extends SourceConnector implements TableSource {

    private @Nullable DatagenSourceConfig config;

    @Override
    public Class<? extends Task> taskClass() {
        return DatagenSourceTask.class;
    }

    @Override
    public ConfigDef config() {
        return DatagenSettings.definition();
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(config(), settings, DatagenSourceConfig::new);
    }

    @Override
    public void start(Map<String, String> settings) {
        config = new DatagenSourceConfig(settings);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Objects.requireNonNull(config, "the connector is not started").taskSettings(maxTasks);
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return List.of(new DatagenSourceConfig(settings).describe());
    }

    @Override
    public void stop() {}

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    /** Accepts removed offsets, and any record number for a shard. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<Map<String, ?>, Map<String, ?>> offsets) {
        int shardCount = new AbstractConfig(config(), settings, false).getInt(DatagenSettings.SHARDS);
        offsets.forEach((partition, offset) -> {
            if (offset != null) {
                Shard.of(partition, shardCount).seek(offset);
            }
        });
        return true;
    }
}
