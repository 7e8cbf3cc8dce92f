package dev.millrace.cli.run;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.plan.StartAfter;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.connect.worker.supervision.StatusView;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.end.EndWatch;
import dev.millrace.pipeline.expiry.Expiry;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.operate.maintenance.Sweeper;
import dev.millrace.pipeline.operate.replan.PlanWatch;
import dev.millrace.pipeline.operate.runner.HeldParts;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.pipeline.report.DeadLetters;
import dev.millrace.pipeline.report.FailureLine;
import dev.millrace.pipeline.report.Finding;
import dev.millrace.pipeline.report.LastVerdicts;
import dev.millrace.pipeline.report.Outcome;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.pipeline.rollout.OwnWorkerRollout;
import dev.millrace.pipeline.verdict.TableWatch;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSchedule;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.server.UserError;
import dev.millrace.server.assembly.MillraceServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * The time of a run in which its server is up: the rollout, and the watch. Not thread-safe.
 *
 * @param cluster null for a broker in the server
 */
record RunSession(
        PipelinePart part,
        RunDescriptions descriptions,
        MillraceServer server,
        @Nullable BrokerAccess cluster,
        Console console,
        CountDownLatch stop,
        RunStep step) {
    /** The admin client pauses this long in each description of a classic group. Kafka's default is 100. */
    private static final int OWN_BROKER_RETRY_BACKOFF_MS = 2;

    /** Returns the session that deploys a newer plan on the same server. */
    RunSession with(PipelinePart newer) {
        return new RunSession(newer, descriptions, server, cluster, console, stop, RunStep.NONE);
    }

    /**
     * Deploys the topics, connectors and jobs, and starts them.
     *
     * @param beginsAgain whether a job has no results of earlier runs, by its connector
     * @throws UserError when the cluster refuses the rollout
     */
    void deploy(Predicate<String> beginsAgain) {
        ConnectWorker worker = server.connectWorker();

        ApplyReport report =
                OwnWorkerRollout.apply(worker, part.plan(), part.configs().keySet(), isExclusive());
        RunCheck.report(report.problems(), part.connectors(), console);
        descriptions.onDeployed(part.configs());
        for (Change change : report.changes()) {
            if (change.action() == Change.Action.DELETE) {
                console.line(
                        "removed connector " + change.connector() + ", which is not in the pipeline; its offsets stay");
            } else if (change.outdatesResults()
                    && !beginsAgain.test(change.connector())
                    // A query that may continue has no earlier results.
                    && !JobConfig.isQuery(part.configs().getOrDefault(change.connector(), Map.of()))) {
                console.line(
                        "warning: job " + part.plan().graph().name(change.connector())
                                + " has changed, and continues after the records of earlier runs: to process all input again, run with --fresh, or use millrace recompute");
            } else if (change.action() == Change.Action.UPDATE
                    && change.settings().stream()
                            .anyMatch(setting -> setting.name().equals(Mirror.ENABLE) && setting.before() == null)) {
                warnOfTrimmedRows(change.connector());
            }
        }
        showOrder();
        step.onDeployed(worker.worker(), part.plan());
        worker.release();
    }

    /** A mirror deletes only the rows that its topics have. */
    private void warnOfTrimmedRows(String mirror) {
        List<Topics> written = ShortForm.topicsOf(
                part.configs().getOrDefault(mirror, Map.of()), part.plan().ends());
        if (!server.connectWorker()
                .worker()
                .cluster()
                .withoutBeginning(topic -> written.stream().anyMatch(own -> own.includes(topic)))
                .isEmpty()) {
            console.line(
                    "warning: the rows of earlier runs were not kept, so those that the source has lost since stay in the target: remove them with --verify --repair");
        }
    }

    /** @throws PipelineException when a job would refuse to continue the results of another query */
    void requireSameQueries() {
        RunCheck.report(
                OwnWorkerRollout.changedQueries(server.connectWorker(), part.configs()), part.connectors(), console);
    }

    /** A config topic that the user has named may hold the connectors of others. */
    boolean isExclusive() {
        return server.connectWorker().settings().configTopic().name().equals(RunServerConfig.configTopic(part));
    }

    /** Leaves the parts of the last run as they are, and returns the names of those that the file has changed since. */
    List<String> open() {
        return OwnWorkerRollout.open(
                        server.connectWorker(), part.plan(), part.configs().keySet(), isExclusive())
                .stream()
                .filter(RunSession::isOfFile)
                .map(change -> part.plan().graph().name(change.connector()))
                .toList();
    }

    /** The order of the parts and the tuning of jobs also depend on {@code --until-done}. An upgrade adds {@link FormerRows#SETTING}. */
    private static boolean isOfFile(Change change) {
        if (change.action() != Change.Action.UPDATE) {
            return change.action().writesConfig();
        }
        return change.job()
                ? change.outdatesResults()
                : change.settings().stream()
                        .anyMatch(setting ->
                                !Set.of(StartAfter.SETTING, FormerRows.SETTING).contains(setting.name()));
    }

    /** Returns the parts for operations. They run as the file has them. */
    HeldParts held(RunStorage storage, Predicate<String> beginsAgain) {
        return new HeldParts() {
            @Override
            public boolean hasOwnBroker() {
                return cluster == null;
            }

            @Override
            public void runToEnd() throws InterruptedException {
                try {
                    runOnce(storage, beginsAgain);
                } catch (UserError e) {
                    throw new PipelineException(String.valueOf(e.getMessage()), e);
                } finally {
                    console.clearProgress();
                }
            }
        };
    }

    private void runOnce(RunStorage storage, Predicate<String> beginsAgain) throws InterruptedException {
        deploy(beginsAgain);
        Outcome outcome = watch(true, storage, System.currentTimeMillis(), () -> false, RunWatch.Renewal.NONE);
        RunReport report = outcome.report(0, "", "");
        Summary.ofParts(report).forEach(console::line);
        // A failed check is no reason to leave an operation half done.
        if (report.stopped() || !outcome.verdicts().failedChecks().containsAll(report.errors())) {
            throw new PipelineException(
                    report.stopped()
                            ? List.of("stopped before the end of the input: repeat the command")
                            : report.errors());
        }
        server.connectWorker().holdAgain();
    }

    private void showOrder() {
        Graph graph = part.plan().graph();
        for (DeclaredConnector connector : part.connectors()) {
            List<String> first =
                    StartAfter.of(connector.config()).stream().map(graph::name).toList();
            if (!first.isEmpty()) {
                console.line(connector.label() + " starts after " + String.join(", ", first));
            }
        }
    }

    /**
     * Follows the parts until the stop or, if the run ends by itself, until all input is processed.
     *
     * @param isOperated whether an operation runs, which delays the end
     * @param renewal for a run without an end
     */
    Outcome watch(
            boolean untilDone, RunStorage storage, long startedMs, BooleanSupplier isOperated, RunWatch.Renewal renewal)
            throws InterruptedException {
        ConnectWorker worker = server.connectWorker();
        Graph graph = part.plan().graph().withWords(part.plan().ends(), console.words());
        StatusView statuses = worker.worker().statuses();
        Supplier<Progress> progress = () -> new Progress(graph, worker.views().progress());
        BrokerAccess brokers = cluster != null && cluster.covers(server.bootstrapServers())
                ? cluster
                : BrokerAccess.of(server.bootstrapServers());
        try (Admin admin = admin(brokers);
                Expiry ignored = Expiry.start(worker, graph);
                var sweeper = new Sweeper(
                        worker,
                        found -> console.line((found.isWarning() ? "warning: " : "")
                                + console.words().apply(found)));
                var reader = BoundedReader.committed(brokers.config(Map.of()))) {
            var requests = new ClusterAdmin(admin);
            var display = new RunDisplay(console, LiveView.of(part, worker::classLoader), startedMs, untilDone);
            var watch = new RunWatch(progress, new FailureLine(graph, worker), requests, storage, display, stop, () -> {
                step.onTick();
                display.showFindings(
                        LastVerdicts.findings(worker.worker(), part.configs().keySet()));
                descriptions.keepTopics(worker.worker(), graph, false);
            });
            if (!untilDone) {
                sweeper.start();
                try (TableWatch tables = TableWatch.start(worker);
                        PlanWatch plans = PlanWatch.start(worker)) {
                    watch.untilStopped(renewal);
                }
                descriptions.keepTopics(worker.worker(), graph, true);
                return stopped(progress.get());
            }
            Optional<List<Finding>> end =
                    watch.untilDone(new EndWatch(graph, worker, requests, reader, part.configs()), isOperated);
            descriptions.keepTopics(worker.worker(), graph, true);
            if (end.isEmpty()) {
                return stopped(progress.get());
            }
            sweeper.afterRun();
            step.onThrough();
            List<DeadLetters.Count> letters = new DeadLetters(reader).count(graph);
            boolean hasLetters = letters.stream().anyMatch(count -> count.records() > 0);
            LastVerdicts verdicts = LastVerdicts.atEnd(worker, part.configs(), hasLetters);
            if (end.get().stream().noneMatch(Finding::fails)) {
                verdicts.writeFreshness(worker, startedMs);
            }
            return new Outcome(true, progress.get(), end.get(), letters, verdicts);
        } finally {
            warnOfSlots(statuses);
        }
    }

    private Outcome stopped(Progress progress) {
        return Outcome.stopped(
                progress,
                LastVerdicts.atStop(
                        server.connectWorker().worker(), part.configs().keySet()));
    }

    /** No status and no alert tells of a slot after the end of this process. */
    private void warnOfSlots(StatusView statuses) {
        for (DeclaredConnector connector : part.connectors()) {
            MirrorFigures mirror = statuses.mirror(connector.name());
            if (mirror != null
                    && mirror.retainedBytes() != null
                    && MirrorSchedule.of(connector.config()).follows()) {
                console.line(
                        "warning: the database of " + connector.label()
                                + " keeps its log until the next run, which can fill its disk: one run without follow drops the replication slot");
            }
        }
    }

    private Admin admin(BrokerAccess brokers) {
        return Admin.create(brokers.config(
                cluster == null
                        ? Map.of(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG, OWN_BROKER_RETRY_BACKOFF_MS)
                        : Map.of()));
    }
}
