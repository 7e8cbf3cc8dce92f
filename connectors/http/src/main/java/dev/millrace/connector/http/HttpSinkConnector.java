package dev.millrace.connector.http;

import dev.millrace.connector.http.sink.SinkConfig;
import dev.millrace.connector.support.CheckedSink;
import dev.millrace.rows.contract.PluginVersion;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** Sends records to a web API as JSON, at least once. */
public final class HttpSinkConnector extends CheckedSink implements PluginVersion {

    @Override
    public ConfigDef config() {
        return SinkConfig.definition();
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        new SinkConfig(settings);
        return settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return HttpSinkTask.class;
    }
}
