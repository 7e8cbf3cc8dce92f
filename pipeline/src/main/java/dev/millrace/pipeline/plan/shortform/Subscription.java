package dev.millrace.pipeline.plan.shortform;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.rows.contract.end.Topics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that a sink or job reads.
 *
 * @param excluded regular expressions for topics that are left out of the families
 */
record Subscription(List<Topics> topics, List<String> excluded) {

    /** Returns the subscription in a sink's config, in terms of the topics that the pipeline writes. */
    static Subscription in(Map<String, String> config, List<Topics> written) {
        List<Pattern> patterns = new ArrayList<>();
        try {
            patterns.add(Pattern.compile(config.getOrDefault(ConnectorDefinition.TOPICS_REGEX, "(?!)")
                    .strip()));
        } catch (PatternSyntaxException e) {
            patterns.add(Pattern.compile(".*")); // The sink's validation reports it.
        }
        return of(ConnectorDefinition.list(config.get(ConnectorDefinition.TOPICS)), patterns, written);
    }

    static Subscription of(Collection<String> names, List<Pattern> patterns, List<Topics> written) {
        return new Subscription(
                Stream.concat(
                                names.stream().map(name -> named(name, written)),
                                written.stream()
                                        .filter(topics -> patterns.stream().anyMatch(topics::meets)))
                        .distinct()
                        .toList(),
                List.of());
    }

    /** Returns one topic, with the prefix of the source that writes it. */
    static Topics named(String name, List<Topics> written) {
        return written.stream()
                .filter(topics -> topics.includes(name))
                .max(Comparator.comparingInt(topics -> topics.start().length()))
                .map(topics -> new Topics(name, null, topics.prefix()))
                .orElse(Topics.one(name));
    }

    boolean reads(Topics written) {
        return topics.stream()
                .anyMatch(read -> read.equals(written)
                        || (read.overlaps(written) && (read.isOne() || !excluded.contains(written.regex()))));
    }

    void addTo(SinkDraft draft) {
        Place from = draft.endpoint().at("from");
        if (topics.stream().allMatch(Topics::isOne)) {
            topics.forEach(topic -> draft.add(ConnectorDefinition.TOPICS, topic.start(), from));
            return;
        }
        String exclusion = excluded.isEmpty() ? "" : "(?!(?:" + String.join("|", excluded) + ")$)";
        draft.set(
                ConnectorDefinition.TOPICS_REGEX,
                topics.stream()
                        .map(read -> read.isOne() ? read.regex() : exclusion + read.regex())
                        .collect(Collectors.joining("|")),
                from);
    }
}
