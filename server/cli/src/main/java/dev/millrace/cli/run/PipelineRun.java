package dev.millrace.cli.run;

import static java.util.Objects.requireNonNull;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.ConnectorCheck;
import dev.millrace.connect.worker.WorkerConfig;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.client.RecordClients;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.PipelineFile;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.logging.Logs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a pipeline in this process: starts a server unless the user names a cluster, deploys topics, connectors and jobs,
 * shows their progress, and ends when all input is processed or on request. Errors in the pipeline are found before
 * anything is started or created.
 */
public final class PipelineRun implements AutoCloseable {

    /** The time between two lines of progress, and between two checks of the disk. */
    private static final long TICK_MS = 200;

    /** The time between two reads of the parts' counters in a run that ends by itself. */
    private static final long FINITE_TICK_MS = 20;

    /** While the sources have records, the time between two reads grows to 1% of the run's age, up to this limit. */
    private static final long LOAD_TICK_MS_MAX = 100;

    /** The admin client pauses this long in each description of a classic group. Kafka's default is 100. */
    private static final int OWN_BROKER_RETRY_BACKOFF_MS = 2;

    /** Time to close the remaining parts in order when nothing can be written. */
    private static final long ABANDON_MS = 2_000;

    private final RunOptions options;

    /** Null for a broker in this process. */
    private final @Nullable BrokerAccess cluster;

    private final Console console;
    private final RunClasses classes = new RunClasses();
    private final CountDownLatch stop = new CountDownLatch(1);
    /** Fails when the disk is full. */
    private Runnable room = () -> {};

    /** Whether the run has deployed anything, so that its data has to be kept. */
    private boolean deployed;

    /** Whether the run ends because its own server can't write. */
    private boolean storageLost;

    private final CountDownLatch stopped = new CountDownLatch(1);

