package dev.millrace.streams.kafka;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.StateRestoreListener;

/** Tracks the first pass over the topics of global stores, and reports it as their restoration. The global thread only. */
final class GlobalLoading {

    /** A partition that is not read to its end yet. */
    private record Unread(String store, long endOffset, long restored) {}

    private final Consumer<?, ?> consumer;
    private final StateRestoreListener listener;
    private final Map<TopicPartition, Unread> unread = new HashMap<>();

    /** Starts to track the consumer's partitions, up to their present ends. */
    GlobalLoading(Consumer<?, ?> consumer, Map<String, String> topicsByStore, StateRestoreListener listener) {
        this.consumer = consumer;
        this.listener = listener;
        var stores = new HashMap<String, String>();
        topicsByStore.forEach((store, topic) -> stores.put(topic, store));
        consumer.endOffsets(consumer.assignment()).forEach((partition, end) -> {
            String store = stores.getOrDefault(partition.topic(), partition.topic());
            unread.put(partition, new Unread(store, end, 0));
            listener.onRestoreStart(partition, store, consumer.position(partition), end);
        });
    }

    /** Notes records that the stores have applied. Returns whether all stores are loaded. */
    boolean advance(ConsumerRecords<?, ?> applied) {
        Map.copyOf(unread).forEach((partition, before) -> {
            var records = applied.records(partition);
            long restored = before.restored() + records.size();
            if (!records.isEmpty()) {
                unread.put(partition, new Unread(before.store(), before.endOffset(), restored));
                listener.onBatchRestored(
                        partition,
                        before.store(),
                        records.get(records.size() - 1).offset(),
                        records.size());
            }
            if (consumer.position(partition) >= before.endOffset()) {
                unread.remove(partition);
                listener.onRestoreEnd(partition, before.store(), restored);
            }
        });
        return unread.isEmpty();
    }
}
