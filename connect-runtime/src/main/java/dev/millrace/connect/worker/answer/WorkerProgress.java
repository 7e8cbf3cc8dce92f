package dev.millrace.connect.worker.answer;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A snapshot of the counters of this worker's connectors. They only grow while a task runs. */
public record WorkerProgress(
        List<Connector> connectors, List<SourceTask> sources, List<SinkTask> sinks, List<JobTask> jobs) {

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
     * none: see {@link JobTask}.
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
     * The counters of a source task.
     *
     * @param polled records returned by the connector
     * @param written polled records acknowledged by the broker
     * @param skipped polled records dropped by a transformation
     * @param failed polled records skipped under {@code errors.tolerance=all}
     * @param uncommitted polled records whose source offset is not committed yet
     * @param idle whether the last poll returned nothing and all records are written and committed
     * @param atEnd whether it is idle, and its metric {@code caught-up} is 1
     */
    public record SourceTask(
            TaskId id,
            RunState state,
            long polled,
            long written,
            long skipped,
            long failed,
            long uncommitted,
            boolean idle,
            boolean atEnd,
            @Nullable Problem error) {}

    /**
     * The counters of a sink task.
     *
     * @param consumed records read from the broker
     * @param put consumed records delivered to the connector
     * @param skipped consumed records dropped by a transformation
     * @param failed consumed records skipped under {@code errors.tolerance=all} or reported by the connector
     * @param deadLettered failed records written to the dead letter queue
     * @param idle whether the last poll returned nothing and all records are committed
     */
    public record SinkTask(
            TaskId id,
            RunState state,
            long consumed,
            long put,
            long skipped,
            long failed,
            long deadLettered,
            boolean idle,
            @Nullable Problem error) {}

    /**
     * An instance of a job.
     *
     * @param figures {@link JobFigures#NONE} before its start
     */
    public record JobTask(
            TaskId id,
            RunState state,
            JobFigures figures,
            @Nullable Problem error) {}

    /** Returns whether all source connectors are settled and all their tasks are idle. */
    public boolean sourcesAreIdle() {
        return connectors.stream()
                        .filter(connector -> connector.type() == ConnectorType.SOURCE)
                        .allMatch(Connector::settled)
                && sources.stream().allMatch(SourceTask::idle);
    }

    /** Returns whether there are sources, each has tasks here, and all of these declare the end of their input. */
    public boolean sourcesAreAtEnd() {
        return !sources.isEmpty()
                && sources.stream().allMatch(SourceTask::atEnd)
                && connectors.stream()
                        .filter(connector -> connector.type() == ConnectorType.SOURCE)
                        .map(Connector::name)
                        .allMatch(this::hasSourceTask);
    }

    private boolean hasSourceTask(String connector) {
        return sources.stream().anyMatch(task -> task.id().connector().equals(connector));
    }
}
