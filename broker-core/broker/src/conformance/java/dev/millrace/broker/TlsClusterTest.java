package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.TestAuthority;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs nodes whose listeners all require certificates. */
class TlsClusterTest {

    @TempDir
    Path folder;

    @Test
    void replicates_and_serves_records_with_mutual_tls_everywhere() throws Exception {
        Map<String, String> node =
                new HashMap<>(TestAuthority.TRUSTED.issue("CN=node").settings());
        Map<String, Object> client = new HashMap<>(node);
        client.put("security.protocol", "SSL");
        node.put("listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:SSL");
        node.put("ssl.client.auth", "required");
        List<String> values =
                IntStream.range(0, 300).mapToObj(i -> (i + " ").repeat(i * 5)).toList();

        try (RunningCluster cluster = new RunningCluster(folder, 2, node, client)) {
            cluster.start(1, 2, 3);
            TopicPartition partition = cluster.createTopic("orders", Map.of("min.insync.replicas", "2"), 1, 3);
            cluster.write(partition, values);
            cluster.admin
                    .alterPartitionReassignments(
                            Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(3, 2)))))
                    .all()
                    .get();
            cluster.awaitIsr(partition, 2, 3);

            assertThat(cluster.read(partition, values.size())).isEqualTo(values);
        }
    }
}
