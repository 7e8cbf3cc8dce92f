package dev.millrace.streams.process;

import org.apache.kafka.common.TopicPartition;

/** Tells whether the broker has more records for a partition whose buffer is empty. */
@FunctionalInterface
public interface InputLag {

    /** For callers that pass in all records at once. */
    InputLag NONE = partition -> false;

    boolean hasMore(TopicPartition partition);

    /** Returns whether the broker has more records, also if the task does not wait for them. */
    default boolean isBehind(TopicPartition partition) {
        return hasMore(partition);
    }

    /** Returns how long to wait for records that the broker does not have yet. */
    default long idleMsMax() {
        return 0;
    }

    /** Returns the number of waiting records above which no more are fetched for a partition. */
    default int bufferedMax() {
        return Integer.MAX_VALUE;
    }

    /** Returns whether rows of the tables that go first are still on their way, so that streams have to wait. */
    default boolean tablesLoading() {
        return false;
    }
}
