package dev.millrace.connect.task;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Recognizes the records that a sink task accepts a second time, as after a rewind. One thread. */
final class DeliveredOffsets {
    private final Map<TopicPartition, Long> highest = new HashMap<>();

    /** Notes accepted records, and returns the number of those that the task has had before. */
    int add(List<ConsumedRecord> records) {
        int repeated = 0;
        for (int index = 0; index < records.size(); ) {
            TopicPartition partition = records.get(index).readFrom();
            long known = highest.getOrDefault(partition, -1L);
            for (; index < records.size() && isIn(partition, records.get(index).position()); index++) {
                long offset = records.get(index).position().offset();
                if (offset > known) {
                    known = offset;
                } else {
                    repeated++;
                }
            }
            highest.put(partition, known);
        }
        return repeated;
    }

    private static boolean isIn(TopicPartition partition, ConsumerRecord<?, ?> record) {
        return record.partition() == partition.partition() && record.topic().equals(partition.topic());
    }
}
