package dev.millrace.connector.http;

import dev.millrace.connector.http.json.RowConfig;
import dev.millrace.connector.http.source.SourceConfig;
import dev.millrace.connector.support.OneTaskSource;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.Table;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** A source of JSON objects, with settings for single fields. */
public abstract class JsonSource extends OneTaskSource {

    abstract ConfigDef definition();

    /** Its validation also knows the settings whose names depend on the config. */
    @Override
    public ConfigDef config() {
        return new ConfigDef(definition()) {
            @Override
            public List<ConfigValue> validate(Map<String, String> settings) {
                ConfigDef all = definition();
                settings.keySet().stream()
                        .filter(name -> !names().contains(name)
                                && (RowConfig.isOfField(name) || name.startsWith(SourceConfig.PARENT)))
                        .forEach(name -> all.define(
                                name,
                                ConfigDef.Type.PASSWORD,
                                null,
                                ConfigDef.Importance.LOW,
                                "A setting of a field or of the parent."));
                return all.validate(settings);
            }
        };
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return describe(settings, StoredOffsets.NONE);
    }

    @Override
    public abstract List<Table> describe(Map<String, String> settings, OffsetStorageReader offsets);

    @Override
    public boolean keysIdentifyRows() {
        return true;
    }
}
