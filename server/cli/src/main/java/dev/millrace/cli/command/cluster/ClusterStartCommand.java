package dev.millrace.cli.command.cluster;

import dev.millrace.cli.cluster.HttpPorts;
import dev.millrace.cli.cluster.Report;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.cli.OptionGroup;
import org.apache.commons.cli.Options;

/** {@code millrace cluster start}: starts a cluster on this machine. */
public final class ClusterStartCommand extends ClusterCommand {

    public ClusterStartCommand() {
        super(
                "cluster start",
                "Starts a cluster on this machine in the background. A later call starts the stopped nodes with their data.");
    }

    @Override
    Options clusterOptions() {
        return new Options()
                .addOption(Command.valued('n', "nodes", "NUMBER", "The number of nodes of a new cluster. Default: 3."))
                .addOption(Command.valued(
                        "base-port",
                        "PORT",
                        "The first port of a new cluster; each node takes two, or three if secured. Default: 9092."))
                .addOption(Command.flag(
                        "secure", "Gives a new cluster TLS, logins and ACLs, as 'millrace secure init' does."))
                .addOptionGroup(
                        new OptionGroup()
                                .addOption(
                                        Command.valued(
                                                "workers-port",
                                                "PORT",
                                                "Runs a Connect worker and the schema registry on each node of a new cluster, from this port on, such as 8083."))
                                .addOption(
                                        Command.valued(
                                                "schemas-port",
                                                "PORT",
                                                "Runs the schema registry on each node of a new cluster, from this port on, such as 8081."))
                                .addOption(
                                        Command.valued(
                                                "http-port",
                                                "PORT",
                                                "Serves only the console and /metrics on each node of a new cluster, from this port on. Default: 9404.")));
    }

    @Override
    Report run(Invocation invocation, Consumer<String> progress)
            throws UsageException, IOException, InterruptedException {
        Path launcher = Path.of(System.getProperty("millrace.home", "."), "bin", "millrace")
                .toAbsolutePath();
        HttpPorts http = null;
        for (HttpPorts.Kind kind : HttpPorts.Kind.values()) {
            Optional<Integer> port = invocation.number(kind.word() + "-port", 1);
            if (port.isPresent()) {
                http = new HttpPorts(port.get(), kind);
            }
        }
        return local(invocation, progress)
                .start(
                        launcher,
                        invocation.number("nodes", 1).orElse(null),
                        invocation.number("base-port", 1).orElse(null),
                        http,
                        invocation.has("secure"));
    }
}
