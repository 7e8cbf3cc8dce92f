package dev.millrace.cli.cluster;

import dev.millrace.cli.secure.Hosts;
import dev.millrace.cli.secure.SecuredNode;
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides the roles, ports and settings of secured nodes on named hosts. A node has three ports from the base port on; a further
 * node on the same host has the next three.
 *
 * @param hosts the names of each node, from node 1 on; others reach it by the first
 */
public record HostLayout(List<List<String>> hosts, int basePort, int httpPort) {

    public static final int BASE_PORT = 9092;
    public static final int HTTP_PORT = 8083;

    private static final int PORTS = 3;
    private static final int PORT_MAX = 65_535;

    public HostLayout {
        List<String> first = hosts.stream().map(names -> names.get(0)).toList();
        if (first.stream().map(Hosts::isLoopback).distinct().count() > 1) {
            throw new UserError(
                    "other machines can't reach a node by a loopback address: give each node its host's name");
        }
        long crowd =
                first.stream()
                        .collect(Collectors.groupingBy(HostLayout::machine, Collectors.counting()))
                        .values()
                        .stream()
                        .reduce(0L, Math::max);
        long baseEnd = basePort + PORTS * crowd;
        long httpEnd = httpPort + crowd;
        if (Math.max(baseEnd, httpEnd) > PORT_MAX + 1 || (httpPort < baseEnd && basePort < httpEnd)) {
            throw new UserError("the ports " + basePort + " to " + (baseEnd - 1) + " and " + httpPort + " to "
                    + (httpEnd - 1) + " must be apart and at most " + PORT_MAX + ": change --base-port or --http-port");
        }
    }

    private static String machine(String host) {
        return Hosts.isLoopback(host) ? "localhost" : host;
    }

    /** Returns the nodes of a new cluster, without the settings for security. */
    public List<SecuredNode> nodes() {
        var size = new ClusterSize(hosts.size());
        String quorum = IntStream.rangeClosed(1, size.voters())
                .mapToObj(id -> Hosts.withPort(host(id), port(id) + 1))
                .collect(Collectors.joining(","));
        List<SecuredNode> nodes = new ArrayList<>();
        for (int id = 1; id <= hosts.size(); id++) {
            var text = new StringBuilder("# This node. Without the role connect, it runs no connectors and jobs.\n");
            own(id, id, id <= size.voters()).forEach((key, value) -> text.append(key + "=" + value + "\n"));
            text.append("\n# The cluster.\ncontroller.quorum.bootstrap.servers=" + quorum + "\n" + size.replication()
                    + "\n");
            nodes.add(new SecuredNode(id, hosts.get(id - 1), text.toString()));
        }
        return nodes;
    }

    /** Returns the settings in which the last node, a broker with this id, differs from the others. */
    public Map<String, String> ownOfLast(int id) {
        return own(hosts.size(), id, false);
    }

    private Map<String, String> own(int position, int id, boolean voter) {
        String host = host(position);
        boolean local = Hosts.isLoopback(host);
        Map<String, String> own = new LinkedHashMap<>();
        own.put("node.id", Integer.toString(id));
        own.put("process.roles", voter ? "broker,controller,connect" : "broker,connect");
        own.put("listeners", SecuredNode.listeners(local ? host : "", port(position), voter));
        own.put("advertised.listeners", SecuredNode.listeners(host, port(position), voter));
        own.put("controller.quorum.auto.join.enable", Boolean.toString(voter && hosts.size() > 1));
        own.put("http.listeners", "https://" + Hosts.withPort(local ? host : "0.0.0.0", httpPort + before(position)));
        own.put("connect.rest.advertised.host.name", host);
        own.put("log.dirs", hosts.size() == 1 ? "data" : "data-" + id);
        return own;
    }

    private String host(int position) {
        return hosts.get(position - 1).get(0);
    }

    private int port(int position) {
        return basePort + PORTS * before(position);
    }

    /** Returns the number of earlier nodes on the same machine. */
    private int before(int position) {
        return (int) IntStream.range(1, position)
                .filter(earlier -> machine(host(earlier)).equals(machine(host(position))))
                .count();
    }
}
