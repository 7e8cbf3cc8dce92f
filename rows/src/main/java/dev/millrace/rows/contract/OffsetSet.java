package dev.millrace.rows.contract;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/** A set of a sink's records, with one bit for each offset. One thread. */
public final class OffsetSet {
    private static final int PAGE_OFFSETS = 1 << 16;

    private record Page(String topic, int partition, long number) {}

    private final Map<Page, BitSet> pages = new HashMap<>();

    public void add(SinkRecord record) {
        add(record.originalTopic(), record.originalKafkaPartition(), record.originalKafkaOffset());
    }

    public void add(String topic, int partition, long offset) {
        pages.computeIfAbsent(new Page(topic, partition, offset / PAGE_OFFSETS), absent -> new BitSet())
                .set((int) (offset % PAGE_OFFSETS));
    }

    public boolean contains(SinkRecord record) {
        long offset = record.originalKafkaOffset();
        BitSet page =
                pages.get(new Page(record.originalTopic(), record.originalKafkaPartition(), offset / PAGE_OFFSETS));
        return page != null && page.get((int) (offset % PAGE_OFFSETS));
    }
}
