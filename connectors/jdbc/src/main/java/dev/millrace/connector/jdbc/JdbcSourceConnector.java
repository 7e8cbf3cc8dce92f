package dev.millrace.connector.jdbc;

import dev.millrace.connector.jdbc.source.DatabaseCheck;
import dev.millrace.connector.jdbc.source.JdbcSourceTask;
import dev.millrace.connector.jdbc.source.TableDescriptions;
import dev.millrace.connector.jdbc.source.config.OffsetFormat;
import dev.millrace.connector.jdbc.source.config.SourceConfig;
import dev.millrace.connector.jdbc.source.config.SourceSettings;
import dev.millrace.connector.jdbc.source.table.RowSecurity;
import dev.millrace.connector.support.Translation;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.StoredOffsets;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** Reads the rows of tables or of a query as records. The tasks find their tables themselves, so a new one restarts none. */
public class JdbcSourceConnector extends SourceConnector implements TableSource {

    private final Translation translation;
    private Map<String, String> properties = Map.of();

    public JdbcSourceConnector() {
        this(Translation.none(SourceSettings.DEFINITION));
    }

    /** Creates a connector that takes the settings of another product's. */
    protected JdbcSourceConnector(Translation translation) {
        this.translation = translation;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return JdbcSourceTask.class;
    }

    @Override
    public ConfigDef config() {
        return translation.definition();
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return translation.validate(settings, DatabaseCheck::run);
    }

    @Override
    public void start(Map<String, String> settings) {
        properties = new SourceConfig(translation.applyAndWarn(settings)).originalsStrings();
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return new SourceConfig(properties).taskConfigs(maxTasks);
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
        try {
            return new SourceConfig(translation.apply(settings)).canResume()
                    ? ExactlyOnceSupport.SUPPORTED
                    : ExactlyOnceSupport.UNSUPPORTED;
        } catch (ConfigException reportedByValidate) {
            // Kafka's worker also asks with wrong settings, and would blame exactly.once.support for them.
            return ExactlyOnceSupport.SUPPORTED;
        }
    }

    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<Map<String, ?>, Map<String, ?>> offsets) {
        offsets.forEach(OffsetFormat::check);
        return true;
    }

    @Override
    public void stop() {}

    @Override
    public boolean keysIdentifyRows() {
        return true;
    }

    /** A mirror's task would take or drop the slot, and a cursor hides the rows that lack its value. */
    @Override
    public Optional<Map<String, String>> settingsToReread(Map<String, String> settings) {
        return new SourceConfig(translation.apply(settings)).toReadOnce(settings);
    }

    @Override
    public void requireSentRowsVisible(Map<String, String> settings, Map<?, ?> offsets) {
        RowSecurity.checkAll(new SourceConfig(translation.apply(settings)), offsets);
    }

    @Override
    public List<String> release(
            Map<String, String> settings, String cluster, Map<Map<String, ?>, Map<String, ?>> offsets) {
        var config = new SourceConfig(translation.apply(settings), cluster);
        Map<String, ?> position = offsets.getOrDefault(Mirror.LOG, Map.of());
        return config.wantsLog() || !position.isEmpty() ? config.releaseLog(position) : List.of();
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return describe(settings, StoredOffsets.NONE);
    }

    @Override
    public List<Table> describe(Map<String, String> settings, OffsetStorageReader offsets) {
        return TableDescriptions.of(translation.apply(settings), offsets);
    }

    @Override
    public long storedBytes(Map<String, String> settings) {
        return TableDescriptions.storedBytes(translation.apply(settings));
    }
}
