package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.PlanImage;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plan.Work;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.task.ConnectorLedger;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.rows.contract.RequestReceiver;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the counters of the connectors and tasks that run on this worker. */
public record LocalProgress(
        Map<WorkId, Supervisor> runs,
        Function<String, ConnectorLedger> ledgers,
        StatusView statuses,
        UnaryOperator<String> hideSecrets) {

    public WorkerProgress of(PlanImage image, Function<Map<String, String>, ConnectorType> types) {
        List<WorkerProgress.Connector> connectors = new ArrayList<>();
        List<WorkerProgress.Task> sources = new ArrayList<>();
        List<WorkerProgress.Task> sinks = new ArrayList<>();
        List<WorkerProgress.Task> jobs = new ArrayList<>();
        for (ConnectorPlan plan : image.connectors().values()) {
            ConnectorType type = types.apply(plan.config());
            connectors.add(connector(plan, type));
            List<WorkerProgress.Task> tasks =
                    type == ConnectorType.JOB ? jobs : type == ConnectorType.SOURCE ? sources : sinks;
            for (TaskId id : plan.tasks()) {
                Supervisor run = runs.get(WorkId.of(id));
                if (run != null && run.thread() instanceof TaskThread task) {
                    tasks.add(task(run, task));
                }
            }
        }
        return new WorkerProgress(List.copyOf(connectors), List.copyOf(sources), List.copyOf(sinks), List.copyOf(jobs));
    }

    private WorkerProgress.Task task(Supervisor run, TaskThread task) {
        TaskCounters counted = task.counters();
        AbstractJobTask job = task.job();
        RunState state = state(run);
        boolean idle = counted.idle() && state == RunState.RUNNING;
        return new WorkerProgress.Task(
                task.id(),
                state,
                counted.failed(),
                counted.in() - counted.out() - counted.skipped() - counted.failed(),
                idle,
                idle && counted.isAtEnd(),
                job == null ? JobFigures.NONE : job.figures(),
                error(run));
    }

    /** Returns the instances of a job that have started and not ended. */
    public List<AbstractJobTask> jobTasks(String connector) {
        return tasksOf(connector)
                .filter(task -> !task.isOver())
                .map(TaskThread::job)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the instances of a job that have started, also those that have failed since, by their numbers. */
    public SortedMap<Integer, AbstractJobTask> startedJobTasks(String connector) {
        SortedMap<Integer, AbstractJobTask> started = new TreeMap<>();
        tasksOf(connector)
                .forEach(task -> Optional.ofNullable(task.job())
                        .ifPresent(job -> started.put(task.id().task(), job)));
        return started;
    }

    public Optional<RequestReceiver> receiver(String connector) {
        return tasksOf(connector)
                .filter(task -> !task.isOver())
                .flatMap(task -> Stream.ofNullable(task.vitals().receiver()))
                .findFirst();
    }

    private Stream<TaskThread> tasksOf(String connector) {
        return runs.values().stream()
                .map(Supervisor::thread)
                .filter(TaskThread.class::isInstance)
                .map(TaskThread.class::cast)
                .filter(task -> task.id().connector().equals(connector));
    }

    private WorkerProgress.Connector connector(ConnectorPlan plan, ConnectorType type) {
        ConnectorLedger ledger = ledgers.apply(plan.name());
        List<TaskCounters> tasks = new ArrayList<>();
        for (TaskId id : plan.tasks()) {
            Supervisor run = runs.get(WorkId.of(id));
            if (run != null && run.thread() instanceof TaskThread task) {
                tasks.add(task.counters());
            }
        }
        Supervisor own = runs.get(WorkId.of(plan.name()));
        return new WorkerProgress.Connector(
                plan.name(),
                type,
                own == null ? RunState.UNASSIGNED : state(own),
                own != null && isSettled(plan, own),
                own == null ? null : error(own),
                type == ConnectorType.SOURCE ? ofSource(ledger, tasks) : ofSink(ledger, tasks),
                warnings(plan, type, ledger),
                tasks.stream().flatMap(task -> task.declaredTopics().stream()).collect(Collectors.toSet()),
                tasks.stream()
                        .mapToLong(TaskCounters::remaining)
                        .reduce((one, other) -> one < 0 || other < 0 ? -1 : one + other)
                        .orElse(-1),
                statuses.trouble(plan),
                ledger.descriptions(),
                ledger.emptyTables(),
                tasks.stream().anyMatch(task -> task.vitals().doesLongWork()),
                ledger.compared());
    }

    private List<Problem> warnings(ConnectorPlan plan, ConnectorType type, ConnectorLedger ledger) {
        Stream<Problem> further = type == ConnectorType.JOB
                ? tasksOf(plan.name()).flatMap(task -> task.warnings().stream())
                : Stream.ofNullable(statuses.mirror(plan.name())).flatMap(mirror -> mirror.warning().stream());
        return Stream.concat(ledger.warnings().all().stream(), further)
                .distinct()
                .toList();
    }

    /** The records that an ended task has left unwritten don't count: its successor reads them again. */
    private static WorkerProgress.Counts ofSource(ConnectorLedger ledger, List<TaskCounters> tasks) {
        Map<String, Long> produced = ledger.produced();
        return new WorkerProgress.Counts(
                sum(produced.values(), Long::longValue),
                ledger.sourceFiltered(),
                ledger.sourceSetAside(),
                sum(tasks, task -> task.in() - task.out() - task.skipped() - task.failed()),
                produced,
                Map.of());
    }

    private static WorkerProgress.Counts ofSink(ConnectorLedger ledger, List<TaskCounters> tasks) {
        Map<String, ConnectorLedger.Totals> topics = ledger.consumed();
        Map<String, Long> read = new HashMap<>();
        Map<String, Long> passedOver = new HashMap<>();
        topics.forEach((topic, totals) -> {
            read.put(topic, totals.read());
            passedOver.put(topic, totals.passedOver());
        });
        long filtered = sum(topics.values(), ConnectorLedger.Totals::filtered);
        long setAside = sum(topics.values(), ConnectorLedger.Totals::setAside);
        long rest = Math.max(0, sum(read.values(), Long::longValue) - filtered - setAside);
        long underWay = Math.min(rest, sum(tasks, TaskCounters::undelivered));
        return new WorkerProgress.Counts(rest - underWay, filtered, setAside, underWay, read, passedOver);
    }

    private static <T> long sum(Collection<T> parts, ToLongFunction<T> count) {
        return parts.stream().mapToLong(count).sum();
    }

    /** Callers end at the first failure, unless the connector's own config asks for restarts. */
    private static RunState state(Supervisor run) {
        RunState state = run.thread().state();
        return state == RunState.FAILED
                        && run.hasBudget()
                        && run.thread().plan().config().containsKey(RestartPolicy.ATTEMPTS)
                ? RunState.RESTARTING
                : state;
    }

    private boolean isSettled(ConnectorPlan plan, Supervisor run) {
        if (plan.target() != TargetState.RUNNING || state(run) == RunState.FAILED) {
            return true;
        }
        return run.thread() instanceof ConnectorThread connector
                && connector.plan().configRevision() == plan.configRevision()
                && connector.tasksMade()
                && plan.tasks().stream().allMatch(id -> isUnderWay(Work.of(id, plan)));
    }

    private boolean isUnderWay(Work work) {
        Supervisor run = runs.get(work.id());
        return run != null && run.thread().work().equals(work) && run.thread().state() != RunState.UNASSIGNED;
    }

    private @Nullable Problem error(Supervisor run) {
        Throwable failure = run.thread().failure();
        if (failure != null) {
            return Problem.from(failure).hide(hideSecrets);
        }
        Problem skipped =
                run.thread() instanceof TaskThread task ? task.counters().lastError() : null;
        return skipped == null ? null : skipped.hide(hideSecrets);
    }
}
