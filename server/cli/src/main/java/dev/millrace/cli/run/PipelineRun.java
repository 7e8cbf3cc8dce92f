package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.supervision.HeapWatch;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.HookUrl;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.notify.RunNotifier;
import dev.millrace.pipeline.operate.runner.HeldParts;
import dev.millrace.pipeline.operate.runner.OperationRunner;
import dev.millrace.pipeline.operate.runner.Operations;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.HeapDeadline;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.logging.Logs;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a pipeline in this process: plans and checks it, starts a server, deploys the plan there, and watches it until all input is
 * processed or it is stopped. The server has no broker if the user names a cluster. Errors in the pipeline are found before
 * anything is started or created.
 */
public final class PipelineRun {
    private static final long STOP_TIMEOUT_S = 30;
    private static final long SMALL_RUN_MS_MAX = 15_000;

    private final RunOptions options;

    /** Null for a broker in this process. */
    private final @Nullable BrokerAccess cluster;

    private final Console console;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final long startedMs = System.currentTimeMillis();

    /** Whether the run has deployed anything, so that its data has to be kept. */
    private boolean deployed;

    /** Those of the targets, which count unless a query has changed. */
    private List<Diagnostic> mismatches = List.of();

    private boolean opensConsole;
    private RunStep step = RunStep.NONE;
    private @Nullable RunNotifier notifier;
    private @Nullable LastStep lastStep;

    /** Operates on a pipeline that is through, while its parts are held. */
    public interface LastStep {
        void run(Operations operations, String pipeline) throws InterruptedException;
    }

    /** The server that stays up after the run's end, for its console. */
    private @Nullable Kept kept;

    /** Those of the last step. */
    private volatile @Nullable OperationRunner operations;

    private record Kept(RunStorage storage, DataDirectory folder, String consoleAddress) {}

    public PipelineRun(RunOptions options, PrintWriter out, boolean terminal) {

        this.options = options;
        this.cluster = RunServerConfig.access(options);
        this.console = new Console(out, terminal);
    }

    /** Changes each problem that the run prints, for a user who has not written its file. */
    public void wordProblems(UnaryOperator<Problem> words) {
        console.wordProblems(words);
    }

    /** Has {@link #run} open the console in a browser, and leave the server to {@link #serveUntilStopped}. */
    public void openConsole() {
        opensConsole = true;
    }

    public void accompany(RunStep beside) {
        step = beside;
    }

    public void endWith(LastStep last) {
        lastStep = last;
    }

    /** Ends the run in an orderly way and waits for its end. Any thread. */
    public void stop() {
        stop.countDown();
        Optional.ofNullable(operations).ifPresent(OperationRunner::close);
        awaitEnd(stopped, console);
    }

