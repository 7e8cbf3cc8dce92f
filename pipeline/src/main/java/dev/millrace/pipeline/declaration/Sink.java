package dev.millrace.pipeline.declaration;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry under {@code sinks:}, as the user typed it.
 *
 * @param from empty for all topics that no job reads
 */
public record Sink(
        Endpoint endpoint, List<String> from, @Nullable String table) {}
