package dev.millrace.cli.command.cluster;

import dev.millrace.cli.cluster.Rebalance;
import dev.millrace.cli.cluster.RebalanceOptions;
import dev.millrace.cli.cluster.Report;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** {@code millrace cluster rebalance}: spreads the replicas over the brokers. */
public final class ClusterRebalanceCommand extends ClusterCommand {

    public ClusterRebalanceCommand() {
        super(
                "cluster rebalance",
                "Spreads the replicas and leaders of all topics evenly over the racks and brokers, and waits for the moves.");
        needs(ResourceType.CLUSTER, AclOperation.ALTER, AclOperation.ALTER_CONFIGS);
    }

    @Override
    Options clusterOptions() {
        return new Options()
                .addOption(Command.valued(
                        "replication-factor",
                        "NUMBER",
                        "The number of replicas for all topics. Default: each keeps its number."))
                .addOption(Command.repeated("without", "ID", "Move all replicas off this broker."))
                .addOption(Command.valued(
                        "throttle", "BYTES", "The limit for copying, per second and broker. Default: none."))
                .addOption(Command.flag("dry-run", "Show the moves and change nothing."))
                .addOptions(accessOptions());
    }

    @Override
    Report run(Invocation invocation, Consumer<String> progress)
            throws UsageException, IOException, InterruptedException {
        var options = new RebalanceOptions(
                invocation.number("replication-factor", 1).orElse(null),
                Set.copyOf(invocation.numbers("without", 0)),
                invocation.number("throttle", 1).orElse(null),
                invocation.has("dry-run"));
        return Rebalance.run(access(invocation, progress), options, progress);
    }
}
