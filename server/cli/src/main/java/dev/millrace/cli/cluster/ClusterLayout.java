package dev.millrace.cli.cluster;

import dev.millrace.cli.secure.SecuredNode;
import dev.millrace.server.UserError;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the roles, ports and settings of a cluster on one machine. Each node has two consecutive ports, or three
 * if it is secured.
 *
 * @param http null for nodes without HTTP
 */
record ClusterLayout(int nodes, int basePort, @Nullable HttpPorts http, boolean secure) {

    static final ClusterLayout DEFAULT = new ClusterLayout(3, 9092, null, false);

    private static final String HOST = "127.0.0.1";
    private static final int HTTP_DISTANCE = 9404 - 9092;
    private static final int PORT_MAX = 65_535;

    ClusterLayout {
        long end = basePort + (long) portsOfNode(secure) * nodes;
        if (end - 1 > PORT_MAX) {
            throw new UserError(nodes + " nodes from port " + basePort + " need ports above " + PORT_MAX
                    + ": lower --base-port or --nodes");
        }
        if (http != null
                && (http.first() + (long) nodes - 1 > PORT_MAX
                        || (http.first() < end && basePort < http.first() + nodes))) {
            throw new UserError(http.option() + " " + http.first() + ": expected the first of " + nodes
                    + " ports up to " + PORT_MAX + ", apart from the nodes' ports " + basePort + " to " + (end - 1));
        }
    }

    private static int portsOfNode(boolean secure) {
        return secure ? 3 : 2;
    }

    List<Integer> ids() {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    int voters() {
        return new ClusterSize(nodes).voters();
    }

    boolean isVoter(int id) {
        return id <= voters();
    }

    List<Integer> ports(int id) {
        return IntStream.range(brokerPort(id), brokerPort(id + 1))
                .filter(port -> isVoter(id) || port != controllerPort(id))
                .boxed()
                .toList();
    }

    /** Returns the URLs of all nodes, separated by commas; null unless they are of one of these kinds. */
    @Nullable
    String urls(HttpPorts.Kind... kinds) {
        return http == null || !List.of(kinds).contains(http.kind())
                ? null
                : ids().stream().map(id -> url(http, id)).collect(Collectors.joining(","));
    }

    /** Returns null for a node without HTTP. */
    @Nullable
    String url(int id) {
        return http == null ? null : url(http, id);
    }

    /**
     * Adds the first run of free HTTP ports from 9404 on, the port of Strimzi's metrics. The run moves with the base port, so
     * that clusters side by side don't meet. Adds nothing if no run is left.
     */
    ClusterLayout withDefaultHttp(IntPredicate isFree) {
        for (int first = basePort + Math.max(HTTP_DISTANCE, portsOfNode(secure) * nodes);
                first + nodes - 1 <= PORT_MAX;
                first++) {
            if (IntStream.range(first, first + nodes).allMatch(isFree)) {
                return new ClusterLayout(nodes, basePort, new HttpPorts(first, HttpPorts.Kind.HTTP), secure);
            }
        }
        return this;
    }

    private String url(HttpPorts http, int id) {
        return (secure ? "https://" : "http://") + HOST + ":" + http.of(id);
    }

    String address(int id) {
        return HOST + ":" + brokerPort(id);
    }

    String bootstrapServers() {
        return ids().stream().map(this::address).collect(Collectors.joining(","));
    }

    /** Returns the nodes of a secured cluster. */
    List<SecuredNode> securedNodes() {
        return ids().stream()
                .map(id -> new SecuredNode(id, List.of(HOST), settings(id)))
                .toList();
    }

    /** Returns the text of a node's settings file, without the lines for security. */
    String settings(int id) {
        return String.join(
                "\n",
                "# Further settings may be added. They apply from the node's next start.",
                "node.id=" + id,
                "process.roles=" + (isVoter(id) ? "broker,controller" : "broker")
                        + (http == null ? "" : http.furtherRoles() + "\nhttp.listeners=" + url(http, id)),
                "listeners=" + listeners(id),
                "controller.quorum.bootstrap.servers="
                        + ids().stream()
                                .filter(this::isVoter)
                                .map(this::controllerAddress)
                                .collect(Collectors.joining(",")),
                "controller.quorum.auto.join.enable=" + isVoter(id),
                "log.dirs=data",
                new ClusterSize(nodes).replication(),
                "group.initial.rebalance.delay.ms=0\n");
    }

    private String listeners(int id) {
        return secure
                ? SecuredNode.listeners(HOST, brokerPort(id), isVoter(id))
                : "PLAINTEXT://" + address(id) + (isVoter(id) ? ",CONTROLLER://" + controllerAddress(id) : "");
    }

    private String controllerAddress(int id) {
        return HOST + ":" + controllerPort(id);
    }

    private int brokerPort(int id) {
        return basePort + portsOfNode(secure) * (id - 1);
    }

    private int controllerPort(int id) {
        return brokerPort(id) + 1;
    }
}
