package dev.millrace.connector.jdbc;

import dev.millrace.connector.jdbc.sink.Sink;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.connector.jdbc.sink.config.SinkSettings;
import dev.millrace.connector.jdbc.sink.verify.JdbcTarget;
import dev.millrace.connector.jdbc.sink.verify.TargetCheck;
import dev.millrace.connector.support.CheckedSink;
import dev.millrace.connector.support.Translation;
import dev.millrace.rows.connect.history.History;
import dev.millrace.rows.connect.history.HistoryTarget;
import dev.millrace.rows.connect.history.VersionRecords;
import dev.millrace.rows.connect.verify.SinkTarget;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableConsumer;
import dev.millrace.rows.contract.TableSink;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;

/** Writes records as rows of a database's tables. */
public class JdbcSinkConnector extends CheckedSink implements TableSink, TableConsumer {

    private final Translation translation;

    public JdbcSinkConnector() {
        this(Translation.none(SinkSettings.DEFINITION));
    }

    /** Creates a connector that takes the settings of another product's. */
    protected JdbcSinkConnector(Translation translation) {
        this.translation = translation;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return JdbcSinkTask.class;
    }

    @Override
    public ConfigDef config() {
        return translation.definition();
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return translation.validate(settings, TargetCheck::run);
    }

    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        Map<String, String> own = translation.applyAndWarn(settings);
        new JdbcSinkConfig(own).offsetsTable();
        return own;
    }

    /** Changes the offsets in the database too, because they override the worker's. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<TopicPartition, Long> offsets) {
        Sink.alterOffsets(new JdbcSinkConfig(translation.apply(settings)), offsets);
        return true;
    }

    @Override
    public Function<SinkRecord, @Nullable Object> recordIdentity(Map<String, String> settings) {
        return History.isEnabled(settings)
                ? SinkRecord::key
                : new JdbcSinkConfig(translation.apply(settings)).rowIdentity();
    }

    @Override
    public List<Problem> check(Map<String, String> settings, List<Table> tables) {
        return TargetCheck.mismatches(
                translation.apply(settings),
                History.isEnabled(settings)
                        ? tables.stream().map(VersionRecords::of).toList()
                        : tables);
    }

    @Override
    public SinkTarget openTarget(Map<String, String> settings) {
        var target = new JdbcTarget(translation.apply(settings));
        return History.isEnabled(settings) ? new HistoryTarget(target) : target;
    }

    @Override
    public void writeFreshness(Map<String, String> settings, Map<String, Long> asOfMs, Set<String> connectors) {
        try (var target = new JdbcTarget(translation.apply(settings))) {
            target.writeFreshness(asOfMs, connectors);
        }
    }
}
