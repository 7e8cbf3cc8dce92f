package dev.millrace.operations.connectors;

import dev.millrace.connect.worker.answer.StatusDetails;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recent failure, after which its part may have restarted.
 *
 * @param task null for the connector itself
 */
public record PastFailure(@Nullable Integer task, long timeMs, String worker, String error) {
    private static final int SHOWN_MAX = 10;

    /** Returns the last failures of all parts, newest first. */
    static List<PastFailure> in(List<StatusDetails.Part> parts) {
        return parts.stream()
                .flatMap(part -> part.activity().failures().stream()
                        .map(failure ->
                                new PastFailure(part.id(), failure.at(), failure.workerId(), Traces.cause(failure))))
                .sorted(Comparator.comparingLong(PastFailure::timeMs).reversed())
                .limit(SHOWN_MAX)
                .toList();
    }
}
