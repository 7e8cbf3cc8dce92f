package dev.millrace.connect.worker.answer;

import dev.millrace.connect.health.Trouble;
import dev.millrace.rows.contract.problem.Problem;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Changes each message of an error or warning in an answer, both as a text and as a value. */
public record Messages(UnaryOperator<String> change, UnaryOperator<Problem> changeValue) {

    public @Nullable String textOrNull(@Nullable String error) {
        return error == null || error.isEmpty() ? error : change.apply(error);
    }

    public StatusDetails of(StatusDetails details) {
        return new StatusDetails(
                details.name(),
                details.type(),
                details.current(),
                of(details.connector()),
                details.tasks().stream().map(this::of).toList(),
                details.lag(),
                of(details.trouble()));
    }

    /** The cause of a stall is the worker's own words. */
    public @Nullable Trouble of(@Nullable Trouble trouble) {
        return trouble == null || trouble.state() == Trouble.State.STALLED
                ? trouble
                : trouble.withCause(changeValue.apply(trouble.problem()));
    }

    private StatusDetails.Part of(StatusDetails.Part part) {
        return new StatusDetails.Part(
                part.id(), part.state(), part.workerId(), part.msSinceProgress(), of(part.activity()));
    }

    private Activity of(Activity activity) {
        Activity.Flow flow = activity.flow();
        return new Activity(
                activity.state(),
                activity.configOffset(),
                new Activity.Flow(
                        flow.records(),
                        flow.recordsPerSecond(),
                        flow.failedRecords(),
                        flow.lag(),
                        flow.lastProgressAt(),
                        textOrNull(flow.lastError()),
                        flow.behindSince()),
                activity.restarts(),
                activity.nextRestartAt(),
                activity.blockedSince(),
                activity.failures().stream().map(this::of).toList(),
                activity.warnings().stream().map(change).toList(),
                activity.warnedAt(),
                activity.problems().stream().map(changeValue).toList(),
                of(activity.trouble()),
                activity.waitsFor(),
                activity.caughtUpRevision(),
                activity.job(),
                activity.mirror(),
                activity.rows(),
                activity.sourceTimes());
    }

    private Activity.Failure of(Activity.Failure failure) {
        Problem problem = failure.problem() == null ? null : changeValue.apply(failure.problem());
        return new Activity.Failure(failure.at(), failure.workerId(), change.apply(failure.error()), problem);
    }
}
