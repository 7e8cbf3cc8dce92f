package dev.millrace.broker.config;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of the metadata quorum and its controller.
 *
 * @param voters controller.quorum.voters
 * @param addresses controller.quorum.bootstrap.servers, with the id -1; else the voters
 * @param listener the first of controller.listener.names
 * @param autoJoin controller.quorum.auto.join.enable
 * @param raft the settings that kafka-raft reads itself
 * @param snapshotBytes metadata.log.max.record.bytes.between.snapshots
 * @param snapshotIntervalMs metadata.log.max.snapshot.interval.ms; 0 for never
 * @param idleIntervalMs metadata.max.idle.interval.ms; 0 for never
 * @param rebalanceIntervalMs leader.imbalance.check.interval.seconds; 0 without auto.leader.rebalance.enable
 * @param uncleanElectionIntervalMs unclean.leader.election.interval.ms
 */
public record QuorumSettings(
        List<Node> voters,
        List<Node> addresses,
        String listener,
        boolean autoJoin,
        Map<String, Integer> raft,
        long snapshotBytes,
        long snapshotIntervalMs,
        long idleIntervalMs,
        long rebalanceIntervalMs,
        long uncleanElectionIntervalMs) {

    public static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
    static final String VOTERS = "controller.quorum.voters";
    static final String BOOTSTRAP_SERVERS = "controller.quorum.bootstrap.servers";

    private static final Pattern ADDRESS =
            Pattern.compile("(?:(\\d{1,9})@)?(?:\\w+://)?\\[?([\\w.:%-]+?)]?:(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    static QuorumSettings of(BrokerProperties settings, int nodeId, boolean controller) {
        List<Node> voters = nodes(settings, VOTERS);
        List<Node> servers = nodes(settings, BOOTSTRAP_SERVERS);
        if (voters.isEmpty() && servers.isEmpty()) {
            throw new ConfigException(BOOTSTRAP_SERVERS + " is not set, but process.roles, " + AUTO_JOIN
                    + " or the data make this node part of a cluster: list its controllers as HOST:PORT");
        }
        if (!voters.isEmpty() && controller != voters.stream().anyMatch(voter -> voter.id() == nodeId)) {
            throw new ConfigException(VOTERS + "=" + String.join(",", settings.listOf(VOTERS)) + ": "
                    + (controller
                            ? "expected node.id " + nodeId + " before an @, or process.roles without controller"
                            : "node.id " + nodeId + " is a voter; add controller to process.roles"));
        }
        List<String> listeners = settings.listOf("controller.listener.names");
        if (listeners.isEmpty()) {
            throw new ConfigException(
                    "controller.listener.names=: expected the name of the controllers' listener, such as CONTROLLER");
        }
        Map<String, Integer> raft = Stream.of(
                        "append.linger.ms",
                        "election.backoff.max.ms",
                        "election.timeout.ms",
                        "fetch.max.bytes",
                        "fetch.snapshot.max.bytes",
                        "fetch.timeout.ms",
                        "request.timeout.ms",
                        "retry.backoff.ms")
                .map(name -> "controller.quorum." + name)
                .collect(Collectors.toMap(name -> name, settings::intOf));
        long rebalanceMs = TimeUnit.SECONDS.toMillis(settings.longOf("leader.imbalance.check.interval.seconds"));
        return new QuorumSettings(
                voters,
                servers.isEmpty() ? voters : servers,
                listeners.get(0).toUpperCase(Locale.ROOT),
                settings.booleanOf(AUTO_JOIN),
                raft,
                settings.longOf("metadata.log.max.record.bytes.between.snapshots"),
                settings.longOf("metadata.log.max.snapshot.interval.ms"),
                settings.intOf("metadata.max.idle.interval.ms"),
                settings.booleanOf("auto.leader.rebalance.enable") ? rebalanceMs : 0,
                settings.longOf("unclean.leader.election.interval.ms"));
    }

    private static List<Node> nodes(BrokerProperties settings, String name) {
        boolean withId = name.equals(VOTERS);
        List<Node> nodes = new ArrayList<>();
        for (String item : new LinkedHashSet<>(settings.listOf(name))) {
            Matcher address = ADDRESS.matcher(item);
            if (!address.matches()
                    || withId == (address.group(1) == null)
                    || Integer.parseInt(address.group(3)) > PORT_MAX) {
                throw new ConfigException(name + "=" + item + ": expected " + (withId ? "ID@HOST:PORT" : "HOST:PORT"));
            }
            int id = withId ? Integer.parseInt(address.group(1)) : -1;
            if (withId && nodes.stream().anyMatch(node -> node.id() == id)) {
                throw new ConfigException(
                        name + "=" + item + ": two voters have the id " + id + "; give each its node.id");
            }
            nodes.add(new Node(id, address.group(2), Integer.parseInt(address.group(3))));
        }
        return List.copyOf(nodes);
    }

    /** Returns whether the settings name this controller, by its id or its address. */
    public boolean lists(int nodeId, Endpoint own) {
        return Stream.concat(voters.stream(), addresses.stream())
                .anyMatch(node -> node.id() == nodeId || (node.host().equals(own.host()) && node.port() == own.port()));
    }
}
