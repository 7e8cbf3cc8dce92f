package dev.millrace.connect.position;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The end offsets of topics. The positions of a writer share their base, so that each takes memory only for the topics that have changed.
 * Lists are by partition, and have no trailing zeros. A topic has none until its writer has filled it, and then an empty one if it has no records.
 */
record TopicEnds(Map<String, List<Long>> base, Map<String, List<Long>> changed) {
    static final TopicEnds NONE = new TopicEnds(Map.of(), Map.of());

    List<Long> of(String topic) {
        List<Long> ends = changed.get(topic);
        return ends != null ? ends : base.getOrDefault(topic, List.of());
    }

    boolean has(String topic) {
        return changed.containsKey(topic) || base.containsKey(topic);
    }

    long of(TopicPartition partition) {
        return at(of(partition.topic()), partition.partition());
    }

    /** Returns whether a partition of these topics ends earlier here than in the others. */
    boolean isBehind(TopicEnds others, Collection<String> topics) {
        for (String topic : topics) {
            List<Long> own = of(topic);
            List<Long> other = others.of(topic);
            for (int partition = 0; partition < other.size(); partition++) {
                if (at(own, partition) < other.get(partition)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns those of the ends that differ from these. */
    Map<String, List<Long>> differing(Map<String, List<Long>> ends) {
        Map<String, List<Long>> found = new HashMap<>();
        ends.forEach((topic, ofTopic) -> {
            if (!has(topic) || !ofTopic.equals(of(topic))) {
                found.put(topic, ofTopic);
            }
        });
        return found;
    }

    /** Moves the ends in a map forward. It replaces their lists, which earlier positions may share. */
    static void advance(Map<String, List<Long>> ends, Map<TopicPartition, Long> reached) {
        reached.forEach((partition, end) -> {
            List<Long> before = ends.computeIfAbsent(partition.topic(), topic -> List.of());
            if (end > at(before, partition.partition())) {
                List<Long> after = new ArrayList<>(before);
                while (after.size() <= partition.partition()) {
                    after.add(0L);
                }
                after.set(partition.partition(), end);
                ends.put(partition.topic(), after);
            }
        });
    }

    /** Lists the ends of a topic by partition. A topic without records is listed with its first partition. */
    static void addTo(Map<TopicPartition, Long> byPartition, String topic, List<Long> ends) {
        for (int partition = 0; partition < Math.max(1, ends.size()); partition++) {
            byPartition.put(new TopicPartition(topic, partition), at(ends, partition));
        }
    }

    private static long at(List<Long> ends, int partition) {
        return partition < ends.size() ? ends.get(partition) : 0;
    }
}
