package dev.millrace.broker;

import static dev.millrace.broker.RunningCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which nodes become a cluster. */
@Tag("long")
class ClusterFormationTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<String, String> QUICK_STOP = Map.of("controlled.shutdown.enable", "false");

    @TempDir
    Path folder;

    @Test
    void a_standalone_node_founds_a_cluster_with_all_its_data() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, ORDERS.topic());
        ClientQuotaEntity client = new ClientQuotaEntity(Map.of("client-id", "limited"));
        try (var cluster = new RunningCluster(folder, 3, QUICK_STOP)) {
            Admin admin = cluster.admin;
            Map<String, String> standalone = Map.of("controller.quorum.bootstrap.servers", "");
            cluster.startWith(standalone, 2);
            String clusterId = admin.describeCluster().clusterId().get();
            cluster.createTopic(ORDERS.topic(), Map.of("retention.ms", "-1"), 2);
            cluster.write(ORDERS, List.of("a", "b"));
            admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            client, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)))))
                    .all()
                    .get();
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "billing", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                    .all()
                    .get();
            cluster.stop(2);

            cluster.start(1, 2, 3);

            assertThat(admin.describeCluster().clusterId().get()).isEqualTo(clusterId);
            assertThat(admin.describeConfigs(List.of(topic))
                            .all()
                            .get()
                            .get(topic)
                            .get("retention.ms")
                            .value())
                    .isEqualTo("-1");
            assertThat(admin.listConsumerGroupOffsets("billing")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(ORDERS)
                            .offset())
                    .isEqualTo(1);
            assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .containsKey(client);
            assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("billing");
            // With a reused producer id, these would pass for a retry of the first two.
            cluster.write(ORDERS, List.of("c", "d"));
            admin.alterPartitionReassignments(
                            Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(2, 1, 3)))))
                    .all()
                    .get();
            cluster.awaitIsr(ORDERS, 1, 2, 3);
            cluster.stop(2);
            assertThat(cluster.read(ORDERS, 4)).containsExactly("a", "b", "c", "d");
            assertThatThrownBy(() -> Broker.start(cluster.config(2, standalone)))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("part of a cluster");
        }
    }

    @Test
    void an_operator_adds_and_removes_a_dedicated_controller() throws Exception {
        try (var cluster = new RunningCluster(folder, 1, QUICK_STOP)) {
            Admin admin = cluster.admin;
            cluster.startWith(Map.of("process.roles", "controller"), 1, 2);
            cluster.startWith(
                    Map.of(
                            "controller.quorum.bootstrap.servers",
                            cluster.controllerAddress(1) + "," + cluster.controllerAddress(2)),
                    3);
            Map<Integer, Uuid> directories = new HashMap<>();
            QuorumInfo before = admin.describeMetadataQuorum().quorumInfo().get();
            Stream.concat(before.voters().stream(), before.observers().stream())
                    .forEach(node -> directories.put(node.replicaId(), node.replicaDirectoryId()));

            admin.addRaftVoter(
                            2,
                            directories.get(2),
                            Set.of(new RaftVoterEndpoint(
                                    "CONTROLLER", "127.0.0.1", Utils.getPort(cluster.controllerAddress(2)))))
                    .all()
                    .get();
            admin.removeRaftVoter(1, directories.get(1)).all().get();

            eventually(() -> assertThat(
                            admin.describeMetadataQuorum().quorumInfo().get().leaderId())
                    .isEqualTo(2));
            cluster.stop(1);
            cluster.createTopic(ORDERS.topic(), Map.of(), 3);
            assertThat(admin.describeCluster().nodes().get()).map(Node::id).containsExactly(3);
        }
    }
}
