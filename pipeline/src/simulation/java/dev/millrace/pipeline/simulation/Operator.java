package dev.millrace.pipeline.simulation;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.ApplyRequest.Flag;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.deployment.Annotations;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.pipeline.declaration.Declaration;
import dev.millrace.pipeline.declaration.DeclarationReader;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.pipeline.operate.OperationRequest.Action;
import dev.millrace.pipeline.operate.runner.OperationState;
import dev.millrace.pipeline.plan.Outline;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.Planner;
import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.pipeline.sql.WorkerDescriptions;
import dev.millrace.sql.plan.Table;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands of the CLI on any worker that answers, and repeats each until it succeeds, as the messages advise. */
final class Operator {

    private static final int ATTEMPTS_MAX = 40;
    private static final long RETRY_MS = 2_000;
    private static final long POLL_MS = 200;
    private static final Pattern ADVICE = Pattern.compile("millrace (recompute|reload|verify) ([\\w-]+)( --repair)?");

    private final World world;

    Operator(World world) {
        this.world = world;
    }

    private <T> T repeat(String command, Function<Machine.Services, T> request) throws InterruptedException {
        Throwable last = null;
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Scheduler.await(() -> world.machines().stream().anyMatch(Machine::isServing), Scheduler.FOREVER);
            try {
                Optional<T> answer = world.time()
                        .anyOf(world.machines().stream()
                                .filter(Machine::isServing)
                                .toList())
                        .call(request);
                if (answer.isPresent()) {
                    return answer.get();
                }
            } catch (ExecutionException e) {
                last = e.getCause();
                world.events().tell(command + " fails: " + last.getMessage());
            }
            world.events().count("operator: repeats a command");
            Scheduler.pause(RETRY_MS);
        }
        throw new AssertionError(command + " fails again and again", last);
    }

    void apply() throws InterruptedException {
        repeat("apply", services -> deploy(services.worker(), plan(services.worker())));
    }

    private Plan plan(ConnectWorker worker) {
        Declaration declaration = new DeclarationReader(List.of(), Map.of(), Map.of()).read(world.folder());
        var descriptions = new WorkerDescriptions(
                worker.settings(), worker.tableCheck(), worker.worker().secrets());
        return Planner.plan(declaration, Machine.PLUGINS.ends(), job -> true, descriptions);
    }

    private static ApplyReport deploy(ConnectWorker worker, Plan plan) {
        ApplyReport report =
                new Deployments(worker, worker.clock()).apply(plan.request(Layout.PIPELINE, true, Set.of(Flag.STRICT)));
        if (report.failed()) {
            throw new IllegalStateException(report.problems().toString());
        }
        new Annotations(worker).put(Layout.PIPELINE, Outline.of(plan).toAnnotations());
        return report;
    }

    /** Returns the command that a table's verdict advises, if a worker shows one. */
    Optional<OperationRequest> advice() throws InterruptedException {
        return repeat("get", Machine::verdictsOf).stream()
                .flatMap(table -> Stream.ofNullable(table.cause()))
                .flatMap(cause -> ADVICE.matcher(cause.text()).results())
                .map(advice -> new OperationRequest(
                        advice.group(3) == null
                                ? Action.valueOf(advice.group(1).toUpperCase(Locale.ROOT))
                                : Action.REPAIR,
                        advice.group(2),
                        List.of(),
                        false))
                .findFirst();
    }

    /** Returns the tables that a job's deployed plan reads. */
    List<Table> plannedTables(String job) throws InterruptedException {
        return repeat("describe " + job, services -> {
            services.worker().catchUp();
            return SqlJob.tablesIn(
                    services.worker().config(Layout.connectorOf(job)).get(SqlJob.PLAN_SETTING));
        });
    }

    /** As {@code apply --recompute}. */
    void applyAndRecompute() throws InterruptedException {
        repeat("apply --recompute", services -> {
            Plan plan = plan(services.worker());
            var clearing = new OperationRequest(
                    Action.CLEAR,
                    Layout.PIPELINE,
                    topicsOf(plan, JobTopics::inputs),
                    topicsOf(plan, JobTopics::outputs),
                    List.of(),
                    false);
            run(services, clearing);
            deploy(services.worker(), plan);
            return run(services, new OperationRequest(Action.RECOMPUTE, Layout.PIPELINE, List.of(), false));
        });
    }

    private static List<String> topicsOf(Plan plan, Function<JobTopics, Collection<String>> side) {
        return plan.jobs().values().stream()
                .flatMap(job -> side.apply(job.inspection().topics()).stream())
                .sorted()
                .toList();
    }

    OperationReport operate(OperationRequest request) throws InterruptedException {
        return repeat(request.label(), services -> run(services, request));
    }

    private OperationReport run(Machine.Services services, OperationRequest request) {
        OperationState state = services.operations().start(request);
        while (state.runs()) {
            Scheduler.pause(POLL_MS);
            state = services.operations().state(state.id());
        }
        if (state.report() == null) {
            throw state.failure();
        }
        return state.report();
    }

    void setState(String part, TargetState state) throws InterruptedException {
        repeat(state + " " + part, services -> {
            services.worker().setTargetState(Layout.connectorOf(part), state);
            return state;
        });
    }

    void restart(String part) throws InterruptedException {
        repeat("restart " + part, services -> services.worker().restart(Layout.connectorOf(part), true, false));
    }
}
