package dev.millrace.broker.interop;

import dev.millrace.broker.interop.MixedCluster.Product;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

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

    private void replace(Product first, Product second, boolean staticVoters) throws Exception {
        try (var cluster = new MixedCluster(folder, staticVoters)) {
            cluster.found(first);
            try (var clients = new SteadyClients(cluster.bootstrap)) {
                clients.awaitProgress();
                for (Product product : List.of(second, first)) {
                    for (int id : MixedCluster.NODES) {
                        cluster.stop(id);
                        cluster.start(id, product);
                        cluster.awaitInSync();
                        cluster.admin
                                .createTopics(List.of(new NewTopic(product + "-" + id, 1, (short) 3)))
                                .all()
                                .get();
                        clients.awaitProgress();
                        System.out.printf(
                                "node %d runs %s; node %d is the controller%n",
                                id, product, cluster.activeController());
                    }
                }
                System.out.printf("%,d records, each read once%n", clients.verify());
            }
        }
    }
}
