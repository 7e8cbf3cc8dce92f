package dev.millrace.pipeline.declaration;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry under {@code sources:}, with the keys that the pipeline acts on itself. */
public record Source(
        Endpoint endpoint,
        List<String> key,
        boolean follows,
        @Nullable String cursor,
        boolean mirror,
        @Nullable String every) {}
