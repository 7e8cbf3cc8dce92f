package dev.millrace.broker;

import static dev.millrace.broker.RunningCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Three voters and a fourth broker, with real clients. Each test leaves all of them running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class ClusterTest {
    private static final List<String> VALUES =
            IntStream.range(0, 300).mapToObj(i -> i + "x".repeat(1000)).toList();
    private static final Map<String, String> TWO_IN_SYNC = Map.of("min.insync.replicas", "2");
    private static final String FIRST_SEGMENT = "00000000000000000000.log";

    private RunningCluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path folder) {
        cluster = new RunningCluster(
                folder,
                3,
                Map.of(
                        "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector",
                        "replica.fetch.max.bytes", "50000",
                        "metadata.log.max.record.bytes.between.snapshots", "1000"));
        admin = cluster.admin;
        cluster.start(1, 2, 3, 4);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void the_listed_controllers_vote_and_other_brokers_observe() {
        eventually(() -> {
            QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
            assertThat(quorum.voters()).map(QuorumInfo.ReplicaState::replicaId).containsExactlyInAnyOrder(1, 2, 3);
            assertThat(quorum.observers())
                    .map(QuorumInfo.ReplicaState::replicaId)
                    .contains(4);
        });
    }

    @Test
    void all_replicas_have_the_same_bytes_after_the_acknowledgement() throws Exception {
        TopicPartition partition =
                cluster.createTopic("same", Map.of("min.insync.replicas", "3", "flush.messages", "1"), 4, 1, 2);

        cluster.write(partition, VALUES);

        assertThat(segment(4, partition))
                .isNotEmptyFile()
                .hasSameBinaryContentAs(segment(1, partition))
                .hasSameBinaryContentAs(segment(2, partition));
    }

    @Test
    void transactions_and_offsets_survive_a_rolling_restart() throws Exception {
        TopicPartition one = cluster.createTopic("rolling-one", TWO_IN_SYNC, 1, 2, 3);
        TopicPartition two = cluster.createTopic("rolling-two", TWO_IN_SYNC, 2, 3, 4);
        try (var producer = cluster.producer(Map.of("transactional.id", "rolling"));
                var member = cluster.consumer(Map.of("group.id", "rolling"))) {
            producer.initTransactions();
            for (int node = 1; node <= 3; node++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(one.topic(), "before " + node))
                        .get();
                cluster.stop(node);
                producer.send(new ProducerRecord<>(two.topic(), "after " + node))
                        .get();
                producer.sendOffsetsToTransaction(Map.of(one, new OffsetAndMetadata(node)), member.groupMetadata());
                if (node == 2) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
                cluster.start(node);
                awaitAllInSync();
                assertThat(member.committed(Set.of(one)).get(one).offset()).isEqualTo(node == 2 ? 1 : node);
            }
        }

        assertThat(cluster.read(one, 2)).containsExactly("before 1", "before 3");
        assertThat(cluster.read(two, 2)).containsExactly("after 1", "after 3");
        admin.electLeaders(ElectionType.PREFERRED, Set.of(two)).partitions().get();
        eventually(() -> assertThat(cluster.describe(two).leader().id()).isEqualTo(2));
    }

    @Test
    void a_voter_with_a_new_disk_copies_everything_and_votes_again() throws Exception {
        TopicPartition partition = cluster.createTopic("new-disk", TWO_IN_SYNC, 3, 1, 2);
        cluster.write(partition, VALUES);
        assertThat(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(101)))
                        .lowWatermarks()
                        .get(partition)
                        .get()
                        .lowWatermark())
                .isEqualTo(101);

        cluster.stop(3);
        Utils.delete(cluster.directory(3).toFile());
        cluster.start(3);
        awaitAllInSync();
        admin.electLeaders(ElectionType.PREFERRED, Set.of(partition))
                .partitions()
                .get();

        eventually(() -> assertThat(cluster.describe(partition).leader().id()).isEqualTo(3));
        assertThat(cluster.read(partition, 199)).isEqualTo(VALUES.subList(101, 300));
        eventually(() -> assertThat(
                        admin.describeMetadataQuorum().quorumInfo().get().voters())
                .hasSize(3)
                .anySatisfy(voter -> assertThat(cluster.directory(3).resolve("meta.properties"))
                        .content()
                        .contains(voter.replicaDirectoryId().toString())));
    }

    @Test
    void a_throttled_reassignment_waits_until_the_limit_is_lifted() throws Exception {
        TopicPartition partition =
                cluster.createTopic("moving", Map.of("follower.replication.throttled.replicas", "0:4"), 1, 2);
        cluster.write(partition, VALUES);
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "4");
        set(broker, "follower.replication.throttled.rate", "100");

        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(4, 2)))))
                .all()
                .get();
        eventually(() -> assertThat(segment(4, partition)).isNotEmptyFile());
        assertThat(cluster.read(partition, 300)).isEqualTo(VALUES);
        assertThat(admin.listPartitionReassignments().reassignments().get()).containsKey(partition);
        set(broker, "follower.replication.throttled.rate", "100000000");

        cluster.awaitIsr(partition, 4, 2);
        eventually(() -> assertThat(segment(1, partition)).doesNotExist());
        assertThat(cluster.read(partition, 300)).isEqualTo(VALUES);
    }

    @Test
    void a_consumer_reads_from_the_replica_in_its_rack() throws Exception {
        TopicPartition partition = cluster.createTopic("closest", TWO_IN_SYNC, 1, 2, 3);
        cluster.write(partition, VALUES);

        try (var consumer = cluster.consumer(Map.of("client.rack", "rack-3"))) {
            consumer.assign(List.of(partition));

            assertThat(RunningCluster.poll(consumer, 300)).isEqualTo(VALUES);
            assertThat(consumer.metrics().values())
                    .filteredOn(metric -> metric.metricName().name().equals("preferred-read-replica"))
                    .map(Metric::metricValue)
                    .containsExactly(3);
        }
    }

    @Test
    void without_a_majority_reads_go_on_and_writes_are_refused() throws Exception {
        TopicPartition led = cluster.createTopic("led", TWO_IN_SYNC, 3, 1, 2);
        TopicPartition followed = cluster.createTopic("followed", TWO_IN_SYNC, 2, 3, 1);
        cluster.write(followed, VALUES);
        cluster.write(led, VALUES);
        cluster.stop(4);
        cluster.stop(2);
        cluster.startWith(Map.of("controlled.shutdown.enable", "false"), 2);
        cluster.awaitIsr(followed, 1, 2, 3);
        cluster.awaitIsr(led, 1, 2, 3);
        admin.electLeaders(ElectionType.PREFERRED, Set.of(followed))
                .partitions()
                .get();
        cluster.stop(1);
        // Node 2 leaves as a leader, and takes the majority with it.
        cluster.stop(2);

        assertThat(cluster.read(led, 300)).isEqualTo(VALUES);
        assertThat(cluster.read(followed, 300)).isEqualTo(VALUES);
        try (var producer = cluster.producer(Map.of("retries", 0, "enable.idempotence", false))) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>(led.topic(), "refused"))
                            .get())
                    .hasMessageContaining("in-sync replicas");
        }

        cluster.start(1, 2, 4);
        awaitAllInSync();
        cluster.write(followed, List.of("later"));
        assertThat(cluster.read(followed, 301)).hasSize(301).endsWith("later");
    }

    @Test
    void the_leaders_on_a_failed_disk_move_to_other_brokers(@TempDir Path second) throws Exception {
        cluster.startWith(Map.of("log.dirs", cluster.directory(5) + "," + second), 5);
        TopicPartition healthy = cluster.createTopic("first-disk", Map.of(), 5, 1);
        TopicPartition affected = cluster.createTopic("second-disk", Map.of(), 5, 1);
        cluster.write(affected, VALUES);

        Utils.delete(second.toFile());
        // DeleteRecords has to write a file, which reveals the failure at once.
        admin.deleteRecords(Map.of(affected, RecordsToDelete.beforeOffset(1)))
                .all()
                .get();

        cluster.awaitIsr(affected, 1);
        assertThat(cluster.describe(healthy).leader().id()).isEqualTo(5);
        assertThat(cluster.read(affected, 299)).isEqualTo(VALUES.subList(1, 300));
        admin.deleteTopics(List.of(healthy.topic(), affected.topic())).all().get();
        cluster.stop(5);
        admin.unregisterBroker(5).all().get();
    }

    @Test
    void administrative_requests_reach_the_controller() throws Exception {
        admin.createTopics(List.of(new NewTopic("managed", 2, (short) 3))).all().get();
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "managed");
        ClientQuotaEntity client = new ClientQuotaEntity(Map.of("client-id", "limited"));

        admin.createPartitions(Map.of("managed", NewPartitions.increaseTo(3)))
                .all()
                .get();
        set(topic, "retention.ms", "1234567");
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        client, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)))))
                .all()
                .get();

        eventually(() -> {
            assertThat(cluster.describe(new TopicPartition("managed", 2)).replicas())
                    .hasSize(3);
            assertThat(admin.describeConfigs(List.of(topic))
                            .all()
                            .get()
                            .get(topic)
                            .get("retention.ms")
                            .value())
                    .isEqualTo("1234567");
            assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .containsKey(client);
        });
        assertThatThrownBy(() -> set(topic, "retention.ms", "soon"))
                .hasCauseInstanceOf(InvalidConfigurationException.class);
        assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("wide", 1, (short) 5)))
                        .all()
                        .get())
                .hasCauseInstanceOf(InvalidReplicationFactorException.class);
        admin.deleteTopics(List.of("managed")).all().get();
        eventually(() -> assertThat(admin.listTopics().names().get()).doesNotContain("managed"));
    }

    @Test
    void a_second_broker_with_a_used_id_is_refused(@TempDir Path other) {
        BrokerConfig twin = cluster.config(
                5,
                Map.of("node.id", "4", "log.dirs", other.toString(), "initial.broker.registration.timeout.ms", "200"));

        assertThatThrownBy(() -> Broker.start(twin))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("another running broker has this id");
    }

    @Test
    void the_data_of_another_standalone_node_is_refused_and_stays_usable(@TempDir Path other) throws Exception {
        Map<String, String> own = Map.of("node.id", "5", "log.dirs", other.toString());
        try (var standalone = RunningBroker.in(other, own)) {
            standalone.createTopic("kept", 1);
        }

        assertThatThrownBy(() -> Broker.start(cluster.config(5, own)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("join with empty directories");

        try (var standalone = RunningBroker.in(other, own)) {
            assertThat(standalone.admin().listTopics().names().get()).contains("kept");
        }
    }

    private void awaitAllInSync() {
        eventually(() -> assertThat(admin.describeTopics(admin.listTopics(new ListTopicsOptions().listInternal(true))
                                .names()
                                .get())
                        .allTopicNames()
                        .get()
                        .values())
                .flatMap(TopicDescription::partitions)
                .allSatisfy(partition -> assertThat(partition.isr()).hasSameSizeAs(partition.replicas())));
    }

    private void set(ConfigResource resource, String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private Path segment(int node, TopicPartition partition) {
        return cluster.directory(node).resolve(partition.toString()).resolve(FIRST_SEGMENT);
    }
}
