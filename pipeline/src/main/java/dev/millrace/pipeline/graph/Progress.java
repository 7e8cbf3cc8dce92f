package dev.millrace.pipeline.graph;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorType;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.WorkerProgress;
import dev.millrace.connect.worker.definition.DeadLetterSettings;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot of the figures of a pipeline's parts on one worker. */
public record Progress(Graph graph, WorkerProgress worker) {
    /** In a large step, a job's lag may be the only figure that moves: it includes the held results. */
    private static final long SHOWN_LAG_MIN = 10_000;

    /** A failed connector, task or job, with the worker's message. */
    public record Failure(String title, String connector, Problem error) {}

    public Optional<Failure> failure() {
        return failures().findFirst();
    }

    /** Returns whether a failure is that of a job which goes on once its table or column is back. */
    public boolean isWait(Failure failure) {
        return RestartPolicy.awaitsInput(failure.error())
                && worker.jobs().stream().anyMatch(task -> task.id().connector().equals(failure.connector()));
    }

    public Stream<Failure> failures() {
        return Stream.of(
                        worker.connectors().stream()
                                .flatMap(part -> failure(
                                        "connector " + graph.name(part.name()),
                                        part.name(),
                                        part.state(),
                                        part.error())),
                        sourcesAndSinks()
                                .flatMap(task ->
                                        failure(title(task.id()), task.id().connector(), task.state(), task.error())),
                        worker.jobs().stream()
                                .flatMap(task -> failure(
                                        "job " + graph.name(task.id().connector()),
                                        task.id().connector(),
                                        task.state(),
                                        task.error())))
                .flatMap(failures -> failures);
    }

    private static Stream<Failure> failure(String title, String connector, RunState state, @Nullable Problem error) {
        return state == RunState.FAILED && error != null
                ? Stream.of(new Failure(title, connector, error))
                : Stream.empty();
    }

    private Stream<WorkerProgress.Task> sourcesAndSinks() {
        return Stream.concat(worker.sources().stream(), worker.sinks().stream());
    }

    private String title(TaskId task) {
        return "task " + graph.name(task.connector()) + "-" + task.task();
    }

    /** Returns whether just these connectors have started, and the sources among them have no more records. */
    public boolean inputHasEnded(Set<String> connectors) {
        return worker.connectors().size() == connectors.size()
                && worker.connectors().stream().allMatch(WorkerProgress.Connector::settled)
                && worker.sourcesAreIdle();
    }

    /** Returns whether a job or sink seems to work on records. Its counts may stand still meanwhile. */
    public boolean isBusy() {
        return worker.jobs().stream().anyMatch(task -> task.figures().busy())
                || worker.sinks().stream().anyMatch(task -> task.underWay() > 0);
    }

    public Optional<WorkerProgress.Connector> connector(String name) {
        return worker.connectors().stream()
                .filter(connector -> connector.name().equals(name))
                .findFirst();
    }

    /** Returns the records that the instances of a job have taken from its input topics. */
    public long processed(String connector) {
        return ofJob(connector, JobFigures::processed);
    }

    /** Returns the records that a job has dropped because an earlier run has closed their windows. */
    public long droppedAfterEnd(String connector) {
        return ofJob(connector, figures -> figures.dropped().afterEnd());
    }

    /** Returns the members that the worker has in the group of a sink or job. */
    public long members(Subscriber part) {
        String connector = graph.connector(part);
        return part.isJob()
                ? ofJob(connector, JobFigures::threads)
                : worker.sinks().stream()
                        .filter(task -> task.id().connector().equals(connector))
                        .count();
    }

    private long ofJob(String connector, ToLongFunction<JobFigures> figure) {
        return worker.jobs().stream()
                .filter(task -> task.id().connector().equals(connector))
                .map(WorkerProgress.Task::figures)
                .mapToLong(figure)
                .sum();
    }

    /** Returns the accounts of the sources, jobs and sinks, in that order. */
    public List<Account> accounts() {
        return worker.connectors().stream()
                .map(connector -> connector.type() == ConnectorType.JOB ? accountOfJob(connector) : account(connector))
                .sorted(Comparator.comparing(Account::kind).thenComparing(Account::name))
                .toList();
    }

