package dev.millrace.operations.connectors;

import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A failed part of a connector.
 *
 * @param task null for the connector itself
 */
public record Failure(@Nullable Integer task, String cause, String trace) {

    /** Returns the failed parts, without a connector whose trace only repeats that of a task. */
    static List<Failure> in(ConnectorStatus status, StatusDetails details) {
        List<Failure> failures = new ArrayList<>();
        status.tasks().stream()
                .filter(task -> task.state() == RunState.FAILED)
                .forEach(task -> failures.add(of(task.id(), task.trace(), details)));
        Failure own = of(null, status.connector().trace(), details);
        if (status.connector().state() == RunState.FAILED
                && failures.stream().noneMatch(task -> Traces.repeats(own.trace(), task.trace()))) {
            failures.add(0, own);
        }
        return failures;
    }

    private static Failure of(@Nullable Integer task, @Nullable String trace, StatusDetails details) {
        String text = Objects.requireNonNullElse(trace, "");
        return new Failure(task, Traces.cause(text, details.problemOf(task)), text);
    }
}
