package dev.millrace.cli.cluster;

import dev.millrace.server.UserError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the roles, ports and settings of a cluster on one machine. Each node has two consecutive ports.
 *
 * @param schemasPort the port of the first node's schema registry, which those of the others follow; null for no registry
 */
record ClusterLayout(int nodes, int basePort, @Nullable Integer schemasPort) {

    static final ClusterLayout DEFAULT = new ClusterLayout(3, 9092, null);

    private static final String HOST = "127.0.0.1";
    private static final int VOTERS_MAX = 5;
    private static final int REPLICAS_MAX = 3;
    private static final int PORT_MAX = 65_535;

    ClusterLayout {
        if (basePort + 2L * nodes - 1 > PORT_MAX) {
            throw new UserError(nodes + " nodes from port " + basePort + " need ports above " + PORT_MAX
                    + ": lower --base-port or --nodes");
        }
        if (schemasPort != null
                && (schemasPort + (long) nodes - 1 > PORT_MAX
                        || (schemasPort < basePort + 2 * nodes && basePort < schemasPort + nodes))) {
            throw new UserError("--schemas-port " + schemasPort + ": expected the first of " + nodes + " ports up to "
                    + PORT_MAX + ", apart from the nodes' ports " + basePort + " to " + (basePort + 2 * nodes - 1));
        }
    }

    List<Integer> ids() {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    /** Returns an odd number: one more voter would tolerate no further failure. */
    int voters() {
        return Math.min(VOTERS_MAX, nodes % 2 == 0 ? nodes - 1 : nodes);
    }

    boolean isVoter(int id) {
        return id <= voters();
    }

    List<Integer> ports(int id) {
        return isVoter(id) ? List.of(brokerPort(id), controllerPort(id)) : List.of(brokerPort(id));
    }

    Optional<Integer> schemasPort(int id) {
        return Optional.ofNullable(schemasPort).map(first -> first + id - 1);
    }

    private Optional<String> schemaRegistryUrl(int id) {
        return schemasPort(id).map(port -> "http://" + HOST + ":" + port);
    }

    /** Returns the addresses of all nodes' schema registries, separated by commas; null for none. */
    @Nullable
    String schemaRegistryUrls() {
        return schemasPort == null
                ? null
                : ids().stream().flatMap(id -> schemaRegistryUrl(id).stream()).collect(Collectors.joining(","));
    }

    String address(int id) {
        return HOST + ":" + brokerPort(id);
    }

    String bootstrapServers() {
        return ids().stream().map(this::address).collect(Collectors.joining(","));
    }

    /** Returns the text of a node's settings file. */
    String settings(int id) {
        int replicas = Math.min(REPLICAS_MAX, nodes);
        int inSync = Math.max(1, replicas - 1);
        return String.join(
                "\n",
                "# Further settings may be added. They apply from the node's next start.",
                "node.id=" + id,
                "process.roles=" + (isVoter(id) ? "broker,controller" : "broker")
                        + schemaRegistryUrl(id)
                                .map(url -> ",schemas\nhttp.listeners=" + url)
                                .orElse(""),
                "listeners=PLAINTEXT://" + address(id) + (isVoter(id) ? ",CONTROLLER://" + controllerAddress(id) : ""),
                "controller.quorum.bootstrap.servers="
                        + ids().stream()
                                .filter(this::isVoter)
                                .map(this::controllerAddress)
                                .collect(Collectors.joining(",")),
                "controller.quorum.auto.join.enable=" + isVoter(id),
                "log.dirs=data",
                "default.replication.factor=" + replicas,
                "min.insync.replicas=" + inSync,
                "offsets.topic.replication.factor=" + replicas,
                "transaction.state.log.replication.factor=" + replicas,
                "transaction.state.log.min.isr=" + inSync,
                "group.initial.rebalance.delay.ms=0\n");
    }

    private String controllerAddress(int id) {
        return HOST + ":" + controllerPort(id);
    }

    private int brokerPort(int id) {
        return basePort + 2 * (id - 1);
    }

    private int controllerPort(int id) {
        return brokerPort(id) + 1;
    }
}
