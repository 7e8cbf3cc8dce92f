package dev.millrace.operations.cluster.nodes;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster.
 *
 * @param activeController null without a quorum
 */
public record ClusterStatus(
        String clusterId,
        @Nullable Integer activeController,
        List<Member> nodes,
        int partitions,
        long underReplicated,
        long withoutLeader) {

    /**
     * A node.
     *
     * @param state up, or down for a node that is fenced or does not answer
     * @param outOfSync the node's replicas that are not in the ISR
     */
    public record Member(
            int id,
            String address,
            @Nullable String rack,
            List<String> roles,
            String state,
            long leads,
            long replicas,
            long outOfSync) {}
}
