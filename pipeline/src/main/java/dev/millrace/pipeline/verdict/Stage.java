package dev.millrace.pipeline.verdict;

import dev.millrace.rows.contract.SourceTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One look at a connector or job.
 *
 * @param tables those of a sink, or the checks of a job, each with the topics that it follows from
 * @param views the inputs of each result or check of a job in SQL
 * @param cause holds for all its topics; null while it works and keeps up
 * @param causes those that hold only for one of its tables or outputs
 * @param asOf the time up to which it has handled its input, by its own backlog; null if unknown
 * @param times the source's time of its last position under its own name, or for a sink those that it has written, by their writers
 * @param compared the outputs of a mirror that change only with its comparisons
 * @param onlyCompares whether it is a mirror that reads no table from a log
 * @param frozen the tables of a sink that their source has lost, at an unknown time
 */
record Stage(
        String name,
        Map<String, Set<String>> tables,
        Set<String> inputs,
        Set<String> outputs,
        Map<String, List<String>> views,
        @Nullable Cause cause,
        Map<String, Cause> causes,
        @Nullable Long asOf,
        Map<String, SourceTime> times,
        Set<String> compared,
        boolean onlyCompares,
        Set<String> frozen,
        Map<String, Long> rows) {
    /** A result of Java may follow from any input. */
    Collection<String> inputsOf(String output) {
        List<String> ofView = views.get(output);
        return ofView == null ? inputs : ofView;
    }
}
