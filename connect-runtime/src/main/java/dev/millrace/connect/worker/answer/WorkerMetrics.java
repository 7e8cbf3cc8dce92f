package dev.millrace.connect.worker.answer;

import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TaskId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the connectors and tasks on one worker, for monitoring. It has nothing of other workers, so that a sum over all workers counts
 * each part once.
 *
 * @param generation the generation of the worker's group
 * @param restarts the automatic restarts on this worker, for each connector that has a part here
 * @param troubles the worst of the parts here, for each connector that has one; for all that should run if the worker is cut off
 * @param mirrors by connector
 */
public record WorkerMetrics(
        boolean rebalancing,
        int generation,
        List<Connector> connectors,
        List<Task> tasks,
        Map<String, Restarts> restarts,
        Map<String, Trouble> troubles,
        Map<String, MirrorFigures> mirrors) {

    /** @param version null until the plugin has named it */
    public record Connector(
            String name,
            ConnectorType type,
            String className,
            @Nullable String version,
            RunState state) {}

    /**
     * A task, with its counts since its start.
     *
     * @param job {@link JobFigures#NONE} for a source or sink, and before the start of a job's instance
     */
    public record Task(TaskId id, ConnectorType type, RunState state, Records records, JobFigures job) {}

    /**
     * The records of a source or sink. A job has only its dead letters here.
     *
     * @param read polled from a source, or consumed for a sink
     * @param written acknowledged by the broker, or delivered to a sink
     * @param lag of a sink; negative if unknown
     */
    public record Records(
            long read, long written, long filtered, long failed, long retries, long deadLetters, long lag) {}

    public record Restarts(ConnectorType type, long count) {}
}
