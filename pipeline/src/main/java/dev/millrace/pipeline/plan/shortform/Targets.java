package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Place;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.problem.Text;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the tables, indexes or files of a sink after its topics. */
final class Targets {

    static final String TRANSFORM = "dev.millrace.connector.transforms.TargetName";

    private Targets() {}

    /** @throws PipelineException when two topics would have one target */
    static void addTo(SinkDraft draft) {
        List<Topics> topics = draft.topics();
        Place from = draft.endpoint().at("from");
        clash(topics).ifPresent(message -> {
            throw from.error(message);
        });
        if (topics.stream().allMatch(topic -> topic.isOne() && topic.target().equals(topic.start()))) {
            return;
        }
        String transform = draft.transform("target", TRANSFORM, from);
        String prefixes = topics.stream()
                .map(Topics::prefix)
                .filter(prefix -> !prefix.isEmpty())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .collect(Collectors.joining("|"));
        if (!prefixes.isEmpty()) {
            draft.set(transform + "prefix.regex", prefixes, from);
        }
    }

    /** Returns the message for the first two topics with one target. */
    static Optional<Text> clash(List<Topics> topics) {
        Map<String, Topics> targets = new HashMap<>();
        for (Topics topic : topics) {
            Topics other = topic.isOne() ? targets.put(topic.target().toLowerCase(Locale.ROOT), topic) : null;
            if (other != null && !other.start().equals(topic.start())) {
                return Optional.of(Text.format(
                        "the topics {} and {} would both be written to {}: give each a sink of its own, with {from:} and {table:}",
                        other,
                        topic,
                        topic.target()));
            }
        }
        return Optional.empty();
    }
}
