package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.plan.shortform.type.Draft;
import dev.millrace.pipeline.plan.shortform.type.SinkType;
import dev.millrace.streams.plan.OutputKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Makes a sink write a row for each result of a join, and one for each key of a table, whether it appends records or replaces them. */
final class JobOutputs {

    private final Map<String, OutputKeys> keys = new TreeMap<>();

    JobOutputs(Collection<JobTopics> jobs) {
        for (JobTopics job : jobs) {
            job.outputKeys()
                    .forEach((topic, own) -> keys.merge(
                            topic,
                            own,
                            (one, other) -> one == other
                                    ? one
                                    : one.isTable() && other.isTable() ? OutputKeys.REKEYED_TABLE : OutputKeys.GIVEN));
        }
    }

    /**
     * Adds the settings of a sink. Call it before the sink's topics get other names.
     *
     * @return the topics that the sink reads from their beginning at each start
     */
    List<String> addTo(Draft sink, SinkType type, Subscription subscription) {
        List<String> events = topics(OutputKeys.PARTITIONING::equals, subscription);
        if (!events.isEmpty() && type.replacesByKey(sink)) {
            String transform = sink.transform(
                    "key",
                    "dev.millrace.connector.transforms.DropKey",
                    sink.endpoint().place());
            sink.set(transform + "topics", String.join(",", events));
        }
        List<String> tables = topics(OutputKeys::isTable, subscription);
        return !tables.isEmpty() && type.keepLastRows(tables, sink) ? tables : List.of();
    }

    private List<String> topics(Predicate<OutputKeys> wanted, Subscription subscription) {
        return keys.keySet().stream()
                .filter(topic -> wanted.test(keys.get(topic))
                        && subscription.topics().stream().anyMatch(read -> read.includes(topic)))
                .toList();
    }
}
