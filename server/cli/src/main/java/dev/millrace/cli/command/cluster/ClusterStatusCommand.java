package dev.millrace.cli.command.cluster;

import dev.millrace.cli.cluster.Report;
import dev.millrace.cli.cluster.StatusReport;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace cluster status}: shows the state of a cluster. */
public final class ClusterStatusCommand extends ClusterCommand {

    public ClusterStatusCommand() {
        super(
                "cluster status",
                "Shows the nodes of a cluster, its active controller, and the state of its partitions.");
        needs(ResourceType.CLUSTER, AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS);
    }

    @Override
    Options clusterOptions() {
        return accessOptions();
    }

    @Override
    Report run(Invocation invocation, Consumer<String> progress)
            throws UsageException, IOException, InterruptedException {
        return StatusReport.of(access(invocation, progress));
    }
}
