package dev.millrace.connector.support;

import dev.millrace.rows.contract.TableSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;

/** A source with one task, whose rows and offsets can be committed together. */
public abstract class OneTaskSource extends SourceConnector implements TableSource {

    private Map<String, String> properties = Map.of();

    /**
     * Checks the settings, and returns those for the task.
     *
     * @throws org.apache.kafka.common.config.ConfigException for a wrong setting
     */
    protected abstract Map<String, String> checked(Map<String, String> settings);

    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(config(), settings, this::checked);
    }

    @Override
    public void start(Map<String, String> settings) {
        properties = new HashMap<>(checked(settings));
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return List.of(properties);
    }

    @Override
    public void stop() {}

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
        return ExactlyOnceSupport.SUPPORTED;
    }
}
