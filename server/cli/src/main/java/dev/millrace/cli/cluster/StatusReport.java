package dev.millrace.cli.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.millrace.cli.TextTable;
import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.progress.Figures;
import dev.millrace.connect.health.DiskSpace;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.nodes.ClusterStatus;
import dev.millrace.operations.cluster.nodes.StatusQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The state of a cluster, as the result of a command. */
public record StatusReport(@JsonUnwrapped ClusterStatus status, List<DiskSpace> disks) implements Report {
    public static StatusReport of(BrokerAccess cluster) {
        try (ClusterClient client = cluster.client(StatusQuery.REQUEST_TIMEOUT_MS)) {
            // The status is last: without a quorum it blocks its connection.
            List<DiskSpace> disks = StatusQuery.disks(client);
            return new StatusReport(StatusQuery.status(client), disks);
        }
    }

    @Override
    public List<String> lines() {
        var table = new TextTable(
                "node", "address", "rack", "roles", "state", "leads", "replicas", "out of sync", "disk free");
        for (ClusterStatus.Member node : status.nodes()) {
            table.add(
                    node.id(),
                    node.address(),
                    Objects.requireNonNullElse(node.rack(), ""),
                    String.join(",", node.roles()),
                    node.state(),
                    node.leads(),
                    node.replicas(),
                    node.outOfSync(),
                    freeSpace(node.id()));
        }
        List<String> lines = new ArrayList<>();
        lines.add("cluster " + status.clusterId() + ": "
                + (status.activeController() == null
                        ? "no active controller"
                        : "the active controller is node " + status.activeController()));
        lines.addAll(table.lines());
        lines.add("partitions: " + status.partitions() + ", under-replicated: " + status.underReplicated()
                + ", without a leader: " + status.withoutLeader());
        if (status.activeController() == null) {
            lines.add(
                    "This is one broker's view; its leaders may serve reads only. Start a majority of the controllers.");
        }
        disks.stream()
                .flatMap(disk -> disk.problem().stream())
                .distinct()
                .forEach(problem -> lines.add("warning: " + problem));
        return lines;
    }

    private String freeSpace(int node) {
        return DiskSpace.worst(disks.stream().filter(disk -> disk.node() == node))
                .map(disk -> Figures.bytes(disk.usableBytes()) + " of " + Figures.bytes(disk.totalBytes()))
                .orElse("");
    }
}
