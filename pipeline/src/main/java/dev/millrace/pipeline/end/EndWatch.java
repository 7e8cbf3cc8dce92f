package dev.millrace.pipeline.end;

import dev.millrace.connect.arrival.Backlog;
import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.connect.worker.storage.ClusterAdmin;
import dev.millrace.pipeline.graph.Graph;
import dev.millrace.pipeline.graph.Progress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Follows the parts on a worker until all input is processed. Not thread-safe. */
public final class EndWatch {
    private final ConnectWorker worker;
    private final Set<String> parts;

    /** The jobs that tell when they have caught up. */
    private final List<String> followedJobs;

    private final EndOfInput end;
    private final EndSchedule schedule = new EndSchedule();

    /** @param configs those of the pipeline's connectors and jobs on the worker, by name */
    public EndWatch(
            Graph graph,
            ConnectWorker worker,
            ClusterAdmin cluster,
            Backlog.Probe probe,
            Map<String, Map<String, String>> configs) {
        this.worker = worker;
        this.parts = configs.keySet();
        this.followedJobs = configs.entrySet().stream()
                .filter(part -> part.getValue().containsKey(AbstractJobConnector.INPUT_FROM))
                .map(Map.Entry::getKey)
                .toList();
        this.end = new EndOfInput(
                graph.subscribers(), cluster, probe, (sink, ends) -> worker.flushAt(graph.connector(sink), ends));
    }

    /** Returns whether the sources have no more records, so that the end is near. */
    public boolean inputHasEnded(Progress progress) {
        return progress.inputHasEnded(parts);
    }

    /** Returns the end once all input is processed. */
    public Optional<End> check(Progress progress, long nowMs) {
        if (!inputHasEnded(progress)) {
            schedule.notYet();
            end.notYet();
            return Optional.empty();
        }
        worker.expectEndOfInput();
        if (!schedule.isDue(progress.accounts(), progress.isBusy(), nowMs)) {
            return Optional.empty();
        }
        // The end is found by the committed offsets.
        parts.stream()
                .flatMap(part -> worker.views().jobTasks(part).stream())
                .filter(task -> !worksOffBacklog(task.figures()))
                .forEach(AbstractJobTask::requestCommit);
        if (!worker.worker().startOrder().behind(followedJobs).isEmpty()) {
            end.notYet();
            return Optional.empty();
        }
        // A source without a word of its own can return no records for a moment, and then more.
        return end.reached(progress, nowMs)
                .filter(reached -> progress.worker().sourcesAreAtEnd() || schedule.sourcesAreQuiet(nowMs));
    }

    /** A long commit looks like a standstill, so each would cause the next. */
    static boolean worksOffBacklog(JobFigures job) {
        return job.busy() && Objects.requireNonNullElse(job.lag(), 0L) > 0;
    }
}
