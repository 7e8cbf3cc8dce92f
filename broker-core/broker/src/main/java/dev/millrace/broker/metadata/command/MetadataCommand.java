package dev.millrace.broker.metadata.command;

import dev.millrace.broker.metadata.controller.Controller;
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

    /** Fails the command's callback: no decision was made, or the decision may have been lost. */
    void fail(ApiException error);
}