    private Account accountOfJob(WorkerProgress.Connector connector) {
        String job = connector.name();
        return new Account(
                graph.name(job),
                Account.Kind.JOB,
                processed(job),
                ofJob(job, JobFigures::produced),
                ofJob(job, figures -> figures.dropped().total()),
                ofJob(job, JobFigures::failed),
                connector.warnings(),
                ofJob(job, figures -> figures.dropped().late()),
                ofJob(job, figures -> figures.dropped().unmatched()),
                0);
    }

    private Account account(WorkerProgress.Connector connector) {
        WorkerProgress.Counts counts = connector.counts();
        boolean source = connector.type() == ConnectorType.SOURCE;
        long letters = source ? letters(connector) : 0;
        long descriptions = Math.min(connector.descriptions(), counts.written() - letters);
        return new Account(
                graph.name(connector.name()),
                source ? Account.Kind.SOURCE : Account.Kind.SINK,
                counts.read() - descriptions,
                counts.written() - letters - descriptions,
                counts.filtered(),
                counts.setAside() + letters,
                connector.warnings().stream()
                        .map(warning -> graph.worded(connector.name(), warning))
                        .toList(),
                0,
                0,
                Math.min(connector.emptyTables(), descriptions));
    }

    /** Returns the dead letters that a source has written by itself. */
    private long letters(WorkerProgress.Connector source) {
        Set<String> topics = new HashSet<>(graph.errors().deadLetterTopics());
        graph.part(source.name())
                .ifPresent(part -> topics.addAll(DeadLetterSettings.topicsOfMalformedInput(part.config())));
        return topics.stream()
                .mapToLong(topic -> source.counts().byTopic().getOrDefault(topic, 0L))
                .sum();
    }

    /** Returns the connectors that have given up records, each with the last error that is still known. */
    public Map<String, String> failedRecords() {
        Map<String, String> errors = new TreeMap<>();
        worker.connectors().stream()
                .filter(connector -> connector.counts().setAside() > 0)
                .forEach(connector -> errors.put(graph.name(connector.name()), "see the log"));
        sourcesAndSinks()
                .filter(task -> task.failed() > 0)
                .forEach(task -> note(errors, task.id().connector(), task.error()));
        return errors;
    }

    private void note(Map<String, String> errors, String connector, @Nullable Problem last) {
        errors.put(
                graph.name(connector),
                last == null ? "see the log" : graph.worded(connector, last).toString());
    }

    /** Returns the parts whose records don't get through. */
    public Map<String, Trouble> troubles() {
        Map<String, Trouble> troubles = new TreeMap<>();
        for (WorkerProgress.Connector connector : worker.connectors()) {
            Trouble trouble = connector.trouble();
            if (trouble != null) {
                troubles.put(
                        graph.name(connector.name()),
                        trouble.withCause(graph.worded(connector.name(), trouble.problem())));
            }
        }
        return troubles;
    }

    /** Returns the sinks whose counts stand still while their database works. */
    public Set<String> building() {
        return worker.connectors().stream()
                .filter(WorkerProgress.Connector::longWork)
                .map(sink -> graph.name(sink.name()))
                .collect(Collectors.toSet());
    }

    /** Returns the progress in one line. */
    public String line(double seconds) {
        var line = new StringBuilder();
        Map<String, Trouble> troubles = troubles();
        for (Account part : accounts()) {
            Trouble trouble = troubles.get(part.name());
            long compared = worker.connectors().stream()
                    .filter(source -> graph.name(source.name()).equals(part.name()))
                    .mapToLong(WorkerProgress.Connector::compared)
                    .sum();
            String comparison = compared == 0 ? "" : String.format(Locale.ROOT, " (comparing %,d rows)", compared);
            long lag = worker.jobs().stream()
                    .filter(task -> graph.name(task.id().connector()).equals(part.name()))
                    .mapToLong(task -> Objects.requireNonNullElse(task.figures().lag(), 0L))
                    .sum();
            String backlog = lag < SHOWN_LAG_MIN ? "" : String.format(Locale.ROOT, " (%,d waiting)", lag);
            String work = building().contains(part.name()) ? " (building tables and indexes)" : comparison + backlog;
            String state =
                    trouble == null ? work : " (" + trouble.state().name().toLowerCase(Locale.ROOT) + ")";
            line.append(String.format(Locale.ROOT, "%s %,d %s%s · ", part.name(), part.progress(), part.verb(), state));
        }
        return line.append(String.format(Locale.ROOT, "%.1f s", seconds)).toString();
    }
}
