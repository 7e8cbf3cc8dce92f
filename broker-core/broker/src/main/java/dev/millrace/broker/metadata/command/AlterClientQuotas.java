package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/**
 * Changes client quotas (AlterClientQuotas, key 49). Each entity succeeds or fails on its own.
 *
 * @param validateOnly validates the request without changing anything
 */
public record AlterClientQuotas(
        List<Alteration> entities, boolean validateOnly, ResponseCallback<List<Outcome>> callback)
        implements MetadataCommand {

    /** The changes of one entity. */
    public record Alteration(ClientQuotaEntity entity, List<Change> changes) {}

    /** @param value null to remove the quota */
    public record Change(String key, @Nullable Double value) {}

    /** @param error null on success */
    public record Outcome(
            ClientQuotaEntity entity, @Nullable ApiException error) {}
}
