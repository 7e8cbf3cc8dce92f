package dev.millrace.connector.jdbc.confluent;

import dev.millrace.connector.jdbc.JdbcSourceConnector;
import dev.millrace.connector.jdbc.source.SourceConfig;
import dev.millrace.connector.values.SettingException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the JDBC source with the settings and defaults of Confluent's. */
public final class ConfluentJdbcSourceConnector extends SourceConnector {

    private static final Logger LOG = LoggerFactory.getLogger(ConfluentJdbcSourceConnector.class);

    private final JdbcSourceConnector own = new JdbcSourceConnector();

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
        return SourceTranslation.DEFINITION;
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(config(), settings, all -> new SourceConfig(translated(all)));
    }

    @Override
    public void start(Map<String, String> settings) {
        own.start(SourceTranslation.translate(settings, LOG::warn));
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return own.taskConfigs(maxTasks);
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
        return own.exactlyOnceSupport(translated(settings));
    }

    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<Map<String, ?>, Map<String, ?>> offsets) {
        return own.alterOffsets(translated(settings), offsets);
    }

    @Override
    public void stop() {
        own.stop();
    }

    private static Map<String, String> translated(Map<String, String> settings) {
        return SourceTranslation.translate(settings, warning -> {});
    }
}
