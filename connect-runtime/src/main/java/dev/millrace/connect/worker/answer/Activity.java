package dev.millrace.connect.worker.answer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.connect.health.MirrorFigures;
import dev.millrace.connect.health.Trouble;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress and the failures of a connector or task, as its worker has last published them. Times are milliseconds since 1970.
 *
 * @param configOffset the last record in the config topic that this instance obeys
 * @param restarts the automatic restarts in a row
 * @param nextRestartAt null if no restart is planned
 * @param blockedSince the start of a call that has not returned for some seconds
 * @param failures the latest ones, oldest first
 * @param warnings the first ones that its plugins have logged, without those about outages that have ended
 * @param warnedAt the time of each of the warnings; empty on workers of earlier releases
 * @param problems the present failure, the last error and the warnings as values
 * @param trouble null while its records get through
 * @param waitsFor the connectors that have to catch up before the task starts
 * @param caughtUpRevision the last set of task configs in which the task has reached the end of its input; null for none
 * @param job null for a source or sink, and before the start of a job's instance
 * @param mirror of a mirror's task, or of its connector while it has no task; else null
 * @param rows those of the target tables that a sink has counted, by topic
 * @param sourceTimes the source's time of the positions that a sink has written, by the mirror or job that it reads
 */
public record Activity(
        RunState state,
        @JsonProperty("config_offset") long configOffset,
        Flow flow,
        int restarts,
        @JsonProperty("next_restart_at") @Nullable Long nextRestartAt,
        @JsonProperty("blocked_since") @Nullable Long blockedSince,
        List<Failure> failures,
        List<String> warnings,
        @JsonProperty("warned_at") List<Long> warnedAt,
        List<Problem> problems,
        @Nullable Trouble trouble,
        @JsonProperty("waits_for") List<String> waitsFor,
        @JsonProperty("caught_up_revision") @Nullable Long caughtUpRevision,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Job job,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MirrorFigures mirror,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> rows,

        @JsonProperty("source_times") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        Map<String, SourceTime> sourceTimes) {
    public static final Activity NONE = ofProblems(List.of());

    private static final long RATE_AGE_MS_MAX = 10_000;

    public Activity {
        warnings = Objects.requireNonNullElse(warnings, List.of()); // Workers of earlier releases publish none.
        warnedAt = Objects.requireNonNullElse(warnedAt, List.of());
        problems = Objects.requireNonNullElse(problems, List.of());
        waitsFor = Objects.requireNonNullElse(waitsFor, List.of());
        rows = Objects.requireNonNullElse(rows, Map.of());
        sourceTimes = Objects.requireNonNullElse(sourceTimes, Map.of());
    }

    public static Activity ofProblems(List<Problem> problems) {
        return new Activity(
                RunState.UNASSIGNED,
                -1,
                Flow.NONE,
                0,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                problems,
                null,
                List.of(),
                null,
                null,
                null,
                Map.of(),
                Map.of());
    }

    /** Returns whether a running instance of a job has yet to check its topics and to join its group. */
    @JsonIgnore
    public boolean isJobStarting() {
        return state == RunState.RUNNING && job != null && job.phase() == JobFigures.Phase.STARTING;
    }

    /** Returns the activity as of a later time. A worker that is dead or without brokers can't withdraw its last rate. */
    public Activity at(long nowMs) {
        Long progressMs = flow.lastProgressAt();
        if (progressMs == null || nowMs - progressMs <= RATE_AGE_MS_MAX) {
            return this;
        }
        var still = new Flow(
                flow.records(), 0, flow.failedRecords(), flow.lag(), progressMs, flow.lastError(), flow.behindSince());
        return new Activity(
                state,
                configOffset,
                still,
                restarts,
                nextRestartAt,
                blockedSince,
                failures,
                warnings,
                warnedAt,
                problems,
                trouble,
                waitsFor,
                caughtUpRevision,
                job,
                mirror,
                rows,
                sourceTimes);
    }

    /**
     * The records since the task's last start.
     *
     * @param lag a sink's or job's unread records; null if unknown
     * @param lastError the error of the last record that has failed
     * @param behindSince the time from which its input may be unhandled; null if it has handled all that it knows of
     */
    public record Flow(
            long records,
            @JsonProperty("records_per_second") double recordsPerSecond,
            @JsonProperty("failed_records") long failedRecords,
            @Nullable Long lag,
            @JsonProperty("last_progress_at") @Nullable Long lastProgressAt,
            @JsonProperty("last_error") @Nullable String lastError,
            @JsonProperty("behind_since") @Nullable Long behindSince) {
        public static final Flow NONE = new Flow(0, 0, 0, null, null, null, null);
    }

    /** The further figures of a job's instance, as in {@link JobFigures}. */
    public record Job(
            JobFigures.Phase phase,
            @JsonProperty("missing_topics") List<String> missingTopics,
            long produced,
            JobFigures.Dropped dropped,
            @JsonInclude(JsonInclude.Include.NON_NULL) JobFigures.@Nullable Standbys standbys) {}

    /** @param problem null from a worker of an earlier release */
    public record Failure(
            long at,
            @JsonProperty("worker_id") String workerId,
            String error,
            @Nullable Problem problem) {}
}
