package dev.millrace.operations.cluster.groups;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The offsets of a partition that a group has not read. The end is exclusive. */
record Unread(Uuid topicId, TopicPartition partition, long from, long end) {
    long size() {
        return Math.max(0, end - from);
    }

    /** Returns at most so many of the last offsets. */
    Unread last(long count) {
        return new Unread(topicId, partition, Math.max(from, end - count), end);
    }
}
