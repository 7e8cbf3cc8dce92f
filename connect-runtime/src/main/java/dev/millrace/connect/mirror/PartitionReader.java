package dev.millrace.connect.mirror;

import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads partitions in short steps, between which a task does its other work. One thread. */
public interface PartitionReader {

    /** Passes on the next records from an offset and before an end; none after a short wait. Returns the offset to go on from. */
    long read(TopicPartition partition, long offset, long end, Consumer<ConsumerRecord<byte[], byte[]>> records);
}
