package dev.millrace.cli.run;

import static java.util.Objects.requireNonNull;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.plan.shortform.FoundTables;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.logging.Logs;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a pipeline in this process: plans and checks it, starts a server, deploys the plan there, and watches it until all input is
 * processed or it is stopped. The server has no broker if the user names a cluster. Errors in the pipeline are found before
 * anything is started or created.
 */
public final class PipelineRun implements AutoCloseable {
    private final RunOptions options;

    /** Null for a broker in this process. */
    private final @Nullable BrokerAccess cluster;

    private final Console console;
    private final RunClasses classes = new RunClasses();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final long startedMs = System.currentTimeMillis();

    /** Whether the run has deployed anything, so that its data has to be kept. */
    private boolean deployed;

    public PipelineRun(RunOptions options, PrintWriter out, boolean terminal) {
        this.options = options;
        this.cluster = RunServerConfig.access(options);
        this.console = new Console(out, terminal);
    }

    /** Ends the run in an orderly way and waits for its end. Any thread. */
    public void stop() {
        stop.countDown();
        try {
            if (!stopped.await(30, TimeUnit.SECONDS)) {
                console.line("not everything has stopped within 30 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs the pipeline to its end.
     *
     * @throws UserError, PipelineException when the pipeline can't run
     */
    public RunReport run() throws InterruptedException {
        try {
            return runHere();
        } finally {
            console.clearProgress();
            stopped.countDown();
        }
    }

    /** Releases the jars of the plugins, after the run. */
    @Override
    public void close() {
        classes.close();
    }

    private RunReport runHere() throws InterruptedException {
        Path home = Path.of(System.getProperty("millrace.home", "."));
        PipelineFile file = PipelineFile.read(options.pipeline(), List.of(home.resolve("config/layouts")));
        Path data = data(file.name());
        Path directory = requireNonNull(file.file().toAbsolutePath().normalize().getParent());
        Pipeline declared = file.resolve(
                options.settings(),
                Map.of("data.dir", data.toAbsolutePath().normalize().toString(), "pipeline.dir", directory.toString()));
        try (var server = new PendingServer(RunServerConfig.withoutWorker(options, data))) {
            PipelinePart planned = PipelinePart.of(declared, options.only());
            boolean untilDone = options.untilDone() == null
                    ? planned.whole().finite() && planned.holdsAllSources()
                    : options.untilDone();
            PipelinePart part = planned.forRun(untilDone);
            ServerConfig config = RunServerConfig.of(options, part, data, untilDone);
            MillraceServer.check(config);

            WorkerConfig worker =
                    MillraceServer.workerConfig(config, cluster == null ? "127.0.0.1:0" : cluster.bootstrapServers());
            Plugins plugins = classes.plugins(worker);
            RunCheck.report(
                    ConnectorCheck.beforeRun(worker, plugins, part.configs(), FoundTables::clashes),
                    part.connectors(),
                    console);
            RunReport report = inFolder(data, part, () -> server.start(config, plugins), untilDone);
            // The sink has released an embedded database by now.
            return Summary.addTo(
                    report, part.whole(), view -> new QueryView(classes.drivers(view, part, worker)).render(view));
        }
    }

    private Path data(String pipeline) {
        return options.data() != null
                ? options.data()
                : DataDirectory.defaultFor(
                        pipeline,
                        options.settings(),
                        cluster == null ? "" : cluster.bootstrapServers(),
                        options.only());
    }

    private RunReport inFolder(Path data, PipelinePart part, Supplier<MillraceServer> start, boolean untilDone)
            throws InterruptedException {
        try (DataDirectory folder = DataDirectory.open(data, options.fresh())) {
            try {
                Logs.to(data.resolve("millrace.log"));
                console.line("data in " + data);
                if (cluster != null && options.fresh()) {
                    console.line("note: --fresh deletes nothing on " + cluster.bootstrapServers()
                            + ", so the parts continue from their offsets there");
                }
                folder.requireRoom();
                folder.requireFormat(part.whole().format());
                if (cluster != null) {
                    Cluster.requireReachable(cluster);
                }
                return onServer(start.get(), folder, part, untilDone);
            } catch (UserError | PipelineException | KafkaException e) {
                RuntimeException reason = RunStorage.causeOf(e, folder::requireRoom);
                if (!deployed) {
                    Logs.toStandardError();
                    folder.discard();
                }
                throw reason;
            }
        }
    }

    private RunReport onServer(MillraceServer server, DataDirectory folder, PipelinePart part, boolean untilDone)
            throws InterruptedException {
        var storage = new RunStorage(folder, server, cluster == null);
        try {
            console.line((cluster == null ? "server ready on " : "running on ")
                    + server.bootstrapServers()
                    + server.httpAddress().map(address -> ", http " + address).orElse(""));
            var session = new RunSession(part, server, cluster, console);
            session.deploy();
            deployed = true;
            return session.watch(untilDone, storage, stop, startedMs)
                    .report(
                            (System.currentTimeMillis() - startedMs) / 1000.0,
                            folder.path().toAbsolutePath().normalize().toString(),
                            server.bootstrapServers());
        } catch (RuntimeException e) {
            throw RunStorage.causeOf(e, storage::require);
        } finally {
            storage.closeServer();
        }
    }
}
