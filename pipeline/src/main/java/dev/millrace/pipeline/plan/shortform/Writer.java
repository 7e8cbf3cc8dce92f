package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.rows.contract.end.Topics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A source, job or connector that writes topics.
 *
 * @param topics null if they are not known before it runs
 */
record Writer(Place place, @Nullable List<Topics> topics) {

    static Writer ofSource(Place place, List<Topics> topics) {
        return new Writer(place, topics.isEmpty() ? null : topics);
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
