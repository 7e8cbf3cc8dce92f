package dev.millrace.cli.command.cluster;

import dev.millrace.cli.cluster.NodeRemoval;
import dev.millrace.cli.cluster.Report;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace cluster remove}: takes a stopped node out of a cluster. */
public final class ClusterRemoveCommand extends ClusterCommand {

    public ClusterRemoveCommand() {
        super(
                "cluster remove",
                "Takes a stopped node without replicas out of the cluster, as a broker and as a voter.");
        needs(ResourceType.CLUSTER, AclOperation.ALTER, AclOperation.ALTER_CONFIGS);
    }

    @Override
    Options clusterOptions() {
        return new Options()
                .addOption(Command.valued("node", "ID", "The node to remove."))
                .addOptions(accessOptions());
    }

    @Override
    Report run(Invocation invocation, Consumer<String> progress)
            throws UsageException, IOException, InterruptedException {
        int id = invocation
                .number("node", 0)
                .orElseThrow(() -> new UsageException("--node is missing: name the node to remove"));
        return NodeRemoval.run(access(invocation, progress), id);
    }
}
