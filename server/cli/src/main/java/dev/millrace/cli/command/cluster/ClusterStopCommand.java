package dev.millrace.cli.command.cluster;

import dev.millrace.cli.cluster.Report;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.commons.cli.Options;

/** {@code millrace cluster stop}: stops the nodes on this machine. */
public final class ClusterStopCommand extends ClusterCommand {

    public ClusterStopCommand() {
        super("cluster stop", "Stops the cluster on this machine, or one of its nodes. The data stays.");
    }

    @Override
    Options clusterOptions() {
        return new Options().addOption(Command.valued("node", "ID", "Stop only this node."));
    }

    @Override
    Report run(Invocation invocation, Consumer<String> progress)
            throws UsageException, IOException, InterruptedException {
        return local(invocation, progress).stop(invocation.number("node", 1).orElse(null));
    }
}
