package dev.millrace.streams.process.count;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.TopicPartition;

/** Notes the input that was deleted before an application read it, or that it reads again. Numbers include transaction markers. Thread-safe. */
public final class InputGaps {

    private final Map<String, Long> lost = new ConcurrentSkipListMap<>();
    private final Map<String, Map<Integer, Long>> beginnings = new ConcurrentSkipListMap<>();

    private volatile boolean hasOffsets;
    private volatile boolean hasStateWithoutOffsets;

    /** Notes that the application's group has committed offsets. */
    public void onOffsets() {
        hasOffsets = true;
    }

    /** Notes that a task begins with state of an earlier run. */
    public void onState() {
        if (!hasOffsets) {
            hasStateWithoutOffsets = true;
        }
    }

    /** Notes records after the application's position that are gone. */
    public void onLost(String topic, long records) {
        if (records > 0) {
            lost.merge(topic, records, Long::sum);
        }
    }

    /** Notes the start of a partition that the application has never read. */
    public void onBeginning(TopicPartition partition, long start) {
        if (start > 0) {
            beginnings
                    .computeIfAbsent(partition.topic(), topic -> new ConcurrentSkipListMap<>())
                    .put(partition.partition(), start);
        }
    }

    /** Returns the number of records after the application's position that are gone, by topic. */
    public Map<String, Long> lost() {
        return Collections.unmodifiableMap(lost);
    }

    /** Returns the number of records that were gone before the application's first position, by topic. */
    public Map<String, Long> lostBeginnings() {
        Map<String, Long> records = new TreeMap<>();
        beginnings.forEach((topic, starts) -> starts.values().forEach(start -> records.merge(topic, start, Long::sum)));
        return records;
    }

    /** Returns whether the application may count records twice, since it has kept its state but not its offsets. */
    public boolean hasStateWithoutOffsets() {
        return hasStateWithoutOffsets;
    }
}
