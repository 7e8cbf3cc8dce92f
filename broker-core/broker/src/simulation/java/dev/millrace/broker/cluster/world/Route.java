package dev.millrace.broker.cluster.world;

import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The way of a request or a response between two hosts.
 *
 * @param port the server's port, in both directions
 */
public record Route(int from, int to, int port, ApiKeys key) {
    /** The host of all clients. The host of a node has the node's id. */
    public static final int CLIENTS = 0;

    public static final int BROKER_PORT = 9092;
    public static final int CONTROLLER_PORT = 9093;
    private static final String HOST_PREFIX = "node";

    public static String hostName(int host) {
        return HOST_PREFIX + host;
    }

    static int hostOf(Node address) {
        return Integer.parseInt(address.host().substring(HOST_PREFIX.length()));
    }

    Route back() {
        return new Route(to, from, port, key);
    }

    /** Returns whether the route connects this node with another node. */
    public boolean crosses(int node) {
        return (from == node) != (to == node) && from != CLIENTS && to != CLIENTS;
    }

    /** Returns whether a leader needs the route for its followers or its session. Writes and markers take other routes. */
    public boolean sustainsLeader(int node) {
        return crosses(node) && (key == ApiKeys.FETCH || port == CONTROLLER_PORT);
    }

    @Override
    public String toString() {
        return from + ">" + to + ":" + port + " " + key;
    }
}
