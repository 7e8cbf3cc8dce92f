package dev.millrace.pipeline.deployed;

import dev.millrace.connect.plugin.UsualSettings;
import dev.millrace.connect.worker.config.InternalTopics;
import dev.millrace.pipeline.graph.DeadLetterTopics;
import dev.millrace.pipeline.graph.PlannedTopics;
import dev.millrace.pipeline.graph.Subscriber;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/** The topics that a connector or job reads and writes. A topic that its config names need not exist. */
public record Wiring(Set<String> inputs, Set<String> outputs, Set<String> deadLetters) {

    /**
     * Returns the topics of a source.
     *
     * @param used the topics that its worker has seen it write
     * @param claims the topics that its pipeline has planned; a prefix ends with {@code *}
     */
    static Wiring ofSource(Map<String, String> config, Set<String> used, List<String> claims, Set<String> existing) {
        // The settings that name topics are a guess, except for those that most sources share.
        Stream<String> planned = planned(config, used).stream()
                .filter(topic ->
                        existing.contains(topic) || UsualSettings.topics(config).anyMatch(topic::equals));
        Stream<String> claimed = claims.stream().filter(claim -> !claim.endsWith("*"));
        return of(
                config,
                Stream.empty(),
                Stream.of(used.stream(), planned, claimed).flatMap(topics -> topics));
    }

    private static Set<String> planned(Map<String, String> config, Set<String> used) {
        try {
            return PlannedTopics.of(config, Set.of(), used);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return used; // A router has a reference or a mistake in its pattern. The task reports a mistake.
        }
    }

    /** @param used the topics that its worker has seen it read */
    static Wiring ofSink(Subscriber sink, Map<String, String> config, Set<String> used, Set<String> existing) {
        return of(config, sink.certain() ? inputs(sink, existing) : used.stream(), Stream.empty());
    }

    static Wiring ofJob(Subscriber job, List<String> outputs, Map<String, String> config, Set<String> existing) {
        return of(config, inputs(job, existing), outputs.stream());
    }

    /**
     * Returns the topics of a job without an outline.
     *
     * @param committed the topics for which its group has offsets
     */
    static Wiring ofUnknownJob(Map<String, String> config, Collection<String> committed, List<String> claims) {
        return of(config, committed.stream().filter(topic -> !InternalTopics.hasUsualName(topic)), claims.stream());
    }

    private static Stream<String> inputs(Subscriber reader, Set<String> existing) {
        return Stream.concat(
                reader.topics().stream(),
                reader.patterns().isEmpty() ? Stream.empty() : existing.stream().filter(reader::reads));
    }

    private static Wiring of(Map<String, String> config, Stream<String> inputs, Stream<String> outputs) {
        Set<String> deadLetters = valid(DeadLetterTopics.of(config).stream());
        return new Wiring(valid(inputs), valid(outputs.filter(topic -> !deadLetters.contains(topic))), deadLetters);
    }

    /** Leaves out references to config providers, and templates. */
    private static Set<String> valid(Stream<String> topics) {
        return topics.filter(Topic::isValid).collect(Collectors.toCollection(TreeSet::new));
    }

    public Stream<String> all() {
        return Stream.of(inputs, outputs, deadLetters).flatMap(Set::stream);
    }
}
