package dev.millrace.broker.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/**
 * The settings of a node that belongs to a cluster.
 *
 * @param broker whether process.roles has broker
 * @param controller whether process.roles has controller
 * @param heartbeatIntervalMs broker.heartbeat.interval.ms
 * @param sessionTimeoutMs broker.session.timeout.ms
 * @param registrationTimeoutMs initial.broker.registration.timeout.ms
 * @param controlledShutdown controlled.shutdown.enable
 */
public record ClusterSettings(
        int nodeId,
        boolean broker,
        boolean controller,
        int heartbeatIntervalMs,
        int sessionTimeoutMs,
        int registrationTimeoutMs,
        boolean controlledShutdown,
        String interBrokerListener,
        QuorumSettings quorum,
        ReplicationSettings replication) {

    /** Defaults that differ from Kafka's, mostly for a faster failover. A session still outlasts two heartbeats of an Apache Kafka broker. */
    public static final Map<String, String> DEFAULTS = Map.of(
            "broker.heartbeat.interval.ms", "500",
            "broker.session.timeout.ms", "4500",
            "controller.quorum.append.linger.ms", "1",
            "controller.quorum.election.timeout.ms", "500",
            "controller.quorum.fetch.timeout.ms", "1000",
            "metadata.max.idle.interval.ms", "5000",
            "replica.lag.time.max.ms", "10000",
            "replica.socket.timeout.ms", "5000");

    /** Returns whether the settings describe more than one node that runs on its own. */
    public static boolean describeCluster(BrokerProperties settings, int nodeId) {
        List<String> voters = settings.listOf(QuorumSettings.VOTERS);
        return !settings.listOf("process.roles").containsAll(List.of("broker", "controller"))
                || voters.stream().anyMatch(voter -> !voter.startsWith(nodeId + "@"))
                || settings.listOf(QuorumSettings.BOOTSTRAP_SERVERS).size() > 1
                || settings.booleanOf(QuorumSettings.AUTO_JOIN);
    }

    public static ClusterSettings of(BrokerProperties settings, int nodeId) {
        List<String> roles = settings.listOf("process.roles");
        if (!roles.contains("broker") && !roles.contains("controller")) {
            throw new ConfigException(
                    "process.roles=" + String.join(",", roles) + ": expected broker, controller or both");
        }
        if (settings.booleanOf("remote.log.storage.system.enable")) {
            throw new ConfigException(
                    "remote.log.storage.system.enable=true: this node can't read tiered records; keep such a cluster on Apache Kafka");
        }
        int intervalMs = settings.intOf("broker.heartbeat.interval.ms");
        int sessionMs = settings.intOf("broker.session.timeout.ms");
        if (intervalMs < 1 || intervalMs >= sessionMs) {
            throw new ConfigException("broker.heartbeat.interval.ms=" + intervalMs
                    + ": expected 1 or more, and less than broker.session.timeout.ms=" + sessionMs);
        }
        return new ClusterSettings(
                nodeId,
                roles.contains("broker"),
                roles.contains("controller"),
                intervalMs,
                sessionMs,
                settings.intOf("initial.broker.registration.timeout.ms"),
                settings.booleanOf("controlled.shutdown.enable"),
                interBrokerListener(settings),
                QuorumSettings.of(settings, nodeId, roles.contains("controller")),
                ReplicationSettings.of(settings));
    }

    /** Kafka falls back to the listener with the protocol's name. */
    public static String interBrokerListener(BrokerProperties settings) {
        Object set = settings.optional("inter.broker.listener.name");
        return set == null
                ? settings.textOf("security.inter.broker.protocol")
                : set.toString().toUpperCase(Locale.ROOT);
    }

    /** Returns the default replication factor of internal topics: Kafka's 3, unless the settings list fewer combined nodes. */
    public short internalReplicas() {
        return (short) (controller ? Math.min(3, quorum.addresses().size()) : 3);
    }
}
