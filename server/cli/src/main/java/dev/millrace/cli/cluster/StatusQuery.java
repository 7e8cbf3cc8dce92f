package dev.millrace.cli.cluster;

import dev.millrace.cli.access.BrokerAccess;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.utils.Utils;

/** Asks a cluster for its state. Needs one running broker, and no quorum. */
public final class StatusQuery {

    private static final int REQUEST_TIMEOUT_MS = 2_000;

    /** A node or quorum that is silent for this time counts as down. */
    private static final int SILENCE_MS = 4_000;

    private final ClusterClient client;

    private StatusQuery(ClusterClient client) {
        this.client = client;
    }

    public static Report run(BrokerAccess cluster) throws InterruptedException {
        try (var client = new ClusterClient(cluster, REQUEST_TIMEOUT_MS)) {
            return status(client);
        }
    }

    static StatusReport status(ClusterClient client) throws InterruptedException {
        return new StatusQuery(client).view().status();
    }

    private ClusterView view() throws InterruptedException {
        var described = client.admin.describeCluster();
        Collection<Node> unfenced = client.get("list the brokers", described.nodes());
        Collection<Node> brokers = client.getUnless(
                        UnsupportedVersionException.class,
                        "list the brokers",
                        client.admin
                                .describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                                .nodes())
                .orElse(unfenced);
        Collection<TopicPartitionInfo> partitions = client.partitions().values();
        Map<Integer, String> answering = roles(unfenced);
        // This request is last: without a quorum it blocks its connection.
        Optional<QuorumInfo> quorum = client.getUnless(
                RetriableException.class,
                "describe the quorum",
                client.admin
                        .describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(SILENCE_MS))
                        .quorumInfo());
        return new ClusterView(
                client.get("read the cluster id", described.clusterId()),
                brokers,
                answering,
                quorum.map(StatusQuery::voters).orElse(Map.of()),
                quorum.map(QuorumInfo::leaderId).orElse(null),
                partitions);
    }

    /** Each broker describes its own settings, so an answer also shows that it runs. */
    private Map<Integer, String> roles(Collection<Node> brokers) throws InterruptedException {
        List<ConfigResource> resources = brokers.stream()
                .map(broker -> new ConfigResource(ConfigResource.Type.BROKER, broker.idString()))
                .toList();
        var responses = client.admin
                .describeConfigs(resources, new DescribeConfigsOptions().timeoutMs(SILENCE_MS))
                .values();
        Map<Integer, String> roles = new HashMap<>();
        for (var response : responses.entrySet()) {
            client.getUnless(RetriableException.class, "describe a broker", response.getValue())
                    .map(config -> Optional.ofNullable(config.get("process.roles"))
                            .map(ConfigEntry::value)
                            .orElse(""))
                    .ifPresent(
                            value -> roles.put(Integer.valueOf(response.getKey().name()), value));
        }
        return roles;
    }

    private static Map<Integer, ClusterView.Voter> voters(QuorumInfo quorum) {
        long leaderNowMs = quorum.voters().stream()
                .mapToLong(voter -> voter.lastFetchTimestamp().orElse(0))
                .max()
                .orElse(0);
        Map<Integer, ClusterView.Voter> voters = new HashMap<>();
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            String address = Optional.ofNullable(quorum.nodes().get(voter.replicaId()))
                    .flatMap(node -> node.endpoints().stream().findFirst())
                    .map(endpoint -> Utils.formatAddress(endpoint.host(), endpoint.port()))
                    .orElse("");
            voters.put(
                    voter.replicaId(),
                    new ClusterView.Voter(
                            address, leaderNowMs - voter.lastFetchTimestamp().orElse(0) < SILENCE_MS));
        }
        return voters;
    }
}
