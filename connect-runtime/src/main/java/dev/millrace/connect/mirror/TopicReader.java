package dev.millrace.connect.mirror;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads the committed records of a mirror's topics, one partition at a time. One thread. */
public interface TopicReader {

    /** Returns the end of each partition by its number, past transactions that are still ending; none for a missing topic. */
    List<Long> ends(String topic);

    /** Goes to an offset, or to the beginning if that is later. */
    void seek(TopicPartition partition, long offset);

    /** Returns the next records; none after a short wait. */
    List<ConsumerRecord<byte[], byte[]>> poll();

    long position();
}
