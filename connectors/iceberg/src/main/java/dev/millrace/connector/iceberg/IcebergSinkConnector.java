package dev.millrace.connector.iceberg;

import dev.millrace.connector.iceberg.config.PartitionTerm;
import dev.millrace.connector.iceberg.config.SinkConfig;
import dev.millrace.connector.iceberg.config.SinkSettings;
import dev.millrace.connector.iceberg.sink.IcebergTarget;
import dev.millrace.connector.support.CheckedSink;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.connect.history.HistoryTarget;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableConsumer;
import dev.millrace.rows.contract.TableSink;
import dev.millrace.rows.contract.end.ConnectorEnd;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Appends events to Iceberg tables, and keeps mirrors and views there, exactly once. */
public final class IcebergSinkConnector extends CheckedSink implements TableSink, TableConsumer {

    @Override
    public ConfigDef config() {
        return SinkSettings.definition();
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(config(), settings, SinkConfig::new);
    }

    /** Finds a partition field whose column no table has. It needs neither the libraries nor the catalog. */
    @Override
    public List<Problem> check(Map<String, String> settings, List<Table> tables) {
        List<String> topics = ConnectorEnd.items(settings, TOPICS_CONFIG);
        if (topics.isEmpty() || tables.size() < topics.size()) {
            return List.of(); // Another table may have the column. The task warns if none does.
        }
        return new SinkConfig(settings)
                .partition().stream()
                        .map(PartitionTerm::column)
                        .filter(column -> tables.stream().noneMatch(table -> mayHave(table.record(), column)))
                        .map(column -> Code.TABLE_MISMATCH.of(
                                "no table has the column {}; correct {iceberg.partition}", Term.column(column)))
                        .toList();
    }

    private static boolean mayHave(SinkRecord rows, String column) {
        return rows.valueSchema() == null
                || Stream.of(rows.keySchema(), rows.valueSchema())
                        .filter(Objects::nonNull)
                        .flatMap(part -> ConnectTypes.members(part).keySet().stream())
                        .anyMatch(name -> name.equalsIgnoreCase(column) || column.startsWith(name + "."));
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        return withLibraries(settings).given();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return IcebergSinkTask.class;
    }

    /** A table takes one commit at a time, and each needs the keys of all rows. So there is one task. */
    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return super.taskConfigs(1);
    }

    /** Moves the offsets in the tables, too. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<TopicPartition, Long> offsets) {
        SinkConfig config = withLibraries(settings);
        try (var target = new IcebergTarget(config)) {
            target.alterOffsets(offsets);
        }
        return true;
    }

    @Override
    public SinkTarget openTarget(Map<String, String> settings) {
        SinkConfig config = withLibraries(settings);
        return config.keepsHistory() ? new HistoryTarget(new IcebergTarget(config)) : new IcebergTarget(config);
    }

    @Override
    public Function<SinkRecord, @Nullable Object> recordIdentity(Map<String, String> settings) {
        return SinkRecord::key;
    }

    private static SinkConfig withLibraries(Map<String, String> settings) {
        var config = new SinkConfig(settings);
        IcebergLibraries.require();
        return config;
    }
}
