package dev.millrace.pipeline.verdict;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One look at a connector or job.
 *
 * @param cause holds for all its topics; null while it works and keeps up
 * @param causes those that hold only for one topic that a source writes or a sink reads
 * @param asOf the time up to which it has handled its input; null if unknown
 */
record Stage(
        String name,
        boolean isSink,
        Set<String> inputs,
        Set<String> outputs,
        @Nullable Cause cause,
        Map<String, Cause> causes,
        @Nullable Long asOf) {}
