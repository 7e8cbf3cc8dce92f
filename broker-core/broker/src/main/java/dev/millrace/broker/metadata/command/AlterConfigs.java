package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Changes configs of topics, brokers, groups and client metrics (IncrementalAlterConfigs, key 44; AlterConfigs, key
 * 33). Each resource succeeds or fails on its own.
 *
 * @param validateOnly validates the request without changing anything
 */
public record AlterConfigs(List<Alteration> resources, boolean validateOnly, ResponseCallback<List<Outcome>> callback)
        implements MetadataCommand {

    /**
     * The changes of one resource.
     *
     * @param replace resets every config that the request does not name to its default, as AlterConfigs does
     */
    public record Alteration(ConfigResource resource, boolean replace, List<Change> changes) {}

    /** How a config changes. */
    public enum Operation {
        SET,
        DELETE,
        /** Adds items to a list. */
        APPEND,
        /** Removes items from a list. */
        SUBTRACT
    }

    /** The change of one config. */
    public record Change(
            String key, Operation operation, @Nullable String value) {}

    /**
     * The result for one resource.
     *
     * @param error null on success
     */
    public record Outcome(ConfigResource resource, @Nullable ApiException error) {}
}
