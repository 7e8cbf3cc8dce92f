package dev.millrace.pipeline.simulation;

import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.group.GroupSettings;
import dev.millrace.connect.worker.job.JobSettings;
import dev.millrace.pipeline.expiry.Expiry;
import dev.millrace.pipeline.operate.maintenance.Sweeper;
import dev.millrace.pipeline.operate.replan.PlanWatch;
import dev.millrace.pipeline.operate.runner.OperationRunner;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.pipeline.simulation.thread.SimulatedProcess;
import dev.millrace.pipeline.verdict.TableVerdict;
import dev.millrace.pipeline.verdict.TableWatch;
import dev.millrace.pipeline.verdict.Verdicts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;

/** The place of one worker. Its process may be killed and started again, and its disk stays. */
final class Machine {

    /** All processes share the search for plugins, which would take longer than a run. */
    static final Plugins PLUGINS = Plugins.discover(List.of(), "service_load", Machine.class.getClassLoader());

    private static final long RETRY_MS = 5_000;
    private static final long LOOK_MS = 1_000;

    private final String name;
    private final Map<String, String> settings;
    private final BiConsumer<String, List<TableVerdict>> watch;
    private SimulatedProcess process;
    private int starts;

    /** Null until the present process has started its worker. */
    private Services services;

    /** The parts that a server runs for pipelines. */
    record Services(ConnectWorker worker, TableWatch tables, OperationRunner operations) {}

    /** @param watch gets the worker's name and its verdicts, once a second */
    Machine(int number, Layout layout, Path folder, BiConsumer<String, List<TableVerdict>> watch) {
        this.watch = watch;
        name = "worker-" + number;
        settings = new HashMap<>(Map.of(
                WorkerConfig.BOOTSTRAP_SERVERS,
                "memory:9092",
                WorkerConfig.EXACTLY_ONCE_SOURCE,
                "enabled",
                "rest.advertised.host.name",
                name,
                "offset.storage.partitions",
                "1",
                "status.storage.partitions",
                "1",
                GroupSettings.ENABLE,
                Boolean.toString(layout.workers() > 1),
                JobSettings.STATE_DIR,
                folder.resolve(name).toString()));
        if (layout.spills()) {
            settings.put(JobSettings.STATE_MEMORY_MAX_BYTES, "65536");
        }
    }

    SimulatedProcess process() {
        return process;
    }

    /** Returns false while the worker is starting, frozen or killed. */
    boolean isServing() {
        return services != null && process.isRunning();
    }

    void wipeDisk() throws IOException {
        Utils.delete(Path.of(settings.get(JobSettings.STATE_DIR)).toFile());
    }

    /** Returns the verdicts that the worker's metrics and web hooks have. */
    static List<TableVerdict> verdictsOf(Services services) {
        ConnectWorker worker = services.worker();
        return Verdicts.of(
                        worker.worker(),
                        worker.worker().deployments().last(),
                        worker.clock().millis())
                .stream()
                .filter(pipeline -> Layout.PIPELINE.equals(pipeline.name()))
                .flatMap(pipeline -> pipeline.tables().stream())
                .toList();
    }

    void start() {
        services = null;
        process = new SimulatedProcess(name + "." + ++starts);
        process.start("main", () -> {
            startServices();
            while (true) {
                Scheduler.pause(LOOK_MS);
                watch.accept(name, verdictsOf(services));
            }
        });
    }

    private void startServices() {
        var worker = new ConnectWorker(WorkerConfig.of(settings), PLUGINS);
        while (services == null) {
            try {
                worker.start();
                var operations = new OperationRunner(worker);
                worker.onPeerCall(OperationRunner.PEER_SERVICE, operations::answerPeer);
                Sweeper.start(worker);
                PlanWatch.start(worker);
                Expiry.start(worker);
                services = new Services(worker, TableWatch.start(worker), operations);
            } catch (KafkaException e) {
                Scheduler.time().trace(() -> name + " does not start: " + e);
                Scheduler.pause(RETRY_MS);
            }
        }
    }

    /** Serves a request on a thread of the worker's process. Returns nothing if the worker is not there, or is killed meanwhile. */
    <T> Optional<T> call(Function<Services, T> request) throws ExecutionException, InterruptedException {
        if (!isServing()) {
            return Optional.empty();
        }
        Services serving = services;
        SimulatedProcess server = process;
        var answer = new FutureTask<>(() -> request.apply(serving));
        server.start("request", answer);
        Scheduler.await(() -> answer.isDone() || server.isKilled(), Scheduler.FOREVER);
        return server.isKilled() ? Optional.empty() : Optional.of(answer.get());
    }

    @Override
    public String toString() {
        return name;
    }
}
