package dev.millrace.pipeline.graph;

import dev.millrace.streams.plan.OutputKeys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The topics that a job's topology names, without those that the job creates for itself.
 *
 * @param tables the inputs of tables that its streams look up
 * @param global the inputs of global tables, which its group does not read
 * @param mergedByTime whether several inputs meet in a window, where the records of a slower input would be late
 * @param outputKeys by output topic
 * @param readAsTables the inputs that it only reads into tables
 * @param closesByTime whether event time may close a window, so that records which overtake others make those late
 */
public record JobTopics(
        Set<String> inputs,
        List<Pattern> inputPatterns,
        Set<String> outputs,
        Set<String> tables,
        Set<String> global,
        boolean mergedByTime,
        Map<String, OutputKeys> outputKeys,
        Set<String> readAsTables,
        boolean closesByTime) {

    public boolean reads(String topic) {
        return inputs.contains(topic)
                || inputPatterns.stream()
                        .anyMatch(pattern -> pattern.matcher(topic).matches());
    }
}
