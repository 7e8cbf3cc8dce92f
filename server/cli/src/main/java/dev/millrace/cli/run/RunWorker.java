package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The settings that a run of a whole pipeline on a cluster would have. They name its topics and transactional ids. */
public record RunWorker(ServerConfig server, WorkerConfig worker) {

    private static final String NOWHERE = "127.0.0.1:0";

    public static RunWorker of(Plan plan, List<String> overrides) {
        Path unused = Path.of("");
        var options =
                new RunOptions(unused, Map.of(), BrokerAccess.of(NOWHERE), null, null, false, overrides, Set.of());
        ServerConfig server = RunServerConfig.of(options, new PipelinePart(plan, Set.of()), unused, false);
        return new RunWorker(server, MillraceServer.workerConfig(server, NOWHERE));
    }
}
