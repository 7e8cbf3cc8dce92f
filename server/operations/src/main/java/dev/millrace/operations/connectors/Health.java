package dev.millrace.operations.connectors;

import dev.millrace.connect.health.Trouble;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.JobFigures.Phase;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.answer.WithoutMessages;
import dev.millrace.rows.contract.problem.Code;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a connector or job, which is that of its worst task.
 *
 * @param cause one line; null for a state that explains itself
 * @param since the start of a trouble, in milliseconds since 1970
 */
public record Health(
        State state, @Nullable String cause, @Nullable Long since) {

    private static final int CAUSE_LENGTH_MAX = 1_000;

    /** From the worst to the best. */
    public enum State {
        FAILED,
        RETRYING,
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
            return this == FAILED || this == RETRYING || this == STALLED;
        }

        public boolean isResting() {
            return this == PAUSED || this == STOPPED;
        }
    }

    public Health(State state, @Nullable String cause) {
        this(state, cause, null);
    }

    /** @param labels gives the name that users know for a connector */
    public static Health of(
            TargetState target, ConnectorStatus status, StatusDetails details, UnaryOperator<String> labels) {
        if (target == TargetState.STOPPED) {
            return new Health(
                    State.STOPPED,
                    Optional.ofNullable(details.trouble())
                            .filter(own -> own.problem().code() == Code.SUSPENDED)
                            .map(Trouble::cause)
                            .orElse(null));
        }
        Trouble trouble = details.trouble();
        Long since = trouble == null ? null : trouble.since();
        Stream<Health> failures = Stream.concat(
                Failure.in(status, details).stream().map(failure -> failed(failure.cause(), since)),
                Stream.ofNullable(trouble)
                        .map(own -> new Health(State.valueOf(own.state().name()), own.cause(), since)));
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
        return state == State.FAILED || state == State.RETRYING
                ? new Health(state, WithoutMessages.textOrNull(cause), since)
                : this;
    }

    private static Health failed(String cause, @Nullable Long since) {
        return new Health(
                State.FAILED,
                cause.length() > CAUSE_LENGTH_MAX ? cause.substring(0, CAUSE_LENGTH_MAX) + "…" : cause,
                since);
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
        return new Health(State.RUNNING, null);
    }
}
