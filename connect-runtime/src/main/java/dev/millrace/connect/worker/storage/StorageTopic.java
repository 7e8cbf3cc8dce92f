package dev.millrace.connect.worker.storage;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A topic that stores the worker's state.
 *
 * @param replicationFactor null for 3 or the number of brokers, whichever is less
 */
public record StorageTopic(
        String name, int partitions, @Nullable Short replicationFactor, Map<String, String> settings) {

    /** Returns another topic with the replicas and the settings of this one. */
    public StorageTopic as(String otherName, int otherPartitions) {
        return new StorageTopic(otherName, otherPartitions, replicationFactor, settings);
    }
}
