package dev.millrace.console.graph;

import dev.millrace.connect.worker.answer.Activity;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.answer.WithoutMessages;
import dev.millrace.operations.connectors.Traces;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a connector or job: sums over its tasks, since their last start.
 *
 * @param lag null for a source, and if unknown
 * @param lastError that of a record
 */
public record Throughput(
        long records,
        double recordsPerSecond,
        @Nullable Long lag,
        long failedRecords,
        @Nullable String lastError) {

    static Throughput of(StatusDetails details) {
        return new Throughput(
                details.records(),
                details.recordsPerSecond(),
                details.measuredLag(),
                details.failedRecords(),
                details.tasks().stream()
                        .map(task -> task.activity().flow())
                        .map(Activity.Flow::lastError)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(Traces::plain)
                        .orElse(null));
    }

    Throughput withoutMessage() {
        return new Throughput(records, recordsPerSecond, lag, failedRecords, WithoutMessages.textOrNull(lastError));
    }

    Throughput withLag(@Nullable Long committed) {
        return new Throughput(records, recordsPerSecond, committed, failedRecords, lastError);
    }
}
