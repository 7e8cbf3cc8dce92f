package dev.millrace.cli.cluster;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Counts replicas or leaders per broker, for each topic and in total. */
final class BrokerCounts {

    private record Key(String topic, int broker) {}

    private final Map<Key, Integer> byTopic = new HashMap<>();
    private final Map<Integer, Integer> totals = new HashMap<>();

    void add(String topic, int broker, int count) {
        byTopic.merge(new Key(topic, broker), count, Integer::sum);
        totals.merge(broker, count, Integer::sum);
    }

    /** Orders brokers by the topic's count first: equal totals alone may leave a busy topic on one broker. */
    Comparator<Integer> fewestFirst(String topic) {
        return Comparator.<Integer>comparingInt(broker -> byTopic.getOrDefault(new Key(topic, broker), 0))
                .thenComparingInt(broker -> totals.getOrDefault(broker, 0));
    }
}
