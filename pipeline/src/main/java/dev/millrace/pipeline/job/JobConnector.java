package dev.millrace.pipeline.job;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.job.AbstractJobTask;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;

/** The connector of a streams job. {@link JobConfig} has its settings. */
public final class JobConnector extends AbstractJobConnector {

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
    public String version() {
        return VERSION;
    }
}
