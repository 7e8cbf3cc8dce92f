package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.testing.TestAuthority;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A controller and two brokers whose listeners all require certificates. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class TlsClusterTest {

    private RunningCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) {
        Map<String, String> node =
                new HashMap<>(TestAuthority.TRUSTED.issue("CN=node").settings());
        Map<String, Object> client = new HashMap<>(node);
        client.put("security.protocol", "SSL");
        node.put("listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:SSL");
        node.put("ssl.client.auth", "required");
        cluster = new RunningCluster(folder, 1, node, client);
        cluster.startWith(Map.of("process.roles", "controller"), 1);
        cluster.start(2, 3);
    }

    @AfterAll
    void stop() {
        cluster.stop(2, 3);
        cluster.close();
    }

    @Test
    void records_pass_from_a_producer_over_all_replicas_to_a_consumer() throws Exception {
        List<String> values =
                IntStream.range(0, 300).mapToObj(i -> (i + " ").repeat(i * 5)).toList();
        TopicPartition partition = cluster.createTopic("orders", Map.of("min.insync.replicas", "2"), 2, 3);

        cluster.write(partition, values);

        assertThat(cluster.read(partition, values.size())).isEqualTo(values);
    }

    @Test
    void a_broker_refuses_a_new_certificate_that_the_other_brokers_would_not_trust() {
        String foreign = TestAuthority.FOREIGN.issue("CN=node").pem().toString();

        assertThatThrownBy(() ->
                        DynamicTlsTest.set(cluster.admin, 2, "listener.name.plaintext.ssl.keystore.location", foreign))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("add the issuer of the own certificate to the trust store");
    }
}
