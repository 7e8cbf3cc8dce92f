package dev.millrace.streams.process.count;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts records by topic. Any thread. */
public final class TopicCounts {

    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

    public LongAdder of(String topic) {
        LongAdder known = counts.get(topic); // Unlike computeIfAbsent, this never locks.
        return known != null ? known : counts.computeIfAbsent(topic, first -> new LongAdder());
    }

    public long sumWithout(Set<String> topics) {
        return counts.entrySet().stream()
                .filter(count -> !topics.contains(count.getKey()))
                .mapToLong(count -> count.getValue().sum())
                .sum();
    }
}
