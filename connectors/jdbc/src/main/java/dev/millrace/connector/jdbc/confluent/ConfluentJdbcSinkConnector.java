package dev.millrace.connector.jdbc.confluent;

import dev.millrace.connector.jdbc.JdbcSinkConnector;
import dev.millrace.connector.jdbc.sink.JdbcSinkConfig;
import dev.millrace.connector.values.SettingException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the JDBC sink with the settings and defaults of Confluent's. */
public final class ConfluentJdbcSinkConnector extends SinkConnector {

    private static final Logger LOG = LoggerFactory.getLogger(ConfluentJdbcSinkConnector.class);

    private final JdbcSinkConnector own = new JdbcSinkConnector();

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
        return SettingException.validate(config(), settings, all -> new JdbcSinkConfig(translated(all)).offsetsTable());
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
    public boolean alterOffsets(Map<String, String> settings, Map<TopicPartition, Long> offsets) {
        return own.alterOffsets(translated(settings), offsets);
    }

    @Override
    public void stop() {
        own.stop();
    }

    private static Map<String, String> translated(Map<String, String> settings) {
        return SinkTranslation.translate(settings, warning -> {});
    }
}
