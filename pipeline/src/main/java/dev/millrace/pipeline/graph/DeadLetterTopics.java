package dev.millrace.pipeline.graph;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the topics in which a connector or job sets records aside. */
public final class DeadLetterTopics {

    /** The CSV and social sources return malformed input as ordinary records for this topic. */
    private static final Predicate<String> MALFORMED =
            Pattern.compile("malformed\\.\\w+\\.topic").asMatchPredicate();

    private static final Set<String> QUEUES = Set.of(
            ConnectorDefinition.DLQ_TOPIC, AbstractJobConnector.CONFIG_PREFIX + "errors.dead.letter.queue.topic.name");

    private DeadLetterTopics() {}

    public static Set<String> of(Map<String, String> config) {
        return named(config, MALFORMED.or(QUEUES::contains));
    }

    /** Returns the topics that a source writes by itself. */
    static Set<String> ofMalformedInput(Map<String, String> config) {
        return named(config, MALFORMED);
    }

    private static Set<String> named(Map<String, String> config, Predicate<String> settings) {
        return config.entrySet().stream()
                .filter(setting ->
                        settings.test(setting.getKey()) && !setting.getValue().isBlank())
                .map(setting -> setting.getValue().strip())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
