package dev.millrace.connect.position;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.position.WriterHistory.State;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** How far a reader has come in its topics. */
public final class ReadEnds {
    private final Set<String> topics;

    /** Tells whether the reader has all records of a topic before these ends. */
    private final BiPredicate<String, TopicEnds> isReached;

    private ReadEnds(Set<String> topics, BiPredicate<String, TopicEnds> isReached) {
        this.topics = topics;
        this.isReached = isReached;
    }

    /** Takes the offsets of one task. Other tasks of its sink may have other partitions of the same topics. */
    public static ReadEnds at(Map<TopicPartition, Long> offsets) {
        Map<String, List<TopicPartition>> partitions =
                offsets.keySet().stream().collect(Collectors.groupingBy(TopicPartition::topic));
        return new ReadEnds(
                partitions.keySet(),
                (topic, ends) -> requireNonNull(partitions.get(topic)).stream()
                        .allMatch(partition -> ends.of(partition) <= requireNonNull(offsets.get(partition))));
    }

    /** Stands for a reader that has yet to read anything. */
    public static ReadEnds atStart(Set<String> topics) {
        return new ReadEnds(topics, (topic, ends) -> ends.of(topic).isEmpty());
    }

    /**
     * Takes a sink's receipts since a {@linkplain Waits request}. A receipt from before its writer's first position does not count, since it may
     * be for topics that have since been created again.
     */
    public static ReadEnds ofReceipts(PositionImage image, String sink, Set<String> topics, long request) {
        return new ReadEnds(topics, (topic, ends) -> {
            long after = Math.max(request, requireNonNull(image.writerOf(topic)).joinedAt);
            return IntStream.range(0, ends.of(topic).size())
                    .mapToObj(partition -> new TopicPartition(topic, partition))
                    .allMatch(partition -> ends.of(partition) <= image.waits.writtenUntil(sink, partition, after));
        });
    }

    Set<String> topics() {
        return topics;
    }

    /** Returns the last state of a writer that the reader has reached in these of its topics; null if none is remembered. */
    @Nullable
    State lastStateOf(WriterHistory writer, Set<String> ofWriter) {
        return writer.lastWithin(ends -> ofWriter.stream().allMatch(topic -> isReached.test(topic, ends)));
    }
}
