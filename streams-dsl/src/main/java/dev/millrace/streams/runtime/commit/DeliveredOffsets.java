package dev.millrace.streams.runtime.commit;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** The offsets that the brokers have acknowledged to one producer. The producer's own thread records; the stream thread reads. */
public final class DeliveredOffsets {

    private final Map<TopicPartition, AtomicLong> next = new ConcurrentHashMap<>();

    // Acknowledgements come by batch, so most are of the same partition as the one before.
    private TopicPartition lastPartition = new TopicPartition("", -1);
    private AtomicLong last = new AtomicLong();

    void record(RecordMetadata delivered) {
        if (delivered.partition() != lastPartition.partition()
                || !delivered.topic().equals(lastPartition.topic())) {
            lastPartition = new TopicPartition(delivered.topic(), delivered.partition());
            last = of(lastPartition);
        }
        last.lazySet(delivered.offset() + 1);
    }

    /** Returns the offset after the last acknowledged record, or 0. */
    public long next(TopicPartition partition) {
        return of(partition).get();
    }

    /** Returns a copy of the offsets after the last acknowledged records. */
    public Map<TopicPartition, Long> all() {
        var all = new HashMap<TopicPartition, Long>();
        next.forEach((partition, offset) -> all.put(partition, offset.get()));
        return all;
    }

    /** Forgets the records of an earlier task, whose topic may have been created again since. */
    public void reset(TopicPartition partition) {
        of(partition).set(0);
    }

    private AtomicLong of(TopicPartition partition) {
        return next.computeIfAbsent(partition, first -> new AtomicLong());
    }
}
