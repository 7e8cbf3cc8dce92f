package dev.millrace.connect.task.sink;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides which partitions of a sink task are read: none while the task is paused, else all except those paused by the
 * connector. Task's thread only.
 */
final class PausedPartitions {

    private final Consumer<byte[], byte[]> consumer;

    /** Includes partitions that are away in a rebalance: connectors expect them to come back paused. */
    private final Set<TopicPartition> pausedByConnector = new HashSet<>();

    private Set<TopicPartition> held = Set.of();
    private boolean resting;

    PausedPartitions(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    /**
     * Pauses partitions for the connector.
     *
     * @throws IllegalStateException when a partition is not assigned
     */
    void pause(Collection<TopicPartition> partitions) {
        requireAssigned(partitions);
        pausedByConnector.addAll(partitions);
        apply();
    }

    /**
     * Resumes partitions for the connector.
     *
     * @throws IllegalStateException when a partition is not assigned
     */
    void resume(Collection<TopicPartition> partitions) {
        pausedByConnector.removeAll(partitions);
        requireAssigned(partitions);
        apply();
    }

    private void requireAssigned(Collection<TopicPartition> partitions) {
        if (!consumer.assignment().containsAll(partitions)) {
            throw new IllegalStateException("Of " + partitions + " only " + consumer.assignment() + " are assigned");
        }
    }

    boolean isPausedByConnector(TopicPartition partition) {
        return pausedByConnector.contains(partition);
    }

    /** Pauses the partitions that must wait for the end of a step. */
    void hold(Set<TopicPartition> partitions) {
        if (!held.equals(partitions)) {
            held = Set.copyOf(partitions);
            apply();
        }
    }

    void rest(boolean wanted) {
        resting = wanted;
        apply();
    }

    /** Applies the pauses to a changed assignment. */
    void assigned() {
        pausedByConnector.retainAll(consumer.assignment());
        apply();
    }

    private void apply() {
        Set<TopicPartition> assigned = consumer.assignment();
        if (resting) {
            consumer.pause(assigned);
            return;
        }
        Set<TopicPartition> paused = new HashSet<>(pausedByConnector);
        paused.addAll(held);
        paused.retainAll(assigned);
        Set<TopicPartition> wanted = new HashSet<>(assigned);
        wanted.removeAll(paused);
        consumer.pause(paused);
        consumer.resume(wanted);
    }
}
