package dev.millrace.broker.metadata.command;

import dev.millrace.broker.metadata.controller.Controller;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.errors.ApiException;

/** A request to the {@link Controller}. */
public sealed interface MetadataCommand
        permits CreateTopics,
                DeleteTopics,
                CreatePartitions,
                AlterConfigs,
                AllocateProducerIds,
                RegisterBroker,
                UpdateFeatures,
                AlterClientQuotas,
                AlterScramCredentials,
                CreateAcls,
                DeleteAcls {

    ResponseCallback<?> callback();

    /** Fails the command's callback: no decision was made, or the decision may have been lost. */
    default void fail(ApiException error) {
        callback().fail(error);
    }
}
