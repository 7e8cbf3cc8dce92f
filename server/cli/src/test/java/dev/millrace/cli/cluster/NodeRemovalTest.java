package dev.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's steps on three nodes in this process. */
@Tag("long")
class NodeRemovalTest {
    private static final List<Integer> IDS = List.of(1, 2, 3);

    @TempDir
    Path folder;

    private final int port = FreePorts.firstOf(2 * IDS.size());
    private final Map<Integer, Broker> nodes = new ConcurrentHashMap<>();

    @BeforeEach
    void start() throws Exception {
        onAllNodes(id -> nodes.put(
                id,
                Broker.start(BrokerConfig.parse(Map.of(
                        "node.id",
                        id.toString(),
                        "process.roles",
                        "broker,controller",
                        "log.dirs",
                        folder.resolve("node-" + id).toString(),
                        "listeners",
                        "PLAINTEXT://" + address(id) + ",CONTROLLER://" + controllerAddress(id),
                        "controller.quorum.bootstrap.servers",
                        IDS.stream().map(this::controllerAddress).collect(Collectors.joining(",")),
                        "broker.heartbeat.interval.ms",
                        "100")))));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address(1)))) {
            admin.createTopics(List.of(new NewTopic("orders", 3, (short) 2)))
                    .all()
                    .get();
        }
    }

    @AfterEach
    void stop() {
        onAllNodes(id -> Optional.ofNullable(nodes.get(id)).ifPresent(Broker::close));
    }

    @Test
    void removes_a_node_only_once_it_is_empty_and_stopped() throws Exception {
        awaitNodes("1 up 2", "2 up 2", "3 up 2");
        assertThatThrownBy(() -> NodeRemoval.run(BrokerAccess.of(address(1)), 3))
                .hasMessageContaining("rebalance --without 3");

        Rebalance.run(BrokerAccess.of(address(1)), new RebalanceOptions(null, Set.of(3), 1_000_000, false), line -> {});
        awaitNodes("1 up 3", "2 up 3", "3 up 0");
        assertThatThrownBy(() -> NodeRemoval.run(BrokerAccess.of(address(1)), 3))
                .hasMessageContaining("stop it first");

        nodes.remove(3).close();
        awaitNodes("1 up 3", "2 up 3", "3 down 0");
        NodeRemoval.run(BrokerAccess.of(address(1)), 3);
        awaitNodes("1 up 3", "2 up 3");
    }

    /** @param expected each node's id, state and number of replicas */
    private void awaitNodes(String... expected) {
        await().untilAsserted(() -> assertThat(
                        StatusReport.of(BrokerAccess.of(address(1))).status())
                .satisfies(status -> {
                    assertThat(status.activeController()).isNotNull();
                    assertThat(status.nodes())
                            .map(node -> node.id() + " " + node.state() + " " + node.replicas())
                            .containsExactly(expected);
                }));
    }

    private static void onAllNodes(Consumer<Integer> action) {
        IDS.stream()
                .map(id -> CompletableFuture.runAsync(() -> action.accept(id), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private String address(int id) {
        return "127.0.0.1:" + (port + id - 1);
    }

    private String controllerAddress(int id) {
        return address(IDS.size() + id);
    }
}
