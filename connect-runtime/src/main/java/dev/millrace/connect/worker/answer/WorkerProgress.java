package dev.millrace.connect.worker.answer;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A snapshot of the counters of this worker's connectors. They only grow while a task runs. */
public record WorkerProgress(List<Connector> connectors, List<Task> sources, List<Task> sinks, List<Task> jobs) {

    /**
     * The progress of a connector.
     *
     * @param settled whether the connector has started with its current config, its task configs are written, and all tasks
     *     run or have failed
     * @param error the connector's own last error, or null
     * @param warnings of the connector and all its tasks, since the worker's start
     * @param declaredTopics the topics that a source's tasks have named in their metric {@code topics}
     * @param remaining the sum of their metrics {@code records-remaining}; -1 unless all have an estimate
     * @param trouble null while its records get through
     * @param descriptions the records in the counts that describe an empty table, and are no rows
     * @param emptyTables those of these tables that have had no other record
     * @param longWork whether a task has set its metric {@code long-work}
     * @param compared the rows that a mirror has read for its present comparison
     */
    public record Connector(
            String name,
            ConnectorType type,
            RunState state,
            boolean settled,
            @Nullable Problem error,
            Counts counts,
            List<Problem> warnings,
            Set<String> declaredTopics,
            long remaining,
            @Nullable Trouble trouble,
            int descriptions,
            int emptyTables,
            boolean longWork,
            long compared) {}

    /**
     * The records of all tasks of a connector, since the worker's start. A record that a sink reads twice counts once. A job has
     * none: see {@link Task}.
     *
     * @param underWay read, and neither written, filtered nor set aside yet
     * @param byTopic the records that a source has written to each topic, or that a sink has read from it
     * @param passedOver the offsets of each topic that a sink has skipped on its connector's request
     */
    public record Counts(
            long written,
            long filtered,
            long setAside,
            long underWay,
            Map<String, Long> byTopic,
            Map<String, Long> passedOver) {

        public long read() {
            return written + filtered + setAside + underWay;
        }
    }

    /**
     * A task of a source or sink, or an instance of a job.
     *
     * @param failed the records skipped under {@code errors.tolerance=all}, or reported by a sink's connector
     * @param underWay the records that a source or sink has read, and has neither passed on, dropped nor set aside
     * @param idle whether the last poll returned nothing and all records are committed
     * @param atEnd whether a source is idle, and declares the end of its input
     * @param figures {@link JobFigures#NONE} for a source or sink, and before the start of a job's instance
     */
    public record Task(
            TaskId id,
            RunState state,
            long failed,
            long underWay,
            boolean idle,
            boolean atEnd,
            JobFigures figures,
            @Nullable Problem error) {}

    /** Returns whether all source connectors are settled and all their tasks are idle. */
    public boolean sourcesAreIdle() {
        return connectors.stream()
                        .filter(connector -> connector.type() == ConnectorType.SOURCE)
                        .allMatch(Connector::settled)
                && sources.stream().allMatch(Task::idle);
    }

    /** Returns whether there are sources, each has tasks here, and all of these declare the end of their input. */
    public boolean sourcesAreAtEnd() {
        return !sources.isEmpty()
                && sources.stream().allMatch(Task::atEnd)
                && connectors.stream()
                        .filter(connector -> connector.type() == ConnectorType.SOURCE)
                        .map(Connector::name)
                        .allMatch(this::hasSourceTask);
    }

    private boolean hasSourceTask(String connector) {
        return sources.stream().anyMatch(task -> task.id().connector().equals(connector));
    }
}
