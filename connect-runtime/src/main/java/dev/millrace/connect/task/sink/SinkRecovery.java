package dev.millrace.connect.task.sink;

import dev.millrace.connect.task.error.ReplayCheck;
import java.util.function.Supplier;
import org.apache.kafka.connect.sink.SinkTask;
import org.jspecify.annotations.Nullable;

/**
 * The handling of a sink's write failures and replays.
 *
 * @param buffers whether the connector may hold records after {@code put} has returned
 * @param consecutiveMax the most dead letters from failed writes without a written record between them
 * @param instances creates a task in place of a failed instance
 * @param replayTopic the subscribed topic with replayed dead letters, or null
 */
public record SinkRecovery(
        Search search,
        boolean buffers,
        int consecutiveMax,
        Supplier<SinkTask> instances,
        @Nullable String replayTopic,
        ReplayCheck replayCheck) {

    /** For a sink without a dead letter queue. */
    public static final SinkRecovery NONE = new SinkRecovery(
            Search.NEVER,
            true,
            0,
            () -> {
                throw new IllegalStateException("Only a search replaces a task");
            },
            null,
            ReplayCheck.NONE);

    boolean hasQueue() {
        return !equals(NONE);
    }

    /** When a failed write starts a search for the bad record. */
    public enum Search {
        NEVER,
        /** Searches only if the connector does not report bad records itself. If it does, its exceptions have other causes. */
        UNLESS_CONNECTOR_REPORTS,
        ALWAYS
    }
}
