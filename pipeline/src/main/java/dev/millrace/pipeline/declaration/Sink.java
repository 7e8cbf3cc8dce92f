package dev.millrace.pipeline.declaration;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry under {@code sinks:}, as the user typed it.
 *
 * @param from empty for all topics that no job reads
 * @param events null if the user has not said it
 */
public record Sink(
        Endpoint endpoint,
        List<String> from,
        @Nullable String table,
        @Nullable Events events) {
    /** How a table or index takes a job's events that have the same key. */
    public enum Events {
        APPEND,
        UPSERT
    }
}
