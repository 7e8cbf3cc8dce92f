package dev.millrace.connect.worker.supervision;

import dev.millrace.connect.health.Arrears;
import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.MirrorState;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.health.WrittenTimes;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.task.TaskCounters;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.storage.ActivityStore;
import dev.millrace.connect.worker.storage.DueRepairs;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.TargetFigures;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the activity of a connector or task from its counters and failures, across its restarts. One thread. */
final class ActivityTracker {
    private static final long SAMPLE_INTERVAL_MS = 2_000;
    private static final long BLOCKED_MS_MIN = 10_000;
    private static final int FAILURES_MAX = 10;
    private static final int ERROR_LENGTH_MAX = 500;

    /** An error with terms is written for users, and has its remedy at the end. */
    private static final int OWN_ERROR_LENGTH_MAX = 2_000;

    /** Warnings this close to a failure are about it, and end with the run. */
    private static final long LAST_WORDS_MS = 2_000;

    private final UnaryOperator<String> hideSecrets;
    private final Deque<Activity.Failure> failures;
    private final HealthWatch health;
    private final ActivityStore published;
    private final Arrears arrears;
    private MirrorState mirror;
    private final Map<String, Long> warnedAt = new HashMap<>();
    private @Nullable PluginThread watched;
    private Activity.Flow flow;
    private final WrittenTimes written;
    private @Nullable Problem lastError;
    private @Nullable TaskCounters sampled;
    private long sampledAtMs;
    private long handled;
    private @Nullable Long caughtUpRevision;
    private @Nullable Long handledUntilMs;

    /** Continues the activity that the previous owner has published. */
    ActivityTracker(WorkId id, ActivityStore published, UnaryOperator<String> hideSecrets) {
        Activity inherited = published.of(id);
        this.published = published;
        this.mirror = new MirrorState(
                inherited.mirror() != null
                        ? inherited.mirror()
                        : published.of(WorkId.of(id.connector())).mirror());
        this.hideSecrets = hideSecrets;
        this.failures = new ArrayDeque<>(inherited.failures());
        this.flow = inherited.flow();
        this.written = new WrittenTimes(
                inherited.sourceTimes().isEmpty()
                        ? published.latest(WorkId.of(id.connector())).sourceTimes()
                        : inherited.sourceTimes());
        this.handledUntilMs = flow.behindSince();
        this.arrears = new Arrears(flow.behindSince());
        this.health = new HealthWatch(inherited.trouble(), this::shown);
        this.caughtUpRevision = inherited.caughtUpRevision();
    }

    void onFailure(Throwable failure, String workerId, long nowMs) {
        String error = shown(Problem.from(failure, failure.toString())).toString();
        failures.add(new Activity.Failure(nowMs, workerId, error, shown(Problem.from(failure))));
        if (failures.size() > FAILURES_MAX) {
            failures.remove();
        }
    }

    /**
     * Returns the present activity.
     *
     * @param tasks returns the activities of a connector's present tasks
     * @param isSuspended whether an operation has stopped the part. It may void the rows that a sink has written, so their times end
     */
    Activity of(Supervisor run, Supplier<List<Activity>> tasks, boolean isSuspended, long nowMs) {
        if (watched != null && !watched.equals(run.thread()) && run.restarts() > 0 && !failures.isEmpty()) {
            long beforeMs = failures.getLast().at() - LAST_WORDS_MS;
            run.thread().inheritWarnings(watched, warning -> warnedAt.getOrDefault(warning, nowMs) < beforeMs);
        }
        watched = run.thread();
        Trouble trouble = health.look(run.thread(), nowMs);
        List<Problem> problems = new ArrayList<>(run.thread().warnings());
        MirrorFigures figures = mirror(run.thread(), trouble, nowMs);
        if (figures != null) {
            figures.warning().ifPresent(problems::add);
        }
        // Commands and the console show the rows of a check as they do a warning.
        List<Problem> findings = run.thread() instanceof ConnectorThread
                ? findings(run.thread().plan().name())
                : List.of();
        findings.stream().filter(found -> found.code() == Code.FAILED_CHECK).forEach(problems::add);
        List<String> warnings = problems.stream()
                .filter(problem -> !problem.note())
                .map(Problem::toString)
                .toList();
        warnedAt.keySet().retainAll(Set.copyOf(warnings));
        List<String> waitsFor = List.of();
        JobFigures job = null;
        Map<String, Long> rows = Map.of();
        Map<String, SourceTime> sourceTimes;
        if (run.thread() instanceof TaskThread task) {
            AbstractJobTask instance = task.job();
            job = instance == null ? null : instance.figures();
            sample(task, job, trouble == null && task.state() == RunState.RUNNING, nowMs);
            waitsFor = task.waitsFor();
            TargetFigures target = task.counters().target();
            published.tellFreshness(task.plan().name(), target);
            rows = target.rows();
            sourceTimes = written.ofTask(task.counters().sourceTimes());
            task.counters().sampleIdleness(nowMs);
            if (task.counters().catchUp().hasCaughtUp()) {
                caughtUpRevision = task.plan().tasksRevision();
            }
        } else {
            List<Activity> ofTasks = tasks.get();
            noteStop(run.thread(), ofTasks, nowMs);
            sourceTimes = written.ofConnector(ofTasks.stream().map(Activity::sourceTimes));
        }
        problems.addAll(findings);
        Optional.ofNullable(lastError).ifPresent(error -> problems.add(0, error));
        Optional.ofNullable(run.thread().failure()).ifPresent(error -> problems.add(0, shown(Problem.from(error))));
        long busySinceMs = run.thread().busySinceMs();
        return new Activity(
                run.thread().state(),
                run.configOffset(),
                flow,
                run.restarts(),
                run.restartAtMs(),
                nowMs - busySinceMs >= BLOCKED_MS_MIN ? busySinceMs : null,
                List.copyOf(failures),
                warnings,
                warnings.stream()
                        .map(warning -> warnedAt.computeIfAbsent(warning, first -> nowMs))
                        .toList(),
                problems.stream().distinct().toList(),
                trouble,
                waitsFor,
                caughtUpRevision,
                job == null
                        ? null
                        : new Activity.Job(
                                job.phase(), job.missingTopics(), job.produced(), job.dropped(), job.standbys()),
                figures,
                rows,
                isSuspended ? written.clear() : sourceTimes);
    }

