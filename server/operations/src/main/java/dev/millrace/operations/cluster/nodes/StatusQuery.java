package dev.millrace.operations.cluster.nodes;

import dev.millrace.connect.health.DiskSpace;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.ClusterException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Asks a cluster for its state. Needs one running broker, and no quorum. */
public final class StatusQuery {
    /** The timeout of an attempt. It leaves time to try other brokers when one is silent. */
    public static final int REQUEST_TIMEOUT_MS = 2_000;

    /** A node or quorum that is silent for this time counts as down. */
    static final int SILENCE_MS = 4_000;

    private StatusQuery() {}

    public static ClusterStatus status(ClusterClient client) {
        Map<TopicPartition, TopicPartitionInfo> partitions = client.partitions();
        return nodes(client).with(partitions).status();
    }

    /** Returns the disks of the brokers that answer. */
    public static List<DiskSpace> disks(ClusterClient client) {
        List<Integer> brokers = client
                .get("list the brokers", client.admin().describeCluster().nodes())
                .stream()
                .map(Node::id)
                .toList();
        var answers = client.admin()
                .describeLogDirs(brokers, new DescribeLogDirsOptions().timeoutMs(SILENCE_MS))
                .descriptions();
        List<DiskSpace> disks = new ArrayList<>();
        new TreeMap<>(answers)
                .forEach((node, answer) -> client.getUnless(ApiException.class, "describe the disks", answer)
                        .ifPresent(dirs -> DiskSpace.of(node, dirs.values()).forEach(disks::add)));
        return disks;
    }

    /** Returns the nodes without their partitions. */
    public static ClusterView nodes(ClusterClient client) {
        Admin admin = client.admin();
        var described = admin.describeCluster();
        Collection<Node> unfenced = client.get("list the brokers", described.nodes());
        Collection<Node> brokers = client.getUnless(
                        UnsupportedVersionException.class,
                        "list the brokers",
                        admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                                .nodes())
                .orElse(unfenced);
        Map<Integer, String> answering = roles(client, unfenced);
        // This request is last: without a quorum it blocks its connection.
        Optional<QuorumInfo> quorum = client.getUnless(
                RetriableException.class,
                "describe the quorum",
                admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(SILENCE_MS))
                        .quorumInfo());
        return new ClusterView(
                client.get("read the cluster id", described.clusterId()),
                brokers,
                answering,
                quorum.map(QuorumReplica::of).orElse(List.of()),
                Map.of());
    }

    /** Each broker describes its own settings, so an answer also shows that it runs. */
    private static Map<Integer, String> roles(ClusterClient client, Collection<Node> brokers) {
        List<ConfigResource> resources = brokers.stream()
                .map(broker -> new ConfigResource(ConfigResource.Type.BROKER, broker.idString()))
                .toList();
        var responses = client.admin()
                .describeConfigs(resources, new DescribeConfigsOptions().timeoutMs(SILENCE_MS))
                .values();
        Map<Integer, String> roles = new HashMap<>();
        for (var response : responses.entrySet()) {
            roles(client, response.getValue())
                    .ifPresent(
                            value -> roles.put(Integer.valueOf(response.getKey().name()), value));
        }
        return roles;
    }

    /** Returns the process.roles of a broker that answers. A refusal is an answer too. */
    private static Optional<String> roles(ClusterClient client, Future<Config> response) {
        try {
            return client.getUnless(RetriableException.class, "describe a broker", response)
                    .map(config -> Optional.ofNullable(config.get("process.roles"))
                            .map(ConfigEntry::value)
                            .orElse(""));
        } catch (ClusterException e) {
            if (e.getCause() instanceof AuthorizationException) {
                return Optional.of("");
            }
            throw e;
        }
    }
}
