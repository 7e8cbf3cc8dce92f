package dev.millrace.streams.lockstep;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.OperatorNode;
import dev.millrace.streams.plan.TopicLayout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The topics of a job by their part in a step.
 *
 * @param inputs the topics that others write, including those of global tables
 * @param internal the topics that the job writes and reads again
 * @param outputs the topics that the job claims
 * @param depth the most internal topics that a record passes
 * @param holdsResults whether the job keeps its results until a step ends, so that it may read a first load early
 */
public record StepTopics(
        Set<String> inputs, Set<String> internal, Set<String> outputs, int depth, boolean holdsResults) {
    /** @param read all topics that the job reads, with the present matches of its patterns */
    public static StepTopics of(TopicLayout layout, Set<String> read) {
        List<OperatorNode> operators = layout.operators();
        var outputs = new HashSet<String>();
        var repartitions = new HashSet<String>(); // By their names in the topology, which may differ on the broker.
        for (OperatorNode operator : operators) {
            outputs.addAll(operator.writes());
            repartitions.addAll(operator.reads());
        }
        repartitions.removeAll(layout.externalInputs());
        outputs.removeAll(repartitions);

        var internal = new HashSet<>(layout.repartitionTopics());
        outputs.stream().filter(read::contains).forEach(internal::add);
        var inputs = new HashSet<>(read);
        inputs.removeAll(internal);
        boolean isQuery = layout instanceof InternalTopics own && own.plan().isQuery();
        return new StepTopics(inputs, internal, outputs, depthOf(operators, internal.size()), isQuery);
    }

    /** Raises the depth of each operator to that of its inputs until none changes. The limit ends a loop. */
    private static int depthOf(List<OperatorNode> operators, int depthMax) {
        var ofOperators = new HashMap<String, Integer>();
        var ofTopics = new HashMap<String, Integer>();
        for (boolean changed = true; changed; ) {
            changed = false;
            for (OperatorNode operator : operators) {
                int depth = Math.max(greatest(ofOperators, operator.parents()), greatest(ofTopics, operator.reads()));
                changed |= !Objects.equals(ofOperators.put(operator.name(), depth), depth);
                operator.writes().forEach(topic -> ofTopics.merge(topic, Math.min(depthMax, depth + 1), Math::max));
            }
        }
        return greatest(ofOperators, ofOperators.keySet());
    }

    private static int greatest(Map<String, Integer> depths, Set<String> names) {
        return names.stream()
                .mapToInt(name -> depths.getOrDefault(name, 0))
                .max()
                .orElse(0);
    }
}