    private List<Problem> findings(String connector) {
        return Stream.concat(published.findings(connector).stream(), DueRepairs.of(published, connector).stream())
                .map(found -> found.hide(hideSecrets))
                .toList();
    }

    private @Nullable MirrorFigures mirror(PluginThread thread, @Nullable Trouble trouble, long nowMs) {
        if (!Mirror.isEnabled(thread.plan().config())) {
            mirror = new MirrorState(null);
            return null;
        }
        if (thread instanceof TaskThread task) {
            return mirror.ofTask(
                    task.vitals().logStatus(),
                    task.vitals().comparedAtMs(),
                    task.counters()::declaredTopics,
                    task.isResting() || trouble != null,
                    nowMs);
        }
        return mirror.ofConnector(
                published.latest(new WorkId(thread.plan().name(), 0)).mirror());
    }

    private void sample(TaskThread task, @Nullable JobFigures job, boolean works, long nowMs) {
        TaskCounters counters = task.counters();
        if (!counters.equals(sampled)) {
            sampled = counters;
            sampledAtMs = nowMs;
            handled = 0;
            flow = new Activity.Flow(0, 0, 0, null, flow.lastProgressAt(), flow.lastError(), flow.behindSince());
            arrears.onRestart();
        } else if (nowMs - sampledAtMs >= SAMPLE_INTERVAL_MS) {
            long records = job == null ? counters.distinctOut() : job.processed();
            long nowHandled =
                    (job == null ? counters.out() : job.steps()) + counters.skipped() + counters.deadLettered();
            long lag = job == null ? counters.lag() : Objects.requireNonNullElse(job.lag(), -1L);
            Long waiting = counters.isOfSource() ? Long.valueOf(0) : lag < 0 ? null : lag;
            arrears.onSample(nowHandled, works ? waiting : null, nowMs);
            Problem error = health.isClear() ? counters.lastRecordError() : counters.lastError();
            if (error != null || health.isClear()) {
                lastError = error == null ? null : shown(error);
            }
            String earlier = health.isClear() ? null : flow.lastError();
            flow = new Activity.Flow(
                    records,
                    Math.round((records - flow.records()) * 10_000.0 / (nowMs - sampledAtMs)) / 10.0,
                    job == null ? counters.failed() + counters.malformed() : job.failed(),
                    lag < 0 ? null : lag,
                    nowHandled > handled ? Long.valueOf(nowMs) : flow.lastProgressAt(),
                    lastError == null ? earlier : lastError.toString(),
                    behindSinceMs(counters.target().gatheringMs(), nowMs));
            handled = nowHandled;
            sampledAtMs = nowMs;
        }
    }

    private @Nullable Long behindSinceMs(long gatheringMs, long nowMs) {
        Long sinceMs = arrears.behindSinceMs();
        return gatheringMs == 0
                ? sinceMs
                : Long.valueOf(Math.min(nowMs - gatheringMs, sinceMs == null ? nowMs : sinceMs));
    }

    /** A stopped connector has no tasks, so it keeps the time up to which they have handled their input. */
    private void noteStop(PluginThread connector, List<Activity> tasks, long nowMs) {
        boolean isStopped = connector.state() == RunState.STOPPED;
        if (!isStopped && !tasks.isEmpty()) {
            handledUntilMs = tasks.stream()
                    .flatMap(task -> Stream.ofNullable(task.flow().behindSince()))
                    .reduce(nowMs, Math::min);
        } else if (handledUntilMs == null) {
            handledUntilMs = nowMs;
        }
        flow = new Activity.Flow(0, 0, 0, null, null, null, isStopped ? handledUntilMs : null);
    }

    private Problem shown(Problem error) {
        int lengthMax = error.text().hasTypedTerms() ? OWN_ERROR_LENGTH_MAX : ERROR_LENGTH_MAX;
        return error.hide(hideSecrets).edit(text -> text.substring(0, Math.min(text.length(), lengthMax)));
    }
}
