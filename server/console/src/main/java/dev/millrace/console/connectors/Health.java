package dev.millrace.console.connectors;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.JobFigures.Phase;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.answer.WithoutMessages;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a connector or job, which is that of its worst task.
 *
 * @param cause one line; null for a state that explains itself
 */
public record Health(State state, @Nullable String cause) {

    /** A task that retries after an error is stalled after this time without a record. */
    private static final long STALLED_MS = 10_000;

    private static final int CAUSE_LENGTH_MAX = 1_000;

    private static final String BLOCKED = "A call of its plugin does not return";

    /** From the worst to the best. */
    public enum State {
        FAILED,
        STALLED,
        RESTARTING,
        UNASSIGNED,
        WAITING,
        STARTING,
        RESTORING,
        REBALANCING,
        PAUSED,
        STOPPED,
        RUNNING;

        /** Returns whether records don't move although they should. */
        public boolean isTrouble() {
            return this == FAILED || this == STALLED;
        }

        public boolean isResting() {
            return this == PAUSED || this == STOPPED;
        }
    }

    /** @param labels gives the name that users know for a connector */
    public static Health of(
            TargetState target, ConnectorStatus status, StatusDetails details, UnaryOperator<String> labels) {
        if (target == TargetState.STOPPED) {
            return new Health(State.STOPPED, null);
        }
        Stream<Health> failures = Failure.in(status).stream().map(failure -> failed(failure.cause()));
        Stream<Health> others = target == TargetState.PAUSED
                ? Stream.of(new Health(State.PAUSED, null))
                : Stream.concat(details.tasks().stream(), Stream.of(details.connector()))
                        .map(part -> of(part, labels));
        return Stream.concat(failures, others)
                .min(Comparator.comparing(Health::state))
                .orElseThrow();
    }

    /** Returns the health without the message of an error. The causes of the other states are the console's own words. */
    public Health withoutMessage() {
        return state.isTrouble() && !BLOCKED.equals(cause)
                ? new Health(state, WithoutMessages.textOrNull(cause))
                : this;
    }

    private static Health failed(String cause) {
        return new Health(
                State.FAILED, cause.length() > CAUSE_LENGTH_MAX ? cause.substring(0, CAUSE_LENGTH_MAX) + "…" : cause);
    }

    private static Health of(StatusDetails.Part part, UnaryOperator<String> labels) {
        Activity activity = part.activity();
        if (!activity.waitsFor().isEmpty()) {
            List<String> first = activity.waitsFor().stream().map(labels).toList();
            return new Health(State.WAITING, "Starts after " + String.join(", ", first));
        }
        return switch (part.state()) {
            case RUNNING -> ofRunning(part);
            case RESTARTING -> new Health(State.RESTARTING, null);
            case FAILED -> new Health(State.FAILED, null);
            case PAUSED, STOPPED -> new Health(State.STARTING, null);
            case UNASSIGNED, DESTROYED -> new Health(State.UNASSIGNED, "Has not started on a worker");
        };
    }

    private static Health ofRunning(StatusDetails.Part part) {
        Activity.Job job = part.activity().job();
        if (job != null && job.phase() != Phase.PROCESSING) {
            return job.phase() == Phase.WAITING
                    ? new Health(State.WAITING, "Waits for the topic " + String.join(", ", job.missingTopics()))
                    : new Health(State.valueOf(job.phase().name()), null);
        }
        Activity.Flow flow = part.activity().flow();
        String error = flow.lastError();
        if (part.activity().blockedSince() != null) {
            return new Health(State.STALLED, BLOCKED);
        }
        boolean behind = Objects.requireNonNullElse(flow.lag(), 0L) > 0;
        boolean still = Objects.requireNonNullElse(part.msSinceProgress(), STALLED_MS) >= STALLED_MS;
        return error != null && behind && still
                ? new Health(State.STALLED, Traces.plain(error))
                : new Health(State.RUNNING, null);
    }
}
