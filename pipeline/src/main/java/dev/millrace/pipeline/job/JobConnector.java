package dev.millrace.pipeline.job;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.worker.answer.StateForecast;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableConsumer;
import dev.millrace.rows.contract.TableSource;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.streams.process.progress.OffsetMetadata;
import dev.millrace.streams.runtime.LastTopology;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.InterruptException;

/** The connector of a streams job. {@link JobConfig} has its settings. */
public final class JobConnector extends AbstractJobConnector implements TableSource, TableConsumer {

    static final String VERSION =
            Objects.requireNonNullElse(JobConnector.class.getPackage().getImplementationVersion(), "unknown");

    @Override
    public Class<? extends AbstractJobTask> taskClass() {
        return JobTask.class;
    }

    @Override
    public ConfigDef config() {
        return JobConfig.definition();
    }

    @Override
    public StateForecast forecast(Map<String, String> config, Admin admin, Supplier<Consumer<byte[], byte[]>> readers) {
        return StateSetting.forecast(config, outline -> {
            try {
                return new LastTopology(admin, readers).continueWith(outline);
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        });
    }

    @Override
    public Map<String, String> discarding(Map<String, String> config, List<String> topics) {
        return StateSetting.discarding(config, topics);
    }

    @Override
    public boolean holdsResults(OffsetAndMetadata commit) {
        return OffsetMetadata.holdsResults(commit);
    }

    @Override
    public List<Problem> check(Map<String, String> settings, List<Table> tables) {
        JobRecords records = StateSetting.records(settings);
        return tables.stream()
                .flatMap(table -> records.check(table.record()).stream())
                .toList();
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return JobConfig.isQuery(settings)
                ? SqlJob.describe(settings.getOrDefault(SqlJob.PLAN_SETTING, "")).stream()
                        .map(Table::new)
                        .toList()
                : StateSetting.records(settings).describe();
    }

    @Override
    public String version() {
        return VERSION;
    }
}
