package dev.millrace.pipeline.operate.maintenance;

import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.verify.FormerRows;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the topics that have all rows of their tables: those of mirrors, and of views over them.
 *
 * @param incomplete the topics that have lost their beginning, or whose source hides rows
 */
record MirroredTopics(DeployedPipeline pipeline, Set<String> incomplete) {

    static MirroredTopics of(ConnectWorker worker, DeployedPipeline pipeline) {
        var topics = worker.worker().cluster();
        Predicate<String> isRead = topic -> pipeline.all().stream().anyMatch(part -> part.reads(topic));
        Set<?> restricted = pipeline.all().stream()
                .filter(part -> Mirror.isEnabled(part.config()))
                .flatMap(part -> worker.offsets(part.connector()).offsets().stream())
                .filter(entry ->
                        Mirror.SOME_ROWS.equals(entry.offset()) || Mirror.UNCERTAIN_ROWS.equals(entry.offset()))
                .map(entry -> entry.partition())
                .collect(Collectors.toSet());
        Set<String> incomplete = new HashSet<>(topics.withoutBeginning(isRead));
        pipeline.topics().stream()
                .filter(topic -> restricted.contains(Mirror.visibilityPartition(topic)))
                .forEach(incomplete::add);
        return new MirroredTopics(pipeline, incomplete);
    }

    /** Returns the topics of the mirrored tables that a topic is made from, or none if it may lack rows. */
    Set<String> tablesOf(String topic) {
        return tablesOf(topic, incomplete);
    }

    private Set<String> tablesOf(String topic, Set<String> excluded) {
        Set<String> further = new HashSet<>(excluded); // Jobs may form a cycle.
        List<DeployedPart> writers =
                pipeline.all().stream().filter(part -> part.writes(topic)).toList();
        if (!pipeline.topics().contains(topic) || !further.add(topic) || writers.size() != 1) {
            return Set.of();
        }
        DeployedPart writer = writers.get(0);
        if (!JobConfig.isQuery(writer.config())) {
            return Mirror.isEnabled(writer.config()) ? Set.of(topic) : Set.of();
        }
        List<Set<String>> inputs = writer.wiring().inputs().stream()
                .filter(input -> !writer.writes(input))
                .map(input -> tablesOf(input, further))
                .toList();
        return writer.hasKnownTopics() && inputs.stream().noneMatch(Set::isEmpty)
                ? inputs.stream().flatMap(Set::stream).collect(Collectors.toSet())
                : Set.of();
    }

    /** Returns whether a topic is a view whose tables are all among these rows. */
    boolean isViewOf(String topic, List<FormerRows> tables) {
        Set<String> inputs = tablesOf(topic);
        return !inputs.contains(topic)
                && tables.stream().map(FormerRows::topic).toList().containsAll(inputs);
    }
}
