package dev.millrace.connector.support;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.connect.sink.SinkConnector;

/** A sink whose tasks all get the same settings. */
public abstract class CheckedSink extends SinkConnector {

    private Map<String, String> properties = Map.of();

    /**
     * Checks the settings, and returns those for the tasks.
     *
     * @throws org.apache.kafka.common.config.ConfigException in one line, for a wrong setting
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
        return Collections.nCopies(maxTasks, properties);
    }

    @Override
    public void stop() {}
}
