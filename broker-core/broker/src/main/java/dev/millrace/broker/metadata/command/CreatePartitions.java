package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Adds partitions to topics (CreatePartitions, key 37). Each topic succeeds or fails on its own.
 *
 * @param validateOnly validates the request without changing anything
 */
public record CreatePartitions(List<Increase> topics, boolean validateOnly, ResponseCallback<List<Outcome>> callback)
        implements MetadataCommand {

    /**
     * A topic that gets more partitions.
     *
     * @param count the new total number of partitions
     * @param assignments the replicas of each new partition; null if the controller chooses them
     */
    public record Increase(String name, int count, @Nullable List<List<Integer>> assignments) {}

    /**
     * The result for one topic.
     *
     * @param error null on success
     */
    public record Outcome(String name, @Nullable ApiException error) {}
}
