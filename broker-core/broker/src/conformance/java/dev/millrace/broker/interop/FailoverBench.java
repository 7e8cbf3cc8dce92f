package dev.millrace.broker.interop;

import dev.millrace.broker.interop.MixedCluster.Product;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Prints the time from kill -9 until every partition acknowledges again, for both products. Needs {@code -Dkafka.libs=FOLDER}. */
@Tag("bench")
@Timeout(1200)
@EnabledIfSystemProperty(named = "kafka.libs", matches = ".+")
class FailoverBench {
    private static final int KILLS = Integer.getInteger("bench.kills", 4);

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void measure(Product product) throws Exception {
        try (var cluster = new MixedCluster(folder, false);
                var producer = SteadyClients.producer(cluster.clientOf("shop"), Map.of("linger.ms", 0))) {
            cluster.found(product);
            for (int kill = 0; kill < KILLS; kill++) {
                SteadyClients.writeRound(producer, "before");
                boolean ofController = kill % 2 == 0;
                int id = ofController
                        ? cluster.activeController()
                        : cluster.activeController() % MixedCluster.NODES.size() + 1;
                long startNs = System.nanoTime();
                cluster.kill(id);
                SteadyClients.writeRound(producer, "after");
                System.out.printf(
                        "%-9s %-18s %5.1f s%n",
                        product,
                        ofController ? "active controller" : "other node",
                        (System.nanoTime() - startNs) / 1e9);
                cluster.start(id, product);
                cluster.awaitInSync();
            }
        }
    }
}
