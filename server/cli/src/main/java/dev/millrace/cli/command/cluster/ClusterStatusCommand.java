package dev.millrace.cli.command.cluster;

import dev.millrace.cli.cluster.Report;
import dev.millrace.cli.cluster.StatusReport;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.commons.cli.Options;

/** {@code millrace cluster status}: shows the state of a cluster. */
public final class ClusterStatusCommand extends ClusterCommand {

    @Override
    public String name() {
        return "cluster status";
    }

    @Override
    public String description() {
        return "Shows the nodes of a cluster, its active controller, and the state of its partitions.";
    }

    @Override
    Options ownOptions() {
        return accessOptions();
    }

    @Override
    Report run(Invocation invocation, Consumer<String> progress)
            throws UsageException, IOException, InterruptedException {
        return StatusReport.of(access(invocation, progress));
    }
}
