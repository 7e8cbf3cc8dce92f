package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Changes feature levels, all of them or none (UpdateFeatures, key 57).
 *
 * @param validateOnly validates the request without changing anything
 */
public record UpdateFeatures(List<Change> changes, boolean validateOnly, ResponseCallback<Outcome> callback)
        implements MetadataCommand {

    /** The upgrade type that the operator allows. */
    public enum Direction {
        UPGRADE,
        SAFE_DOWNGRADE,
        UNSAFE_DOWNGRADE,
        UNKNOWN
    }

    /** The change of one feature. */
    public record Change(String feature, short level, Direction direction) {}

    /** @param error null on success */
    public record Outcome(@Nullable ApiException error) {}
}
