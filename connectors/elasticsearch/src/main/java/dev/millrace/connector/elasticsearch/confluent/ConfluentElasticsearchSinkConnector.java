package dev.millrace.connector.elasticsearch.confluent;

import dev.millrace.connector.elasticsearch.ElasticsearchSinkConnector;
import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.values.SettingException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the Elasticsearch sink with the settings and defaults of Confluent's. */
public final class ConfluentElasticsearchSinkConnector extends SinkConnector {

    private static final Logger LOG = LoggerFactory.getLogger(ConfluentElasticsearchSinkConnector.class);

    private final ElasticsearchSinkConnector own = new ElasticsearchSinkConnector();

    @Override
    public String version() {
        return own.version();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return own.taskClass();
    }

    @Override
    public ConfigDef config() {
        return SinkTranslation.DEFINITION;
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(config(), settings, all -> new ElasticsearchSinkConfig(translated(all)));
    }

    @Override
    public void start(Map<String, String> settings) {
        own.start(SinkTranslation.translate(settings, LOG::warn));
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return own.taskConfigs(maxTasks);
    }

    @Override
    public void stop() {
        own.stop();
    }

    private static Map<String, String> translated(Map<String, String> settings) {
        return SinkTranslation.translate(settings, warning -> {});
    }
}
