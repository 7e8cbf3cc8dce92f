package dev.millrace.connect.task;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/**
 * The end of a sink's input, and how far its tasks are from it. No task flushes before all have reached the end: the records
 * of one task may wait for those of another. Thread-safe.
 */
public final class InputEnd {

    enum Reach {
        /** Before the end, or beyond it because the input has grown. */
        READING,
        /** Before the end, and paused by the connector. */
        HELD,
        READ,
        FLUSHED
    }

    private final Map<TopicPartition, Long> offsets;
    private final Map<TopicPartition, Reach> reached = new ConcurrentHashMap<>();

    InputEnd(Map<TopicPartition, Long> offsets) {
        this.offsets = Map.copyOf(offsets);
        offsets.keySet().forEach(partition -> reached.put(partition, Reach.READING));
    }

    Map<TopicPartition, Long> offsets() {
        return offsets;
    }

    /** Notes the state of a partition in its task. */
    public void onPosition(TopicPartition partition, long position, boolean held, boolean flushed) {
        Long end = offsets.get(partition);
        if (end == null) {
            return;
        }
        if (position == end) {
            reached.put(partition, flushed ? Reach.FLUSHED : Reach.READ);
        } else {
            reached.put(partition, held && position < end ? Reach.HELD : Reach.READING);
        }
    }

    /** Returns whether no task has more to read. */
    public boolean isReached() {
        return !reached.containsValue(Reach.READING);
    }

    boolean isFlushed() {
        return reached.values().stream().allMatch(Reach.FLUSHED::equals);
    }
}
