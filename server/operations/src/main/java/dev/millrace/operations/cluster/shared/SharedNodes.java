package dev.millrace.operations.cluster.shared;

import dev.millrace.connect.health.DiskSpace;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.Deadline;
import dev.millrace.operations.cluster.LogSizes;
import dev.millrace.operations.cluster.Snapshot;
import dev.millrace.operations.cluster.nodes.ClusterStatus;
import dev.millrace.operations.cluster.nodes.ClusterView;
import dev.millrace.operations.cluster.nodes.QuorumReplica;
import dev.millrace.operations.cluster.nodes.StatusQuery;
import dev.millrace.operations.cluster.nodes.TroubledPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Owns the snapshots of the nodes. The partitions load separately, since a large cluster takes long for them. Any thread. */
public final class SharedNodes {
    /**
     * The nodes of a cluster.
     *
     * @param counted whether the status has its counts of partitions
     * @param sizeBytes of each broker that answers
     */
    public record Overview(
            ClusterStatus status,
            boolean counted,
            Map<Integer, Long> sizeBytes,
            Map<Integer, DiskSpace> disks,
            List<QuorumReplica> quorum,
            long ageMs) {}

    private final SharedCluster cluster;
    private final Snapshot<ClusterView> nodes;
    private final Snapshot<Map<TopicPartition, TopicPartitionInfo>> partitions;

    /**
     * Creates the snapshots.
     *
     * @param admin only for the nodes: without a quorum, the request about it blocks a connection
     */
    public SharedNodes(SharedCluster cluster, Admin admin) {
        ClusterClient shared = cluster.client();
        var own = new ClusterClient(admin, shared.address(), shared.refusals(), shared.patience());
        this.cluster = cluster;
        this.nodes = cluster.snapshot(() -> StatusQuery.nodes(own));
        this.partitions = cluster.snapshot(shared::partitions);
    }

    /** Returns the nodes; empty while their first answers are awaited. */
    public Optional<Overview> overview(Deadline deadline) {
        nodes.refresh();
        partitions.refresh();
        LogSizes sizes = cluster.sizes(deadline);
        var described = partitions.get(deadline);
        return nodes.get(deadline).map(view -> {
            ClusterStatus status = view.value()
                    .with(described.map(Snapshot.Taken::value).orElse(Map.of()))
                    .status();
            long atMs =
                    Math.min(view.atMs(), described.map(Snapshot.Taken::atMs).orElse(Long.MAX_VALUE));
            return new Overview(
                    status,
                    described.isPresent(),
                    sizes.byBroker(),
                    sizes.disks(),
                    view.value().quorum(),
                    SharedCluster.nowMs() - atMs);
        });
    }

    /** Returns the offline and under-replicated partitions; empty while the first answers are awaited. */
    public Optional<List<TroubledPartition>> troubled(Deadline deadline) {
        nodes.refresh();
        return partitions
                .get(deadline)
                .flatMap(described -> nodes.get(deadline)
                        .map(view -> view.value().with(described.value()).troubled()));
    }
}
