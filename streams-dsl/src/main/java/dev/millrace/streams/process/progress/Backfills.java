package dev.millrace.streams.process.progress;

import dev.millrace.streams.plan.BackfillMark;
import dev.millrace.streams.plan.InternalTopics;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Tells from committed offsets whether the operators that were added to a table have been sent its existing rows. */
public final class Backfills {

    private Backfills() {}

    /** Returns whether all tasks have committed their backfills. A task without offsets has no rows. */
    public static boolean areCommitted(InternalTopics topics, Map<TopicPartition, OffsetAndMetadata> committed) {
        return committed.entrySet().stream().allMatch(offset -> {
            Map<String, Long> numbers = OffsetMetadata.numbers(offset.getValue());
            return marksOf(topics, offset.getKey().topic()).allMatch(mark -> {
                String name = CommittedNumbers.nameOf(topics.changelog(mark.store()), BackfillMark.TAG);
                return numbers.getOrDefault(name, 0L) == mark.version();
            });
        });
    }

    private static Stream<BackfillMark> marksOf(InternalTopics topics, String input) {
        Integer sub = topics.subTopologyOf(input);
        return sub == null
                ? Stream.empty()
                : topics.plan().subTopologies().get(sub).nodes().stream()
                        .flatMap(node -> node.step().backfills().stream());
    }
}
