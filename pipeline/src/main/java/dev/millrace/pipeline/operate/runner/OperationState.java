package dev.millrace.pipeline.operate.runner;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.operate.OperationReport;
import dev.millrace.pipeline.operate.OperationRequest;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An operation that runs or has ended, without secrets.
 *
 * @param progress empty if there is nothing to tell
 * @param report null until it has ended, and after an error
 * @param error the reason why it has ended without a report
 * @param code the kind of that error; null if a worker of a later release names an unknown one
 */
public record OperationState(
        String id,
        OperationRequest request,
        long startedMs,
        String progress,
        @Nullable OperationReport report,
        @Nullable String error,

        @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL) @Nullable
        Code code) {

    public boolean runs() {
        return report == null && error == null;
    }

    /** Returns the lines of the error as an exception, with its code. */
    public PipelineException failure() {
        Code known = Objects.requireNonNullElse(code, Code.OTHER);
        return new PipelineException(String.valueOf(error)
                .lines()
                .map(line -> Problem.of(known, line))
                .toList());
    }
}
