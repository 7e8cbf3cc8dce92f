package dev.millrace.connect.worker.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.connect.health.Trouble;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of a connector with the activity of its parts.
 *
 * @param current whether all states are the outcome of the latest config and restart request
 * @param lag of a whole sink; null if unknown
 * @param trouble the worst of its parts; null while its records get through
 */
public record StatusDetails(
        String name,
        ConnectorType type,
        boolean current,
        Part connector,
        List<Part> tasks,
        @Nullable Long lag,
        @Nullable Trouble trouble) {
    /** Returns the sum of the tasks' lags; null unless all tasks poll, since only then they measure it. */
    public @Nullable Long measuredLag() {
        long sum = 0;
        for (Part task : tasks) {
            Long own = task.activity().flow().lag();
            boolean alive = task.state() == RunState.RUNNING || task.state() == RunState.PAUSED;
            if (own == null || !alive || task.activity().blockedSince() != null || isStalled(task)) {
                return null;
            }
            sum += own;
        }
        return tasks.isEmpty() ? null : sum;
    }

    private static boolean isStalled(Part task) {
        Trouble trouble = task.activity().trouble();
        return trouble != null && trouble.state() == Trouble.State.STALLED;
    }

    /** Returns the records of all tasks since their last start. */
    public long records() {
        return tasks.stream()
                .mapToLong(task -> task.activity().flow().records())
                .sum();
    }

    public long failedRecords() {
        return tasks.stream()
                .mapToLong(task -> task.activity().flow().failedRecords())
                .sum();
    }

    /** Returns the number of recent failures of the connector and its tasks. */
    public int failures() {
        return parts().mapToInt(part -> part.activity().failures().size()).sum();
    }

    /** Returns the rate of the running tasks. The others have only their last one. */
    public double recordsPerSecond() {
        return tasks.stream()
                .filter(task -> task.state() == RunState.RUNNING)
                .mapToDouble(task -> task.activity().flow().recordsPerSecond())
                .sum();
    }

    /** Returns the connector itself, and then its tasks. */
    public Stream<Part> parts() {
        return Stream.concat(Stream.of(connector), tasks.stream());
    }

    /** Returns a task, or for null the connector itself. */
    public Optional<Part> part(@Nullable Integer id) {
        return parts().filter(part -> Objects.equals(part.id(), id)).findFirst();
    }

    /** Returns the cause of that part's trouble, or null. */
    public @Nullable Problem problemOf(@Nullable Integer id) {
        return part(id).map(part -> part.activity().trouble())
                .map(Trouble::problem)
                .orElse(null);
    }

    /** Returns the values of its troubles, errors and warnings. */
    public Stream<Problem> presentProblems() {
        Stream<Problem> ofParts = parts().map(Part::activity)
                .flatMap(part -> Stream.concat(
                        Stream.ofNullable(part.trouble()).map(Trouble::problem), part.problems().stream()));
        return Stream.concat(Stream.ofNullable(trouble).map(Trouble::problem), ofParts)
                .distinct();
    }

    /** Returns the present problems, and then those of earlier failures. */
    public Stream<Problem> problems() {
        Stream<Problem> past = parts().flatMap(part -> part.activity().failures().stream())
                .flatMap(failure -> Stream.ofNullable(failure.problem()));
        return Stream.concat(presentProblems(), past).distinct();
    }

    public StatusDetails withLag(@Nullable Long total) {
        return new StatusDetails(name, type, current, connector, tasks, total, trouble);
    }

    /**
     * The connector itself, or a task.
     *
     * @param id null for the connector
     * @param msSinceProgress null before the first record
     */
    public record Part(
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer id,

            RunState state,
            @JsonProperty("worker_id") String workerId,
            @JsonProperty("ms_since_progress") @Nullable Long msSinceProgress,
            Activity activity) {}
}
