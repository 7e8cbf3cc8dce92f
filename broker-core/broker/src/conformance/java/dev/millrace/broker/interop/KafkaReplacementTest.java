package dev.millrace.broker.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.interop.MixedCluster.Product;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replaces one product by the other and back, node by node, while clients run. Needs {@code -Dkafka.libs=FOLDER}. */
@Tag("chaos")
@Timeout(1200)
@EnabledIfSystemProperty(named = "kafka.libs", matches = ".+")
class KafkaReplacementTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void a_kafka_cluster_with_a_dynamic_quorum_is_replaced_and_returns() throws Exception {
        replace(Product.KAFKA, Product.MILLRACE, false);
    }

    @Test
    void a_kafka_cluster_with_static_voters_is_replaced_and_returns() throws Exception {
        replace(Product.KAFKA, Product.MILLRACE, true);
    }

    @Test
    void a_millrace_cluster_is_replaced_and_returns() throws Exception {
        replace(Product.MILLRACE, Product.KAFKA, true);
    }

    @Test
    @EnabledIfSystemProperty(named = "released.libs", matches = ".+")
    void an_earlier_release_is_upgraded_and_returns() throws Exception {
        replace(Product.RELEASED, Product.MILLRACE, false);
    }

    /** Each product reads the other's records of the group and its states, and the two exchange the coordinator's requests. */
    @Test
    void a_share_group_keeps_its_progress() throws Exception {
        try (var cluster = new MixedCluster(folder, true)) {
            cluster.found(Product.KAFKA);
            try (var queue = new SteadyQueue(cluster)) {
                queue.round("first");
                replace(
                        cluster,
                        cluster.clientOf("shop"),
                        Product.KAFKA,
                        Product.MILLRACE,
                        (product, id) -> queue.round(product + "-" + id));
            }
        }
    }

    @Test
    void a_secured_kafka_cluster_with_acls_is_replaced_and_returns() throws Exception {
        try (var cluster = new MixedCluster(folder, false, true)) {
            cluster.found(Product.KAFKA);
            var access = new AccessChecks(cluster);
            replace(cluster, access.addSteadyUser(), Product.KAFKA, Product.MILLRACE, (product, id) -> {
                access.checkNewUser(product + "." + id);
                if (product == Product.MILLRACE && id == MixedCluster.NODES.size()) {
                    access.checkKafkasTools();
                }
            });
        }
    }

    @ParameterizedTest
    @CsvSource({"KAFKA, MILLRACE", "MILLRACE, KAFKA"})
    void a_new_broker_of_the_other_product_joins_and_leads(Product founder, Product added) throws Exception {
        try (var cluster = new MixedCluster(folder, false)) {
            cluster.found(founder);
            try (var clients = new SteadyClients(cluster.clientOf("shop"))) {
                clients.awaitProgress();
                cluster.addBroker(added);
                var target = Optional.of(new NewPartitionReassignment(List.of(MixedCluster.EXTRA_BROKER, 1, 2)));
                cluster.admin
                        .alterPartitionReassignments(Map.of(new TopicPartition(MixedCluster.TOPIC, 0), target))
                        .all()
                        .get();
                await().atMost(MixedCluster.PATIENCE)
                        .until(() -> cluster.admin
                                .listPartitionReassignments()
                                .reassignments()
                                .get()
                                .isEmpty());
                cluster.awaitInSync();
                clients.awaitProgress();
                assertThat(clients.verify()).isPositive();
            }
        }
    }

    private void replace(Product first, Product second, boolean staticVoters) throws Exception {
        try (var cluster = new MixedCluster(folder, staticVoters)) {
            cluster.found(first);
            replace(
                    cluster,
                    cluster.clientOf("shop"),
                    first,
                    second,
                    (product, id) -> cluster.admin
                            .createTopics(List.of(new NewTopic(product + "-" + id, 1, (short) 3)))
                            .all()
                            .get());
        }
    }

    private interface Check {
        void afterReplacing(Product product, int id) throws Exception;
    }

    private static void replace(
            MixedCluster cluster, Map<String, Object> client, Product first, Product second, Check check)
            throws Exception {
        try (var clients = new SteadyClients(client)) {
            clients.awaitProgress();
            for (Product product : List.of(second, first)) {
                for (int id : MixedCluster.NODES) {
                    cluster.stop(id);
                    cluster.start(id, product);
                    cluster.awaitInSync();
                    check.afterReplacing(product, id);
                    clients.awaitProgress();
                    System.out.printf(
                            "node %d runs %s; node %d is the controller%n", id, product, cluster.activeController());
                }
            }
            System.out.printf("%,d records, each read once%n", clients.verify());
        }
    }
}
