package dev.millrace.cli.run;

import static java.util.Objects.requireNonNull;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.storage.Futures;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.operate.runner.OperationRunner;
import dev.millrace.pipeline.operate.runner.Operations;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.HeapDeadline;
import dev.millrace.server.assembly.MillraceServer;
import dev.millrace.server.config.ServerConfig;
import dev.millrace.server.logging.Logs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** The data of a run, for operations. Its server starts with the parts of the last run, and holds them. One thread, but for {@link #stop}. */
public final class RunData implements AutoCloseable {

    private final RunFile file;
    private final RunDescriptions descriptions;
    private final PipelinePart part;
    private final @Nullable BrokerAccess cluster;
    private final Console console;

    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable DataDirectory folder;
    private @Nullable RunStorage storage;
    private @Nullable HeapDeadline deadline;
    private boolean hasParts;
    private volatile @Nullable OperationRunner operations;

    /** The worker's own topics, unless they may serve other pipelines too. */
    private List<String> workerTopics = List.of();

    /** @throws UserError when no run has left data */
    public RunData(RunOptions options, boolean recomputesAll, Console console) {
        this.file = RunFile.read(options);
        if (!DataDirectory.isOfRun(file.data())) {
            throw noData();
        }
        this.descriptions = new RunDescriptions(file, recomputesAll);
        Ends ends = LocalPlugins.ends(descriptions.worker(Map.of()).pluginPath());
        this.part =
                PipelinePart.of(file.resolve(), ends, Set.of(), descriptions).forRun(true);
        this.cluster = RunServerConfig.access(options);
        this.console = console;
    }

    public static boolean exists(RunOptions options) {
        return DataDirectory.isOfRun(RunFile.read(options).data());
    }

    private UserError noData() {
        return new UserError("no data of a run of " + file.file().name() + " in " + file.data()
                + ": run it first, or give the --data, --set and --bootstrap-servers of its run");
    }

    public String pipeline() {
        return part.plan().graph().name();
    }

    /** Returns the connector of a part, by its name in the file or on the worker. */
    public String connector(String name) {
        List<String> labels =
                part.connectors().stream().map(DeclaredConnector::label).toList();
        if (!labels.contains(name) && !part.configs().containsKey(name)) {
            throw new UserError(pipeline() + " has no part '" + name + "': name one of " + String.join(", ", labels));
        }
        String connector = labels.contains(name)
                ? part.connectors().get(labels.indexOf(name)).name()
                : name;
        if (connector.equals(pipeline()) && labels.size() > 1) {
            throw new UserError(
                    "the part " + name + " has the name of its pipeline, which stands for all parts: leave it out");
        }
        return connector;
    }

    /** Locks the folder, or returns the address of the live run that uses it. */
    public Optional<String> lock() {
        try {
            folder = DataDirectory.open(file.data(), false);
            return Optional.empty();
        } catch (UserError e) {
            return Optional.of(DataDirectory.announced(file.data())
                    .filter(address -> e.getCause() == null)
                    .orElseThrow(() -> e));
        }
    }

    public boolean isHalfPurged() {
        return requireNonNull(folder).isHalfPurged();
    }

    /** Starts the server on the locked folder. Mistakes in the file are found before an operation destroys anything. */
    public Operations start(OperationRequest request) throws InterruptedException {
        DataDirectory locked = requireNonNull(folder);
        ServerConfig config = RunServerConfig.of(file.options(), part, file.data(), true);
        MillraceServer.check(config);
        WorkerConfig worker =
                MillraceServer.workerConfig(config, cluster == null ? "127.0.0.1:0" : cluster.bootstrapServers());
        Logs.to(file.data().resolve(DataDirectory.LOG_FILE));
        requireRun(config, worker.configTopic().name());
        console.line("data in " + file.data());
        MillraceServer server;
        deadline = deadline == null ? HeapDeadline.start() : deadline;
        try (var pending = new PendingServer(RunServerConfig.withoutWorker(file.options(), file.data()))) {
            Plugins plugins = LocalPlugins.of(worker);
            if (request.action() == Action.RELOAD || request.action() == Action.RECOMPUTE) {
                locked.requireFormat(part.whole().format());
                RunCheck.before(part, worker, plugins, console, true, descriptions);
            }
            server = pending.start(config, plugins);
        }
        storage = new RunStorage(locked, server, cluster == null);
        var session = new RunSession(part, descriptions, server, cluster, console, stop, RunStep.NONE);
        hasParts = !server.connectWorker().connectors().isEmpty();
        List<String> changed = session.open();
        if (!changed.isEmpty() && (request.action() == Action.VERIFY || request.action() == Action.REPAIR)) {
            throw new UserError(file.file().file() + " differs from its last run in " + String.join(", ", changed)
                    + ": run or recompute it first");
        }
        if (session.isExclusive()) {
            workerTopics = worker.ownTopics().stream()
                    .filter(topic -> topic.startsWith(RunServerConfig.group(part) + "-"))
                    .toList();
        }
        server.operations()
                .setHeld(session.held(
                        storage,
                        job -> request.action() == Action.RECOMPUTE
                                && List.of(job, pipeline()).contains(request.name())));
        operations = server.operations();
        return server.operations();
    }

    /** Returns whether the started server has found parts. A killed purge may have left none. */
    public boolean hasParts() {
        return hasParts;
    }

    /** A worker would create its topics where they are missing. */
    private void requireRun(ServerConfig config, String configTopic) throws InterruptedException {
        if (cluster == null) {
            if (Stream.of(config.broker().getOrDefault("log.dirs", "").split(","))
                    .noneMatch(logs -> Files.exists(Path.of(logs.strip(), configTopic + "-0")))) {
                throw noData();
            }
            return;
        }
        Cluster.requireReachable(cluster);
        try (Admin admin = Admin.create(cluster.config(Map.of()))) {
            if (!new ClusterAdmin(admin).topics().contains(configTopic)) {
                throw noData();
            }
        }
    }

    /** Ends the purge of the whole pipeline: closes the server, and deletes its files and topics. Returns a line for the report. */
    public String remove(boolean dryRun) throws InterruptedException {
        DataDirectory locked = requireNonNull(folder);
        boolean isShared = cluster != null
                ? !locked.partitions().isEmpty()
                : locked.partitions().stream()
                        .filter(name -> name.endsWith("-0"))
                        .map(name -> name.substring(0, name.length() - 2))
                        .anyMatch(topic -> isOfOtherRun(topic, "millrace-.+"));
        if (isShared || (storage != null && workerTopics.isEmpty())) {
            return "the folder " + file.data() + " stays, since other runs may have their topics in it";
        }
        if (dryRun) {
            return "would remove the run's files from " + file.data();
        }
        closeServer();
        Logs.toStandardError();
        if (cluster != null) {
            deleteWorkerTopics(cluster);
        }
        return locked.purge()
                ? "removed " + file.data()
                : "removed the run's files from " + file.data() + "; its other files stay";
    }

    /** Runs with {@code --only} share the topics of offsets and statuses. */
    private void deleteWorkerTopics(BrokerAccess brokers) {
        try (Admin admin = Admin.create(brokers.config(Map.of()))) {
            Set<String> topics = new ClusterAdmin(admin).topics();
            if (topics.stream().noneMatch(topic -> isOfOtherRun(topic, Pattern.quote(RunServerConfig.group(part))))) {
                Futures.get(
                        admin.deleteTopics(workerTopics.stream()
                                        .filter(topics::contains)
                                        .toList())
                                .all(),
                        "delete the topics " + workerTopics);
            }
        }
    }

    private boolean isOfOtherRun(String topic, String groupRegex) {
        return topic.matches(groupRegex + "-configs(-.+)?") && !workerTopics.contains(topic);
    }

    /** Ends the operation, and waits for {@link #close}. Any thread. */
    public void stop() {
        stop.countDown();
        OperationRunner running = operations;
        if (running != null) {
            running.close();
            PipelineRun.awaitEnd(closed, console);
        }
    }

    private void closeServer() throws InterruptedException {
        if (storage != null) {
            storage.closeServer();
        }
    }

    @Override
    public void close() {
        try (HeapDeadline ignored = deadline;
                DataDirectory locked = folder) {
            closeServer();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closed.countDown();
        }
    }
}