    /** Waits for the end of a stop, and tells the user if it is late. */
    static void awaitEnd(CountDownLatch stopped, Console console) {
        try {
            if (!stopped.await(STOP_TIMEOUT_S, TimeUnit.SECONDS)) {
                console.line("not everything has stopped within " + STOP_TIMEOUT_S + " s");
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
        try (HeapDeadline ignored = HeapDeadline.start()) {
            return runAndNotify();
        } finally {
            console.clearProgress();
            if (kept == null) {
                stopped.countDown();
            }
        }
    }

    /** Returns whether the run has ended, with or without an error, and has left its server up. */
    public boolean keepsServer() {
        return kept != null;
    }

    /** Waits for Ctrl-C, and closes the server that the run has left up. Returns at once if there is none. */
    public void serveUntilStopped() throws InterruptedException {
        if (kept == null) {
            return;
        }
        try (DataDirectory folder = kept.folder()) {
            try {
                StopSignals.handle(stop::countDown);
                console.line("the console stays at " + kept.consoleAddress() + " until Ctrl-C");
                stop.await();
            } finally {
                kept.storage().closeServer();
            }
        } finally {
            stopped.countDown();
        }
    }

    private RunReport runAndNotify() throws InterruptedException {
        RunReport report = null;
        try {
            report = runHere();
            return report;
        } finally {
            if (notifier != null) {
                notifier.onEnded(
                        report == null || report.failed(),
                        report != null && report.through(),
                        report == null ? List.of() : report.tables());
            }
        }
    }

    private @Nullable RunNotifier notifier(Pipeline pipeline, WorkerConfig worker, Plugins plugins) {
        HookUrl hook = pipeline.hook();
        if (hook == null) {
            return null;
        }
        try (var secrets = new Secrets(worker, plugins)) {
            return new RunNotifier(
                    pipeline.name(), hook.resolve(secrets::resolve), line -> console.line("warning: " + line));
        }
    }

    private RunReport runHere() throws InterruptedException {
        RunFile file = RunFile.read(options);
        Path data = file.data();
        Pipeline declared = file.resolve();
        try (var server = new PendingServer(RunServerConfig.withoutWorker(options, data))) {
            var descriptions = new RunDescriptions(file, false);
            Ends ends = LocalPlugins.preload(descriptions.worker(Map.of()), declared);
            PipelinePart planned = PipelinePart.of(declared, ends, options.only(), descriptions);
            boolean untilDone = options.untilDone() == null
                    ? planned.whole().finite() && planned.holdsAllSources()
                    : options.untilDone();
            if (lastStep != null && !untilDone) {
                throw new UserError(
                        "--verify needs a run that ends, and this one follows its input: leave out one of the two");
            }
            PipelinePart part = planned.forRun(untilDone);
            ServerConfig config = RunServerConfig.of(options, part, data, untilDone);
            MillraceServer.check(config);

            WorkerConfig worker =
                    MillraceServer.workerConfig(config, cluster == null ? "127.0.0.1:0" : cluster.bootstrapServers());
            Plugins plugins = LocalPlugins.of(worker);
            notifier = notifier(declared, worker, plugins);
            List<Diagnostic> deferred =
                    RunCheck.before(part, worker, plugins, console, DataDirectory.isOfRun(data), descriptions);
            mismatches = options.fresh() ? List.of() : deferred;
            if (options.fresh() && cluster == null) {
                FreshStart.removeResults(
                        data, part, () -> server.start(config, plugins), this::showUnlessStopped, console);
            }
            RunReport report = inFolder(
                    data,
                    part,
                    () -> PipelinePart.of(declared, ends, options.only(), descriptions)
                            .forRun(untilDone),
                    descriptions,
                    () -> server.start(config, plugins),
                    untilDone);
            // The sink has released an embedded database by now, or shares its driver with the queries.
            var configured = new ConfiguredPlugins(worker, plugins);
            return Summary.addTo(
                    report.through() ? report.with(List.of(), part.plan().doubts()) : report,
                    part.whole(),
                    cluster != null,
                    view -> QueryView.of(
                                    view,
                                    part,
                                    user -> configured.connector(user).loader())
                            .render());
        }
    }

    private void showUnlessStopped(String line) throws InterruptedException {
        if (stop.getCount() == 0) {
            throw new InterruptedException("stopped while the last run's rows were removed: run with --fresh again");
        }
        console.progress(line, System.currentTimeMillis());
    }

    private RunReport inFolder(
            Path data,
            PipelinePart part,
            Supplier<PipelinePart> planner,
            RunDescriptions descriptions,
            Supplier<MillraceServer> start,
            boolean untilDone)
            throws InterruptedException {
        DataDirectory folder = DataDirectory.open(data, options.fresh());
        try {
            Logs.to(data.resolve(DataDirectory.LOG_FILE));
            console.line("data in " + data);
            if (cluster != null && options.fresh()) {
                console.line("note: --fresh deletes nothing on " + cluster.bootstrapServers()
                        + ", so the parts continue from their offsets there");
            }
            folder.requireRoom();
            folder.requireFormat(part.whole().format());
            descriptions.store();
            if (cluster != null) {
                Cluster.requireReachable(cluster);
            }
            return onServer(start.get(), folder, part, planner, descriptions, untilDone);
        } catch (UserError | PipelineException | KafkaException e) {
            RuntimeException reason = RunStorage.causeOf(e, folder::requireRoom);
            if (!deployed) {
                Logs.toStandardError();
                folder.discard();
            }
            throw reason;
        } finally {
            if (kept == null) {
                folder.close();
            }
        }
    }

    private RunReport onServer(
            MillraceServer server,
            DataDirectory folder,
            PipelinePart part,
            Supplier<PipelinePart> planner,
            RunDescriptions descriptions,
            boolean untilDone)
            throws InterruptedException {
        var storage = new RunStorage(folder, server, cluster == null);
        Optional<String> page = server.consoleAddress();
        try {
            if (opensConsole && page.isEmpty()) {
                throw new UserError("--open: the console does not answer on this machine: correct "
                        + ServerConfig.CONSOLE_ACCESS + " or " + ServerConfig.HTTP_LISTENERS);
            }
            showAddresses(server, untilDone && cluster == null && !opensConsole);
            var session = new RunSession(part, descriptions, server, cluster, console, stop, step);
            // Elsewhere, other processes may read the results.
            boolean isAlone = cluster == null && part.only().isEmpty();
            boolean recomputes = isAlone && new WidenedQueries(part, server, stop, console).rewind(session);
            session.requireSameQueries();
            RunCheck.report(recomputes ? List.of() : mismatches, part.connectors(), console);
            session.deploy(job -> false);
            deployed = true;
            if (notifier != null) {
                notifier.watch(
                        server.connectWorker(),
                        part.plan().graph(),
                        part.configs().keySet());
            }
            server.httpAddress().ifPresent(folder::announce);
            if (opensConsole) {
                WebBrowser.open(
                        page.orElseThrow(),
                        () -> console.line("no browser could be started: open " + page.orElseThrow() + " in yours"));
            }
            RunWatch.Renewal renewal = isAlone ? new FollowedQueries(planner, session) : RunWatch.Renewal.NONE;
            RunReport report = session.watch(untilDone, storage, startedMs, server::runsOperation, renewal)
                    .report(
                            (System.currentTimeMillis() - startedMs) / 1000.0,
                            folder.path().toAbsolutePath().normalize().toString(),
                            server.bootstrapServers());
            if (lastStep != null && report.through()) {
                finish(lastStep, server, session.held(storage, job -> false), report.pipeline());
            }
            return report;
        } catch (RuntimeException e) {
            throw RunStorage.causeOf(e, storage::require);
        } catch (OutOfMemoryError e) {
            HeapWatch.OF_PROCESS.onFailure(e); // So the server is not waited for.
            throw e;
        } finally {
            if (notifier != null) {
                notifier.stopWatching();
            }
            if (opensConsole && deployed && stop.getCount() > 0 && !storage.isLost()) {
                kept = new Kept(storage, folder, page.orElseThrow());
            } else {
                storage.closeServer();
            }
        }
    }

    /** @param areTemporary whether the server ends with the input, so that a small run has no use for its addresses */
    private void showAddresses(MillraceServer server, boolean areTemporary) {
        Optional<String> page = server.consoleAddress().map(address -> "console at " + address);
        if (areTemporary) {
            console.lineAt(
                    startedMs + SMALL_RUN_MS_MAX,
                    "still running · topics on " + server.bootstrapServers()
                            + page.or(() -> server.httpAddress().map(address -> "http " + address))
                                    .map(text -> " · " + text)
                                    .orElse(""));
        } else {
            console.line((cluster == null ? "server ready on " : "running on ")
                    + server.bootstrapServers()
                    + server.httpAddress().map(address -> ", http " + address).orElse(""));
            page.ifPresent(console::line);
        }
    }

    private void finish(LastStep last, MillraceServer server, HeldParts parts, String pipeline)
            throws InterruptedException {
        console.clearProgress();
        operations = server.operations();
        server.connectWorker().holdAgain();
        server.operations().setHeld(parts);
        last.run(server.operations(), pipeline);
        if (opensConsole) {
            server.operations().setHeld(null);
            server.connectWorker().release();
        }
    }
}
