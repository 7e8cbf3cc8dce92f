package dev.millrace.connector.jdbc.source.table;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Estimates the rows that a task has yet to read in its first round. The reading thread writes, and any thread reads. */
public final class RemainingRows {

    private final Map<String, Long> byTopic = new ConcurrentHashMap<>();
    private volatile boolean unknown;

    /** @param rows negative if the table's size is unknown */
    public void expect(String topic, long rows) {
        if (rows < 0) {
            unknown = true;
        } else {
            byTopic.merge(topic, rows, Long::sum);
        }
    }

    public void onSent(String topic, int rows) {
        byTopic.computeIfPresent(topic, (key, left) -> Math.max(0, left - rows));
    }

    /** Returns the estimate, or -1 without one. */
    public long estimate() {
        return unknown || byTopic.isEmpty()
                ? -1
                : byTopic.values().stream().mapToLong(Long::longValue).sum();
    }
}
