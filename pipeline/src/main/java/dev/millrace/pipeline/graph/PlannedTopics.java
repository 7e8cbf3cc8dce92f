package dev.millrace.pipeline.graph;

import dev.millrace.connect.plugin.UsualSettings;
import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Predicts the topics and keys of a source's records after its transformations. Plans load no transformation, so the names of their classes
 * and their assignments must tell. The settings of deployed pipelines depend on these rules.
 */
public final class PlannedTopics {

    private static final Pattern ROUTES =
            Pattern.compile("(?s)transforms\\.[^.]+\\.(type=.*(Router|Topic).*|set=(.*[;\\n])?\\s*topic\\s*=(?!=).*)");
    private static final Pattern SETS_KEY =
            Pattern.compile("(?s)transforms\\.[^.]+\\.(type=.*Key.*|set=(.*[;\\n])?\\s*key\\b.*)");

    private PlannedTopics() {}

    /** Returns the topics that a source's end declares; none if a transformation may change them. */
    public static List<Topics> certain(SourceEnd end, Map<String, String> config) {
        return has(config, ROUTES) ? List.of() : end.topics(config);
    }

    /** Returns the meaning of the keys in those topics. That of events is {@link KeyKind#NONE}. */
    public static KeyKind keys(SourceEnd end, Map<String, String> config) {
        KeyKind own = end.keyKind(config);
        if (own == KeyKind.EVENTS) {
            return KeyKind.NONE;
        }
        return changesKeys(config) ? KeyKind.OPTIONAL : own;
    }

    public static boolean changesKeys(Map<String, String> config) {
        return has(config, SETS_KEY);
    }

    private static boolean has(Map<String, String> config, Pattern setting) {
        return config.entrySet().stream().map(Object::toString).anyMatch(setting.asMatchPredicate());
    }

    /**
     * Returns the topics that a source may write if it has records for them.
     *
     * @param declared the topics that its tasks have named, before the routers
     * @param written the topics that it has written; if one is not among the planned, the source names topics in another way
     */
    public static Set<String> of(Map<String, String> config, Set<String> declared, Set<String> written) {
        Set<String> planned = new HashSet<>(declared);
        planned.addAll(UsualSettings.possibleTopics(config));
        Set<String> routed = routed(config, planned);
        return routed.containsAll(written) ? routed : written;
    }

    /** Returns the names that topics may have after a source's routers. */
    public static Set<String> routed(Map<String, String> config, Set<String> topics) {
        Set<String> routed = topics;
        for (String alias : ConnectorDefinition.list(config.get("transforms"))) {
            routed = route(routed, ConnectorDefinition.withPrefix("transforms." + alias + ".", config));
        }
        return routed;
    }

    private static Set<String> route(Set<String> topics, Map<String, String> transform) {
        String regex = transform.get("regex");
        String replacement = transform.get("replacement");
        if (regex == null
                || replacement == null
                || !transform.getOrDefault("type", "").endsWith("RegexRouter")) {
            return topics;
        }
        Pattern pattern = Pattern.compile(regex.strip());
        boolean always = !transform.containsKey("predicate");
        return topics.stream()
                .map(topic -> {
                    Matcher matcher = pattern.matcher(topic);
                    String routed = matcher.matches() ? matcher.replaceFirst(replacement.strip()) : topic;
                    return always ? List.of(routed) : List.of(routed, topic);
                })
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }
}
