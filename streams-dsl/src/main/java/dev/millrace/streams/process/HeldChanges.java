package dev.millrace.streams.process;

import dev.millrace.streams.state.ChangelogWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes the changelogs of a task. With at-least-once, their records wait here for the {@link dev.millrace.streams.process.schedule.OrderedCommit}. */
public final class HeldChanges {

    /** The heap that a held change takes besides the bytes of key and value. */
    private static final long CHANGE_BYTES = 80;

    private final RecordCollector collector;
    private final int partition;

    /** By the position of the operator in the task. */
    private final NavigableMap<Integer, List<Change>> byOperator = new TreeMap<>();

    private boolean holds;
    private long heapBytes;

    private record Change(String topic, byte[] key, byte @Nullable [] value, long timestampMs) {}

    HeldChanges(RecordCollector collector, int partition) {
        this.collector = collector;
        this.partition = partition;
        this.holds = collector.isAtLeastOnce();
    }

    /**
     * Returns the writer of a changelog.
     *
     * @param position that of the store's operator; operators downstream have higher ones
     */
    ChangelogWriter writer(String topic, int position) {
        Integer operator = position;
        return (key, value, timestampMs) -> {
            if (holds) {
                // A serializer may use its array again.
                hold(operator, new Change(topic, key.clone(), value == null ? null : value.clone(), timestampMs));
            } else {
                collector.send(topic, partition, key, value, timestampMs, null);
            }
        };
    }

    private void hold(Integer operator, Change change) {
        byOperator.computeIfAbsent(operator, first -> new ArrayList<>()).add(change);
        heapBytes += bytesOf(change);
    }

    public long heapBytes() {
        return heapBytes;
    }

    /** Sends the changes of the last operator that has any. Returns false if there is none. */
    public boolean sendLast() {
        Map.Entry<Integer, List<Change>> last = byOperator.pollLastEntry();
        if (last == null) {
            return false;
        }
        for (Change change : last.getValue()) {
            collector.send(change.topic, partition, change.key, change.value, change.timestampMs, null);
            heapBytes -= bytesOf(change);
        }
        return true;
    }

    /** Runs an action whose changes are sent at once. No change may be held, or they would overtake it. */
    public void bypass(Runnable action) {
        boolean held = holds;
        holds = false;
        try {
            action.run();
        } finally {
            holds = held;
        }
    }

    private static long bytesOf(Change change) {
        return CHANGE_BYTES + change.key.length + (change.value == null ? 0 : change.value.length);
    }
}
