package dev.millrace.streams.runtime;

import dev.millrace.streams.errors.MissingTopicException;
import dev.millrace.streams.process.TaskGraph;
import dev.millrace.streams.process.TaskSetup;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** The global stores of a front end, which a {@link GlobalThread} fills. The global thread only. */
public interface GlobalState extends AutoCloseable {

    /** Returns a new consumer without a group, whose reset policy is {@code earliest}. Any thread. */
    Consumer<byte[], byte[]> newConsumer();

    Set<String> topics();

    /** Returns the failure for a topic that does not exist. */
    default RuntimeException missing(String topic) {
        return new MissingTopicException(
                "Topic '" + topic + "' of a global table does not exist: create it before the start.");
    }

    /** Moves the consumer to the first records that the stores lack, and returns the offsets at which they are loaded. */
    default Map<TopicPartition, Long> resume(Consumer<?, ?> consumer) throws InterruptedException {
        return consumer.endOffsets(consumer.assignment());
    }

    /** Builds the operators that write the stores. Called after {@link #resume}. */
    TaskGraph open(TaskSetup setup);

    default void onLoadStart(TopicPartition partition, long startOffset, long endOffset) {}

    default void onBatchLoaded(TopicPartition partition, long lastOffset, long records) {}

    default void onLoadEnd(TopicPartition partition, long records) {}

    /** Called after each poll, when the stores include all records before the offsets. */
    default void onApplied(Map<TopicPartition, Long> offsets) {}

    @Override
    default void close() {}
}
