package dev.millrace.pipeline.graph;

import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.internals.Topic;

/**
 * A sink or job of a pipeline, with the topics that it reads.
 *
 * @param group its consumer group
 * @param topics the topics that it names
 * @param global those among them that it reads without its group
 * @param patterns those of further topics
 * @param certain whether it reads just these topics, on the run's cluster; if not, only its group can tell
 */
public record Subscriber(
        String name,
        Account.Kind kind,
        String group,
        Set<String> topics,
        Set<String> global,
        List<Pattern> patterns,
        boolean certain) {

    public static Subscriber ofSink(String name, Map<String, String> config) {
        String regex = config.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "");
        String topics = config.getOrDefault(ConnectorDefinition.TOPICS, "");
        String group = Clients.sinkGroup(config.getOrDefault(ConnectorDefinition.NAME, name), config);
        if (ConfigTransformer.DEFAULT_PATTERN.matcher(regex + topics).find()) {
            return withUnknownTopics(name, Account.Kind.SINK, group); // Only the worker resolves references.
        }
        List<Pattern> patterns;
        try {
            patterns = regex.isBlank() ? List.of() : List.of(Pattern.compile(regex));
        } catch (PatternSyntaxException e) {
            return withUnknownTopics(name, Account.Kind.SINK, group); // The validation reports it.
        }
        return new Subscriber(
                name,
                Account.Kind.SINK,
                group,
                Set.copyOf(ConnectorDefinition.list(topics)),
                Set.of(),
                patterns,
                !config.containsKey(ConnectorDefinition.CONSUMER_OVERRIDE + "bootstrap.servers"));
    }

    public static Subscriber ofJob(String name, String group, JobTopics topics) {
        return new Subscriber(
                name, Account.Kind.JOB, group, topics.inputs(), topics.global(), topics.inputPatterns(), true);
    }

    public static Subscriber withUnknownTopics(String name, Account.Kind kind, String group) {
        return new Subscriber(name, kind, group, Set.of(), Set.of(), List.of(), false);
    }

    public boolean isJob() {
        return kind == Account.Kind.JOB;
    }

    /** Returns whether its group reads the topic. */
    public boolean reads(String topic) {
        return (topics.contains(topic) && !global.contains(topic))
                || (!Topic.isInternal(topic)
                        && patterns.stream()
                                .anyMatch(pattern -> pattern.matcher(topic).matches()));
    }

    /** Returns whether it can't start: a job waits for all topics that it names. */
    public boolean isBlocked(Set<String> existing) {
        return isJob() && !existing.containsAll(topics);
    }

    /** Returns a name for messages, such as {@code sink orders}. */
    public String label() {
        return kind + " " + name;
    }
}
