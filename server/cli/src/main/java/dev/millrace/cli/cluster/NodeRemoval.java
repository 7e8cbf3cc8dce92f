package dev.millrace.cli.cluster;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.nodes.ClusterStatus;
import dev.millrace.operations.cluster.nodes.StatusQuery;
import dev.millrace.server.UserError;
import java.util.List;
import org.apache.kafka.clients.admin.QuorumInfo;

/** Removes a node's vote and its registration. A second call completes an interrupted one. */
public final class NodeRemoval {
    private static final int REQUEST_TIMEOUT_MS = 5_000;

    private NodeRemoval() {}

    record Removed(int node, List<String> roles) implements Report {
        @Override
        public List<String> lines() {
            return List.of("node " + node + " is removed; it joins again if it is started");
        }
    }

    public static Report run(BrokerAccess cluster, int id) {
        try (ClusterClient client = cluster.client(REQUEST_TIMEOUT_MS)) {
            ClusterStatus.Member node = removable(StatusQuery.status(client), id);
            QuorumInfo quorum = client.get(
                    "describe the quorum",
                    client.admin().describeMetadataQuorum().quorumInfo());
            for (QuorumInfo.ReplicaState voter : quorum.voters()) {
                if (voter.replicaId() == id) {
                    client.get(
                            "remove voter " + id,
                            client.admin()
                                    .removeRaftVoter(id, voter.replicaDirectoryId())
                                    .all());
                }
            }
            if (node.roles().contains("broker")) {
                client.get(
                        "unregister broker " + id,
                        client.admin().unregisterBroker(id).all());
            }
            return new Removed(id, node.roles());
        }
    }

    private static ClusterStatus.Member removable(ClusterStatus status, int id) {
        if (status.activeController() == null) {
            throw new UserError("the cluster has no active controller: start a majority of the controllers");
        }
        ClusterStatus.Member node = status.nodes().stream()
                .filter(member -> member.id() == id)
                .findFirst()
                .orElseThrow(() -> new UserError("the cluster has no node " + id + ": see 'millrace cluster status'"));
        if (node.replicas() > 0) {
            throw new UserError(
                    "node " + id + " has replicas: move them with 'millrace cluster rebalance --without " + id + "'");
        }
        if (node.state().equals("up")) {
            throw new UserError("node " + id + " is running: stop it first");
        }
        return node;
    }
}
