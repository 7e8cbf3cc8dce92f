package dev.millrace.connector.elasticsearch;

import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.elasticsearch.sink.Settings;
import dev.millrace.connector.values.SettingException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

/** Writes records as documents of Elasticsearch indexes or data streams. */
public final class ElasticsearchSinkConnector extends SinkConnector {

    static final String VERSION = Objects.requireNonNullElse(
            ElasticsearchSinkConnector.class.getPackage().getImplementationVersion(), "dev");

    private Map<String, String> properties = Map.of();

    @Override
    public String version() {
        return VERSION;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return ElasticsearchSinkTask.class;
    }

    @Override
    public ConfigDef config() {
        return Settings.DEFINITION;
    }

    /** Checks the settings without a connection. */
    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(Settings.DEFINITION, settings, ElasticsearchSinkConfig::new);
    }

    /**
     * Checks the settings.
     *
     * @throws ConfigException in one line, when one is wrong
     */
    @Override
    public void start(Map<String, String> settings) {
        new ElasticsearchSinkConfig(settings);
        properties = Map.copyOf(settings);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, properties);
    }

    @Override
    public void stop() {}
}
