package dev.millrace.connector.iceberg;

import dev.millrace.connector.iceberg.config.SourceConfig;
import dev.millrace.connector.iceberg.source.SourceTables;
import dev.millrace.connector.support.OneTaskSource;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Reads a snapshot of each Iceberg table, and then the rows that are appended, exactly once. */
public final class IcebergSourceConnector extends OneTaskSource {

    @Override
    public ConfigDef config() {
        return SourceConfig.definition();
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        return new SourceConfig(settings).given();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return IcebergSourceTask.class;
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return describe(settings, StoredOffsets.NONE);
    }

    @Override
    public List<Table> describe(Map<String, String> settings, OffsetStorageReader offsets) {
        var config = new SourceConfig(settings);
        IcebergLibraries.require();
        return SourceTables.describe(config, offsets);
    }

    @Override
    public Optional<Map<String, String>> settingsToReread(Map<String, String> settings) {
        return Optional.of(settings);
    }
}
