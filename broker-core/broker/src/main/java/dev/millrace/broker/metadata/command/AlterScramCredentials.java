package dev.millrace.broker.metadata.command;

import dev.millrace.broker.statemachine.ResponseCallback;
import java.util.List;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Sets and removes SCRAM credentials (AlterUserScramCredentials, key 51). A request can change each user once; the
 * response has the first error of each user.
 */
public record AlterScramCredentials(List<Change> changes, ResponseCallback<List<Outcome>> callback)
        implements MetadataCommand {

    /**
     * Changes one mechanism of one user.
     *
     * @param credential in Kafka's text format; null to remove it
     * @param fault an error found without looking at the cluster's state; null if there is none
     */
    public record Change(
            String user,
            String mechanism,
            @Nullable String credential,
            @Nullable ApiException fault) {}

    /** @param error null on success */
    public record Outcome(String user, @Nullable ApiException error) {}
}