    public PipelineRun(RunOptions options, java.io.PrintWriter out, boolean terminal) {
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
            stopped.countDown();
        }
    }

    /** Releases the jars of jobs and plugins, after the run. */
    @Override
    public void close() {
        classes.close();
    }

    private RunReport runHere() throws InterruptedException {
        long startedMs = System.currentTimeMillis();
        Path home = Path.of(System.getProperty("millrace.home", "."));
        PipelineFile file = PipelineFile.read(options.pipeline(), List.of(home.resolve("config/layouts")));
        Path data = data(file.name());
        Pipeline pipeline = ShortForm.expand(
                file.resolve(
                        options.settings(),
                        Map.of(
                                "data.dir", data.toAbsolutePath().normalize().toString(),
                                "pipeline.dir", directory(options.pipeline()).toString())),
                Map.of());
        PipelinePart part = PipelinePart.of(pipeline, options.only());
        boolean untilDone =
                options.untilDone() == null ? pipeline.finite() && part.holdsAllSources() : options.untilDone();

        ServerConfig config = RunServerConfig.of(options, part, data, untilDone);
        MillraceServer.check(config);
        WorkerConfig worker = MillraceServer.workerConfig(config, "127.0.0.1:0");
        RunReport report;
        try (var server = new PendingServer(config)) {
            JobHost jobHost = new JobHost(pipeline, classes.ofJobs(pipeline.classPath()), untilDone);
            part.jobs().forEach(jobHost::check);
            Plugins plugins = classes.plugins(worker);
            ConnectorCheck.requireValid(worker, plugins, part.connectors())
                    .forEach(warning -> console.line("warning: " + warning.connector() + ": " + warning.message()));
            report = deploy(part, () -> server.start(plugins), jobHost, data, untilDone, startedMs);
        }
        // The sink has released an embedded database by now.
        return report.with(Summary.lines(
                pipeline, report, view -> new QueryView(classes.drivers(view, part, worker)).render(view)));
    }

    private RunReport deploy(
            PipelinePart part,
            Supplier<MillraceServer> server,
            JobHost jobHost,
            Path data,
            boolean untilDone,
            long startedMs)
            throws InterruptedException {
        try (DataDirectory held = DataDirectory.open(data, options.fresh())) {
            try {
                Logs.to(data.resolve("millrace.log"));
                console.line("data in " + data);
                held.requireRoom();
                held.requireFormat(part.whole().format());
                room = held::requireRoom;
                return run(part, server, jobHost, data, untilDone, startedMs);
            } catch (UserError | KafkaException e) {
                RuntimeException reason = orFullDisk(held, e);
                if (!deployed) {
                    Logs.toStandardError();
                    held.discard();
                }
                throw reason;
            }
        }
    }

    /**
     * Returns the error of a full disk if there is one. A full disk can show as any other error first: a write without an
     * answer, a topic that is not created.
     */
    private static RuntimeException orFullDisk(DataDirectory held, RuntimeException failure) {
        try {
            held.requireRoom();
            return failure;
        } catch (UserError full) {
            full.addSuppressed(failure);
            return full;
        }
    }

    private RunReport run(
            PipelinePart part,
            Supplier<MillraceServer> start,
            JobHost jobHost,
            Path data,
            boolean untilDone,
            long startedMs)
            throws InterruptedException {
        if (cluster != null) {
            Cluster.requireReachable(cluster);
        }
        MillraceServer server = start.get();
        try {
            console.line((cluster == null ? "server ready on " : "running on ")
                    + server.bootstrapServers()
                    + server.httpAddress().map(a -> ", http " + a).orElse(""));
            return run(part, server, jobHost, data, untilDone, startedMs);
        } finally {
            close(server);
        }
    }

    /**
     * Closes the server. Tasks and producers wait until their records are acknowledged. On a full disk they would wait for
     * all timeouts and save nothing, and the next run repeats the work anyway.
     */
    private void close(MillraceServer server) throws InterruptedException {
        if (storageLost) {
            server.abandon(ABANDON_MS);
        } else {
            server.close();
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

    private static Path directory(Path pipeline) {
        Path path = pipeline.toAbsolutePath().normalize();
        return java.nio.file.Files.isDirectory(path) ? path : Objects.requireNonNullElse(path.getParent(), path);
    }

    private RunReport run(
            PipelinePart part, MillraceServer server, JobHost jobHost, Path data, boolean untilDone, long startedMs)
            throws InterruptedException {
        BrokerAccess brokers = cluster != null && cluster.covers(server.bootstrapServers())
                ? cluster
                : BrokerAccess.of(server.bootstrapServers());
        Map<String, RunningJob> jobs = new LinkedHashMap<>();
        try (Admin admin = admin(brokers);
                Consumer<byte[], byte[]> reader = reader(brokers)) {
            new Topics(admin).ensure(part.whole().topics());
            deployed = true;
            for (var job : part.jobs().entrySet()) {
                jobs.put(
                        job.getKey(),
                        jobHost.prepare(
                                job.getKey(),
                                job.getValue(),
                                brokers,
                                server.schemaRegistryUrl().orElse(null),
                                data));
            }
            var stages = new Stages(
                    part,
                    jobs,
                    untilDone,
                    source -> server.connectWorker()
                            .put(source, requireNonNull(part.connectors().get(source))),
                    jobHost::start);
            Set<String> laterSources = stages.waitingSources();
            jobs.forEach((name, job) -> {
                if (stages.jobWaits(name)) {
                    console.line("job " + name + " starts when the input of the joins has ended");
                } else {
                    jobHost.start(job);
                }
            });
            Supplier<WorkerProgress> worker = start(part, server, laterSources);
            Supplier<Progress> progress = () -> new Progress(
                    part.whole(),
                    worker.get(),
                    jobs.values().stream().map(RunningJob::progress).toList());
            List<Subscriber> subscribers = subscribers(progress.get(), jobHost);
            var backlog = new Backlog(admin, reader);
            var watch = new RunWatch(
                    subscribers,
                    backlog,
                    new EndOfInput(
                            subscribers,
                            backlog,
                            (sink, ends) -> server.connectWorker().flushAt(sink, ends),
                            stages),
                    () -> jobs.values().forEach(RunningJob::requestCommit),
                    console,
                    LiveView.of(part, sink -> server.connectWorker().classLoader(sink)),
                    startedMs);
            Optional<List<Finding>> findings = follow(part, server, progress, watch, stages, untilDone);
            jobs.values().forEach(RunningJob::close);
            Outcome outcome = findings.isEmpty()
                    ? Outcome.stopped(progress.get())
                    : new Outcome(
                            true,
                            progress.get(),
                            findings.get(),
                            new DeadLetters(reader).count(part.whole().errors().deadLetterTopics()));
            removeSources(server, laterSources);
            return outcome.report(
                    (System.currentTimeMillis() - startedMs) / 1000.0,
                    data.toAbsolutePath().normalize().toString(),
                    server.bootstrapServers());
        } catch (RuntimeException e) {
            try {
                requireStorage(server);
            } catch (UserError lost) {
                lost.addSuppressed(e);
                throw lost;
            }
            throw e;
        } finally {
            jobs.values().forEach(storageLost ? RunningJob::abandon : RunningJob::close);
        }
    }

    /** Starts the connectors of the first stage. Without any, no worker is needed. */
    private Supplier<WorkerProgress> start(PipelinePart part, MillraceServer server, Set<String> laterSources) {
        if (part.connectors().isEmpty()) {
            return () -> new WorkerProgress(List.of(), List.of(), List.of());
        }
        ConnectWorker worker = server.connectWorker();
        removeFormerConnectors(part, worker);
        removeSources(server, laterSources);
        part.connectors().forEach((name, config) -> {
            if (!laterSources.contains(name)) {
                worker.put(name, config);
            }
        });
        return worker::progress;
    }

    /** Removes the sources of a later stage, which a new worker would start at once. Their offsets stay. */
    private static void removeSources(MillraceServer server, Set<String> sources) {
        for (String source : sources) {
            if (server.connectWorker().connectors().contains(source)) {
                server.connectWorker().delete(source);
            }
        }
    }

    /** A config topic that the user has named may hold the connectors of others. */
    private void removeFormerConnectors(PipelinePart part, ConnectWorker worker) {
        if (!worker.settings().configTopic().name().equals(RunServerConfig.configTopic(part))) {
            return;
        }
        for (String name : worker.connectors()) {
            if (!part.connectors().containsKey(name)) {
                worker.delete(name);
                console.line("removed connector " + name + ", which is not in the pipeline; its offsets stay");
            }
        }
    }

    private Admin admin(BrokerAccess brokers) {
        return Admin.create(brokers.config(
                cluster == null
                        ? Map.of(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG, OWN_BROKER_RETRY_BACKOFF_MS)
                        : Map.of()));
    }

    private static Consumer<byte[], byte[]> reader(BrokerAccess brokers) {
        return RecordClients.reader(brokers.config(Map.of("isolation.level", "read_committed")));
    }

    /** Watches the run. Returns the findings of its last checks when all input is processed, and nothing when it is stopped. */
    private Optional<List<Finding>> follow(
            PipelinePart part,
            MillraceServer server,
            Supplier<Progress> snapshots,
            RunWatch watch,
            Stages stages,
            boolean untilDone)
            throws InterruptedException {
        long startedMs = System.currentTimeMillis();
        long shownAtMs = 0;
        long tickMs = TICK_MS;
        do {
            Progress progress = snapshots.get();
            progress.requireNoFailure();
            long nowMs = System.currentTimeMillis();
            if (Math.abs(nowMs - shownAtMs) >= TICK_MS) {
                shownAtMs = nowMs;
                requireStorage(server);
                watch.show(progress, nowMs);
            }
            if (untilDone) {
                int waiting = stages.waitingSources().size();
                boolean inputHasEnded = progress.inputHasEnded(part.connectors().size() - waiting);
                if (inputHasEnded && waiting == 0 && !part.connectors().isEmpty()) {
                    server.connectWorker().expectEndOfInput();
                }
                Optional<List<Finding>> findings = watch.finish(progress, inputHasEnded, nowMs);
                if (findings.isPresent()) {
                    requireStorage(server);
                    return findings;
                }
                long loadTickMs = Math.min((nowMs - startedMs) / 100, LOAD_TICK_MS_MAX);
                tickMs = inputHasEnded ? FINITE_TICK_MS : Math.max(FINITE_TICK_MS, loadTickMs);
            } else {
                watch.warnOfMissingTopics(progress, nowMs);
            }
        } while (!stop.await(tickMs, TimeUnit.MILLISECONDS));
        return Optional.empty();
    }

    private void requireStorage(MillraceServer server) {
        try {
            room.run();
            String failure = server.failure().toCompletableFuture().getNow(null);
            if (failure != null) {
                throw new UserError(failure);
            }
        } catch (UserError e) {
            storageLost = cluster == null;
            throw e;
        }
    }

    /** Returns the jobs and sinks of the pipeline, wherever they run. */
    private static List<Subscriber> subscribers(Progress progress, JobHost jobHost) {
        List<Subscriber> parts = new ArrayList<>();
        progress.pipeline().jobs().forEach((name, job) -> {
            String group = jobHost.applicationId(name, job);
            parts.add(progress.job(name)
                    .map(local -> Subscriber.ofJob(name, group, local.topics()))
                    .orElseGet(() -> Subscriber.withUnknownTopics(name, Account.Kind.JOB, group)));
        });
        progress.pipeline().connectors().forEach((name, config) -> {
            if (PipelinePart.isSink(config)) {
                parts.add(Subscriber.ofSink(name, config));
            }
        });
        return parts;
    }
}
