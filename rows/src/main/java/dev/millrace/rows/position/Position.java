package dev.millrace.rows.position;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * A state that the sources have had. The records before these offsets make up that state, in mirrored and computed topics alike.
 *
 * @param number orders the positions of a group of workers. It grows, with gaps
 * @param ends the offset after the state's last record or marker, for the partitions that were asked for. A reader is there when it has
 *     processed all records before that offset, and its consumer has reached it
 * @param sources the ends of the mirrored partitions from which this state follows
 */
public record Position(long number, Map<TopicPartition, Long> ends, Map<TopicPartition, Long> sources) {
    /** Returns 0 for a partition of which nothing may be read. */
    public long endOf(TopicPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }
}
