package dev.millrace.rows.contract;

import dev.millrace.rows.contract.batch.ColumnarSinkRecords;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;

/** The services that Millrace's worker adds to the context of a sink task. The defaults are the answers on Kafka Connect. Task's thread only. */
public interface TableSinkContext {

    static TableSinkContext of(SinkTaskContext context) {
        return context instanceof TableSinkContext own ? own : new TableSinkContext() {};
    }

    /** Returns the known ids of the partitions' topics, by name. They tell a sink that stores its offsets when a topic was created again. */
    default Map<String, String> topicIdsOf(Collection<TopicPartition> partitions) {
        return Map.of();
    }

    /** Returns false if a topic is known to lack this partition. */
    default boolean exists(TopicPartition partition) {
        return true;
    }

    /** Returns the end offsets of partitions, as far as they are known. */
    default Map<TopicPartition, Long> endsOf(Set<TopicPartition> partitions) {
        return Map.of();
    }

    /** Returns the partitions of which the connector has committed records. */
    default Set<TopicPartition> begun(Set<TopicPartition> partitions) {
        return Set.of();
    }

    /** Returns the offsets that the worker has committed, as far as they are known. */
    default Map<TopicPartition, Long> committed(Set<TopicPartition> partitions) {
        return Map.of();
    }

    /** Returns the task's topics that come from mirrors, directly or through jobs. Their tables must have all their rows. */
    default Set<String> steppedTopics() {
        return Set.of();
    }

    /** Asks for steps, or else for batches that end at a {@link SourceEvent.Commit} of their mirrors. Returns a live view of the topics that have had such changes. */
    default Set<String> requestWholeTransactions() {
        return Set.of();
    }

    /** Asks for records as {@link ColumnarSinkRecords} wherever they can have that form. Call it in the task's start. */
    default void preferBatches() {}

    /** Returns the step of the present batch, in a sink that has requested whole transactions; null for records without positions. */
    default @Nullable SinkStep step() {
        return null;
    }

    /**
     * Returns the positions in the sources' logs, such as LSNs, that the target shows once it has the records so far: by topic, and then by the
     * mirror's name. Call it outside a step, or in a step's last batch.
     */
    default Map<String, Map<String, String>> logPositions() {
        return Map.of();
    }

    /**
     * Names all topics whose old rows the writer is replacing, in place of those of its last call. One task then gets all partitions of such a
     * topic, and a sink with steps gets its first records in one step. Call it outside a step.
     *
     * @return false if this worker can't tell when a topic is {@link #completed}
     */
    default boolean replace(Set<String> topics) {
        return false;
    }

    /**
     * Returns the replaced topics that the present step completes, even if it has no records. In a sink without steps, an empty batch
     * completes them. A topic is complete at its first position, or else when its sources and jobs have caught up.
     */
    default Set<String> completed() {
        return Set.of();
    }

    /**
     * Reports a row that the target refuses outside a step, in such a sink. After true, the task throws a
     * RetriableException. Once a later record supersedes the row, the worker closes and opens the partitions, and goes on without it.
     */
    default boolean awaitCorrection(SinkRecord refused) {
        return false;
    }

    /**
     * Returns the path of a local folder for state that the task can build again, such as an index; null if the worker has none. It outlasts restarts, and the
     * worker deletes it some time after the task has left.
     */
    default @Nullable String stateFolder() {
        return null;
    }

    default TargetFigures figures() {
        return new TargetFigures();
    }
}
