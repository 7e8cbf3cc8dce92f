package dev.millrace.connector.http;

import dev.millrace.connector.http.hook.HookConfig;
import dev.millrace.connector.http.json.JsonRecords;
import dev.millrace.rows.contract.Table;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Takes the events that other services post to the server's route for web hooks. */
public final class WebhookSourceConnector extends JsonSource {

    @Override
    ConfigDef definition() {
        return HookConfig.definition();
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        new HookConfig(settings);
        return settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return WebhookSourceTask.class;
    }

    @Override
    public List<Table> describe(Map<String, String> settings, OffsetStorageReader offsets) {
        return new JsonRecords(new HookConfig(settings).rows, offsets).describe(List.of());
    }
}
