package dev.millrace.connect.mirror;

import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads the records that a topic has at this moment, step by step. */
final class TopicScan {

    private final TopicReader reader;
    private final String topic;
    private final List<Long> ends;
    private int partition = -1;
    private long position;

    TopicScan(TopicReader reader, String topic) {
        this.reader = reader;
        this.topic = topic;
        this.ends = reader.ends(topic);
    }

    /** Returns whether more is left. */
    boolean step(Consumer<ConsumerRecord<byte[], byte[]>> records) {
        if (partition >= 0 && position < ends.get(partition)) {
            position = reader.read(new TopicPartition(topic, partition), position, Long.MAX_VALUE, records);
        } else {
            partition++;
            position = 0;
        }
        return partition < ends.size();
    }
}
