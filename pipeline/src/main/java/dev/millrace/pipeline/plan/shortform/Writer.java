package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A source, job or connector that writes topics.
 *
 * @param topics null if they are not known before it runs
 */
record Writer(Place place, @Nullable List<Topics> topics) {

    private static final Pattern ROUTER =
            Pattern.compile("(?s)transforms\\.[^.]+\\.(type=.*(Router|Topic).*|set=(.*[;\\n])?\\s*topic\\s*=(?!=).*)");

    static Writer ofSource(Place place, SourceEnd type, Map<String, String> config) {
        List<Topics> topics = topicsOf(type, config);
        return new Writer(place, topics.isEmpty() ? null : topics);
    }

    /** Returns none if a transformation may change them. */
    static List<Topics> topicsOf(SourceEnd type, Map<String, String> config) {
        boolean routes = config.entrySet().stream().map(Object::toString).anyMatch(ROUTER.asMatchPredicate());
        return routes ? List.of() : type.topics(config);
    }

    static Writer ofJob(Place place, @Nullable JobTopics topics) {
        return new Writer(
                place,
                topics == null
                        ? null
                        : topics.outputs().stream().sorted().map(Topics::one).toList());
    }

    String name() {
        return place.name();
    }

    List<Topics> known() {
        return topics == null ? List.of() : topics;
    }
}
