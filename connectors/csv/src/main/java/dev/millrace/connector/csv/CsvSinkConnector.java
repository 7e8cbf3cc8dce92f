package dev.millrace.connector.csv;

import dev.millrace.connector.csv.sink.CsvSinkConfig;
import dev.millrace.connector.csv.sink.CsvSinkTask;
import dev.millrace.connector.csv.sink.StoredOffsets;
import dev.millrace.connector.values.SettingException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

/** Writes records to CSV files, each record once. */
public final class CsvSinkConnector extends SinkConnector {

    private Map<String, String> properties = Map.of();

    @Override
    public String version() {
        return CsvSourceConnector.VERSION;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return CsvSinkTask.class;
    }

    @Override
    public ConfigDef config() {
        return CsvSinkConfig.DEFINITION;
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(CsvSinkConfig.DEFINITION, settings, CsvSinkConfig::check);
    }

    /**
     * Checks the settings.
     *
     * @throws ConfigException in one line, when one is wrong
     */
    @Override
    public void start(Map<String, String> settings) {
        CsvSinkConfig.check(settings);
        properties = Map.copyOf(settings);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, properties);
    }

    @Override
    public void stop() {}

    /** Moves the offsets that are stored beside the files, too. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<TopicPartition, Long> offsets) {
        StoredOffsets.alter(settings, offsets);
        return true;
    }
}
