package dev.millrace.streams.runtime;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/** Tracks the first pass over the topics of global stores, and reports it to the front end. The global thread only. */
final class GlobalLoading {

    /** A partition that is not read to its end yet. */
    private record Unread(long endOffset, long loaded) {}

    private final Consumer<?, ?> consumer;
    private final GlobalState listener;
    private final Map<TopicPartition, Unread> unread = new HashMap<>();

    /** Starts to track the consumer's partitions, up to the given ends. */
    GlobalLoading(Consumer<?, ?> consumer, Map<TopicPartition, Long> ends, GlobalState listener) {
        this.consumer = consumer;
        this.listener = listener;
        ends.forEach((partition, end) -> {
            unread.put(partition, new Unread(end, 0));
            listener.onLoadStart(partition, consumer.position(partition), end);
        });
    }

    /** Notes records that the stores have applied. Returns whether all stores are loaded. */
    boolean advance(ConsumerRecords<?, ?> applied) {
        Map.copyOf(unread).forEach((partition, before) -> {
            var records = applied.records(partition);
            long loaded = before.loaded() + records.size();
            if (!records.isEmpty()) {
                unread.put(partition, new Unread(before.endOffset(), loaded));
                listener.onBatchLoaded(
                        partition, records.get(records.size() - 1).offset(), records.size());
            }
            if (consumer.position(partition) >= before.endOffset()) {
                unread.remove(partition);
                listener.onLoadEnd(partition, loaded);
            }
        });
        return unread.isEmpty();
    }
}
