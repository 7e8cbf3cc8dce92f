package dev.millrace.pipeline.verdict;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The topics of one part, as its verdicts need them.
 *
 * @param views as in {@link Stage}
 * @param lost those of a mirror whose tables it finds no more, and that a sink names
 * @param gone the topics of all mirrors whose tables are gone
 * @param refill returns the command that writes a topic again; null if no part writes it
 */
record PartTopics(
        Set<String> inputs,
        Set<String> outputs,
        Map<String, List<String>> views,
        Set<String> lost,
        Set<String> gone,
        Function<String, @Nullable String> refill) {

    List<String> viewsThatRead(String topic) {
        return views.entrySet().stream()
                .filter(view -> view.getValue().contains(topic))
                .map(Map.Entry::getKey)
                .toList();
    }
}
