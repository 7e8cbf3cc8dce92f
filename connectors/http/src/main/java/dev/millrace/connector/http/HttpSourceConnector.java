package dev.millrace.connector.http;

import dev.millrace.connector.http.source.ApiReader;
import dev.millrace.connector.http.source.SourceConfig;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Reads the rows of a web API that answers in JSON. */
public final class HttpSourceConnector extends JsonSource {

    @Override
    ConfigDef definition() {
        return SourceConfig.definition();
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        new SourceConfig(settings);
        return settings;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return HttpSourceTask.class;
    }

    @Override
    public List<Table> describe(Map<String, String> settings, OffsetStorageReader offsets) {
        try {
            return ApiReader.describe(new SourceConfig(settings), offsets);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("stopped while the first page was read", e);
        }
    }

    /** Only the targets of a mirror lose the rows that the API has dropped. A listing that may lack rows proves nothing about them. */
    @Override
    public Optional<Map<String, String>> settingsToReread(Map<String, String> settings) {
        Map<String, String> strict = new HashMap<>(settings);
        strict.put(SourceConfig.NEEDS_WHOLE, "true");
        return Optional.of(strict).filter(Mirror::isEnabled);
    }
}
