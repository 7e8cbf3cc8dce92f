package dev.millrace.broker.metadata.command;

import dev.millrace.broker.metadata.image.ProducerIdBlock;
import dev.millrace.broker.statemachine.ResponseCallback;

/** Allocates a block of unused producer ids to a broker (AllocateProducerIds, key 67). */
public record AllocateProducerIds(int brokerId, ResponseCallback<ProducerIdBlock> callback)
        implements MetadataCommand {}
