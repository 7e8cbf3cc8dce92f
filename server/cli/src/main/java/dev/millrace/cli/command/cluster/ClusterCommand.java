package dev.millrace.cli.command.cluster;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.cluster.LocalCluster;
import dev.millrace.cli.cluster.Report;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Result;
import dev.millrace.cli.command.ResultCommand;
import dev.millrace.cli.command.UsageException;
import dev.millrace.server.TerminalText;
import dev.millrace.server.UserError;
import dev.millrace.server.logging.Logs;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.cli.Options;

/** The shared part of the {@code millrace cluster} commands: the choice of the cluster, and progress. */
abstract class ClusterCommand extends ResultCommand {

    /** Not under ./data, which is the log directory of a server without settings. */
    private static final String FOLDER = "cluster-data";

    ClusterCommand(String name, String description) {
        super(name, "", description);
    }

    abstract Options clusterOptions();

    abstract Report run(Invocation invocation, Consumer<String> progress)
            throws UsageException, IOException, InterruptedException;

    @Override
    protected final Options ownOptions() {
        return clusterOptions()
                .addOption(Command.valued(
                        "data", "FOLDER", "The folder of the cluster on this machine. Default: ./" + FOLDER + "."));
    }

    @Override
    protected final Result run(Invocation invocation) throws UsageException, InterruptedException {
        boolean json = invocation.wantsJson();
        Logs.hideClientRetries();
        try {
            Report report = run(invocation, line -> print(json ? invocation.err() : invocation.out(), line));
            return new Result(report, report.lines());
        } catch (IOException e) {
            throw new UserError(
                    "the cluster's folder can't be used (" + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "): correct it, or name another with --data",
                    e);
        }
    }

    private static void print(PrintWriter to, String line) {
        to.println(TerminalText.line(line));
        to.flush();
    }

    static LocalCluster local(Invocation invocation, Consumer<String> progress) throws UsageException {
        return new LocalCluster(invocation.path(invocation.value("data").orElse(FOLDER)), progress);
    }

    /** Returns the options that name any cluster. */
    static Options accessOptions() {
        return new Options()
                .addOption(Command.valued(
                        "bootstrap-servers",
                        "HOST:PORT,...",
                        "Brokers of any cluster, instead of the cluster in --data."))
                .addOption(BrokerOptions.commandConfig());
    }

    static BrokerAccess access(Invocation invocation, Consumer<String> progress) throws UsageException, IOException {
        Optional<BrokerAccess> named = BrokerOptions.access(invocation);
        if (named.isPresent() && invocation.has("data")) {
            throw new UsageException("--bootstrap-servers and --data exclude each other");
        }
        LocalCluster local = local(invocation, progress);
        if (named.isEmpty() && !invocation.has("data") && !local.exists()) {
            named = BrokerOptions.ofLogin(invocation);
        }
        return named.isPresent() ? named.get() : local.access();
    }
}
