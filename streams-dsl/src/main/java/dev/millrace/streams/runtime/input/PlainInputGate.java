package dev.millrace.streams.runtime.input;

import dev.millrace.streams.process.StreamTask;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Keeps plain events from overtaking the stepped records that were written before them, such as the rows that they look up. It notes the ends of a
 * thread's partitions, and lets the plain ones in up to there when a step includes the stepped ones. The stream thread only.
 */
public final class PlainInputGate {
    private final Consumer<?, ?> consumer;
    private final Map<TopicPartition, StreamTask> stepped = new HashMap<>();
    private final Set<TopicPartition> plain = new HashSet<>();
    private Map<TopicPartition, Long> admitted = Map.of();
    private @Nullable Map<TopicPartition, Long> noted;

    public PlainInputGate(
            Consumer<?, ?> consumer, List<StreamTask> tasks, Set<String> steppedTopics, Set<String> plainTopics) {
        this.consumer = consumer;
        for (StreamTask task : tasks) {
            for (TopicPartition partition : task.partitions()) {
                if (steppedTopics.contains(partition.topic())) {
                    stepped.put(partition, task);
                } else if (plainTopics.contains(partition.topic())) {
                    plain.add(partition);
                }
            }
        }
    }

    /** Adds the limits of the plain partitions to those of a step. The first ends pass at once, since the first step goes to the newest position. */
    public InputLimits addTo(InputLimits step) {
        if (plain.isEmpty() || stepped.isEmpty()) {
            return step;
        }
        admitIfIncluded(step);
        if (noted == null) {
            noted = presentEnds();
            admitIfIncluded(step);
        }
        return new InputLimits(step.isLimited(), step.ends(), admitted);
    }

    private void admitIfIncluded(InputLimits step) {
        Map<TopicPartition, Long> ends = noted;
        if (ends != null
                && (admitted.isEmpty()
                        || ends.entrySet().stream().allMatch(end -> isIncluded(end.getKey(), end.getValue(), step)))) {
            admitted = ends;
            noted = null;
        }
    }

    /** Markers and aborted records may follow the end of a step. */
    private boolean isIncluded(TopicPartition partition, long end, InputLimits step) {
        StreamTask task = stepped.get(partition);
        return task == null
                || step.of(partition) >= end
                || (!task.holdsRecords(partition) && consumer.position(partition) >= end);
    }

    /** Returns null until the consumer knows them all. */
    private @Nullable Map<TopicPartition, Long> presentEnds() {
        var ends = new HashMap<TopicPartition, Long>();
        Stream.concat(stepped.keySet().stream(), plain.stream())
                .forEach(each -> consumer.currentLag(each)
                        .ifPresent(lag -> ends.put(each, consumer.position(each) + Math.max(0, lag))));
        return ends.size() == stepped.size() + plain.size() ? ends : null;
    }
}
