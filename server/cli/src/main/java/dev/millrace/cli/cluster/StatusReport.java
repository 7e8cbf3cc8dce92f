package dev.millrace.cli.cluster;

import dev.millrace.cli.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster.
 *
 * @param activeController null without a quorum
 */
record StatusReport(
        String clusterId,
        @Nullable Integer activeController,
        List<Member> nodes,
        int partitions,
        long underReplicated,
        long withoutLeader)
        implements Report {

    /**
     * @param state up, or down for a node that is fenced or does not answer
     * @param outOfSync the node's replicas that are not in the ISR
     */
    record Member(
            int id,
            String address,
            @Nullable String rack,
            List<String> roles,
            String state,
            long leads,
            long replicas,
            long outOfSync) {}

    @Override
    public List<String> lines() {
        var table =
                new TextTable(List.of("node", "address", "rack", "roles", "state", "leads", "replicas", "out of sync"));
        for (Member node : nodes) {
            table.add(List.of(
                    Integer.toString(node.id()),
                    node.address(),
                    Objects.requireNonNullElse(node.rack(), ""),
                    String.join(",", node.roles()),
                    node.state(),
                    Long.toString(node.leads()),
                    Long.toString(node.replicas()),
                    Long.toString(node.outOfSync())));
        }
        List<String> lines = new ArrayList<>();
        lines.add("cluster " + clusterId + ": "
                + (activeController == null
                        ? "no active controller"
                        : "the active controller is node " + activeController));
        lines.addAll(table.render().lines().toList());
        lines.add("partitions: " + partitions + ", under-replicated: " + underReplicated + ", without a leader: "
                + withoutLeader);
        if (activeController == null) {
            lines.add(
                    "This is one broker's view; its leaders may serve reads only. Start a majority of the controllers.");
        }
        return lines;
    }
}
