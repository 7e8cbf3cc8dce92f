package dev.millrace.broker.coordinator.group;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Holds the committed offsets of all groups, and the pending offsets of open transactions (KIP-98).
 *
 * <p>If a plain commit comes after a transactional one for the same partition, it stays when the transaction commits.
 * The order in the log decides, because compaction keeps the last record of a partition.
 */
public final class CommittedOffsets {

    private final OffsetTable committed = new OffsetTable();
    private final Map<Long, OffsetTable> pendingByProducer = new TreeMap<>();
    private final Map<String, Set<Long>> producersByGroup = new HashMap<>();
    private long sequence;

    public @Nullable CommittedOffset get(String groupId, TopicPartition partition) {
        OffsetTable.Entry entry = committed.get(groupId, partition);
        return entry == null ? null : entry.offset();
    }

    /** Passes the committed offsets of a group to {@code consumer}, in the order of topics and partitions. */
    public void forEach(String groupId, BiConsumer<TopicPartition, CommittedOffset> consumer) {
        committed
                .of(groupId)
                .forEach((topic, partitions) -> partitions.forEach(
                        (partition, entry) -> consumer.accept(new TopicPartition(topic, partition), entry.offset())));
    }

    /** Returns whether the partition has a committed or pending offset. */
    public boolean has(String groupId, TopicPartition partition) {
        return committed.get(groupId, partition) != null || isPending(groupId, partition);
    }

    /** Returns whether an open transaction contains offsets of the group. */
    public boolean hasOpenTransaction(String groupId) {
        return producersByGroup.containsKey(groupId);
    }

    /** Returns whether an open transaction contains an offset of the partition. */
    public boolean isPending(String groupId, TopicPartition partition) {
        for (long producerId : producersByGroup.getOrDefault(groupId, Set.of())) {
            OffsetTable pending = pendingByProducer.get(producerId);
            if (pending != null && pending.get(groupId, partition) != null) {
                return true;
            }
        }
        return false;
    }

    /** Returns the partitions with a committed or pending offset. */
    public Set<TopicPartition> partitions(String groupId) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        forEach(groupId, (partition, offset) -> partitions.add(partition));
        for (long producerId : producersByGroup.getOrDefault(groupId, Set.of())) {
            OffsetTable pending = pendingByProducer.get(producerId);
            if (pending != null) {
                pending.of(groupId)
                        .forEach((topic, entries) -> entries.keySet()
                                .forEach(partition -> partitions.add(new TopicPartition(topic, partition))));
            }
        }
        return partitions;
    }

    /** Passes all committed and pending offsets of a topic to {@code consumer}, which may see a partition twice. */
    public void forEachOfTopic(String topic, OffsetConsumer consumer) {
        forEachOfTopic(committed, topic, consumer);
        for (OffsetTable pending : pendingByProducer.values()) {
            forEachOfTopic(pending, topic, consumer);
        }
    }

    private static void forEachOfTopic(OffsetTable table, String topic, OffsetConsumer consumer) {
        for (String groupId : table.groupIds()) {
            table.of(groupId)
                    .getOrDefault(topic, Map.of())
                    .forEach((partition, entry) ->
                            consumer.accept(groupId, new TopicPartition(topic, partition), entry.offset()));
        }
    }

    @FunctionalInterface
    public interface OffsetConsumer {
        void accept(String groupId, TopicPartition partition, CommittedOffset offset);
    }

    public void commit(String groupId, TopicPartition partition, CommittedOffset offset) {
        committed.put(groupId, partition, new OffsetTable.Entry(offset, ++sequence));
    }

    public void commitInTransaction(long producerId, String groupId, TopicPartition partition, CommittedOffset offset) {
        pendingByProducer
                .computeIfAbsent(producerId, id -> new OffsetTable())
                .put(groupId, partition, new OffsetTable.Entry(offset, ++sequence));
        producersByGroup.computeIfAbsent(groupId, id -> new TreeSet<>()).add(producerId);
    }

    /** Removes the committed offset and all pending ones, which are older than the deletion. */
    public void remove(String groupId, TopicPartition partition) {
        committed.remove(groupId, partition);
        for (long producerId : producersByGroup.getOrDefault(groupId, Set.of())) {
            OffsetTable pending = pendingByProducer.get(producerId);
            if (pending != null) {
                pending.remove(groupId, partition);
            }
        }
    }

    public void endTransaction(long producerId, boolean commit) {
        OffsetTable pending = pendingByProducer.remove(producerId);
        if (pending == null) {
            return;
        }
        producersByGroup.values().removeIf(producers -> producers.remove(producerId) && producers.isEmpty());
        if (commit) {
            for (String groupId : pending.groupIds()) {
                pending.of(groupId)
                        .forEach((topic, partitions) -> partitions.forEach(
                                (partition, entry) -> settle(groupId, new TopicPartition(topic, partition), entry)));
            }
        }
    }

    private void settle(String groupId, TopicPartition partition, OffsetTable.Entry entry) {
        OffsetTable.Entry current = committed.get(groupId, partition);
        if (current == null || current.sequence() < entry.sequence()) {
            committed.put(groupId, partition, entry);
        }
    }
}
