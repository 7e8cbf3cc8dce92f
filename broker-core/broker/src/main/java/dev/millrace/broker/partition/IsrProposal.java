package dev.millrace.broker.partition;

import dev.millrace.broker.metadata.image.PartitionImage;
import java.util.Map;

/**
 * A leader's request for another ISR (KIP-497).
 *
 * @param basis the state to change; the controller refuses the request if it has a later one
 * @param brokerEpochs the new ISR, with the broker epoch in which each follower has fetched (KIP-903), or -1
 */
public record IsrProposal(Partition partition, PartitionImage basis, Map<Integer, Long> brokerEpochs) {

    /** Reports that the controller has refused the proposal and kept its basis. Any thread. */
    public void onRejected() {
        partition.loop().execute(() -> partition.replication().onRejected(this));
    }
}
