package dev.millrace.connect.task;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;

/** Owns the counts that all tasks of a connector share on one worker. They outlast restarts of the tasks. Thread-safe. */
public final class ConnectorLedger {

    private final Map<String, LongAdder> produced = new ConcurrentHashMap<>();
    private final LongAdder filtered = new LongAdder();
    private final LongAdder setAside = new LongAdder();
    private final Map<TopicPartition, PartitionLedger> partitions = new ConcurrentHashMap<>();
    private final Set<String> emptyTables = ConcurrentHashMap.newKeySet();
    private volatile long compared;
    private final Warnings warnings = new Warnings();
    private final LongAdder restarts = new LongAdder();
    private final ConnectorOrders orders = new ConnectorOrders();

    /**
     * The records that a sink has read from a partition or topic.
     *
     * @param passedOver the offsets that the connector has skipped with a seek
     */
    public record Totals(long read, long filtered, long setAside, long passedOver) {
        Totals plus(Totals other) {
            return new Totals(
                    read + other.read,
                    filtered + other.filtered,
                    setAside + other.setAside,
                    passedOver + other.passedOver);
        }
    }

    void onProduced(String topic, int records) {
        produced.computeIfAbsent(topic, first -> new LongAdder()).add(records);
    }

    void onSourceFiltered(int records) {
        filtered.add(records);
    }

    public void onCompared(long rows) {
        compared = rows;
    }

    /** Returns the rows that a mirror has read for its present comparison. */
    public long compared() {
        return compared;
    }

    /** Notes a record that describes the empty table of a topic. */
    public void onEmptyTable(String topic) {
        emptyTables.add(topic);
    }

    /** Returns how many of the counted records stand for an empty table. */
    public int descriptions() {
        return emptyTables.size();
    }

    /** Returns how many of those tables have had no other record. The result of a query may be empty only at first. */
    public int emptyTables() {
        Map<String, Long> records = produced();
        consumed().forEach((topic, totals) -> records.put(topic, totals.read()));
        return (int) emptyTables.stream()
                .filter(topic -> records.getOrDefault(topic, 0L) <= 1)
                .count();
    }

    public void onSourceSetAside() {
        setAside.increment();
    }

    /** Notes where a sink task starts to read a partition. */
    public void onAssigned(TopicPartition partition, long position) {
        partitions
                .computeIfAbsent(partition, first -> new PartitionLedger(position))
                .onSeek(position);
    }

    public PartitionLedger of(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, first -> new PartitionLedger(0));
    }

    /** Returns the records of a source that the brokers have accepted, by topic. */
    public Map<String, Long> produced() {
        Map<String, Long> byTopic = new HashMap<>();
        produced.forEach((topic, records) -> byTopic.put(topic, records.sum()));
        return byTopic;
    }

    public long sourceFiltered() {
        return filtered.sum();
    }

    public long sourceSetAside() {
        return setAside.sum();
    }

    /** Returns the records of a sink, by topic. */
    public Map<String, Totals> consumed() {
        Map<String, Totals> byTopic = new HashMap<>();
        partitions.forEach((partition, ledger) -> byTopic.merge(partition.topic(), ledger.totals(), Totals::plus));
        return byTopic;
    }

    /** Returns the offset that a sink reads next in a partition; 0 before its first assignment. */
    public long position(TopicPartition partition) {
        PartitionLedger ledger = partitions.get(partition);
        return ledger == null ? 0 : ledger.position();
    }

    /** Counts an automatic restart of the connector or of a task. */
    public void onRestart() {
        restarts.increment();
    }

    public long restarts() {
        return restarts.sum();
    }

    public Warnings warnings() {
        return warnings;
    }

    public ConnectorOrders orders() {
        return orders;
    }
}
