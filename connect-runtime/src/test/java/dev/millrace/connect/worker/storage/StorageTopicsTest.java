package dev.millrace.connect.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates storage topics on a cluster of two brokers, of which only the first is a controller. */
@Tag("long")
class StorageTopicsTest {
    @TempDir
    Path folder;

    private final String controller = "127.0.0.1:" + FreePorts.firstOf(1);
    private @Nullable Broker second;

    private Broker start(int id) {
        return Broker.start(BrokerConfig.parse(Map.of(
                "node.id",
                Integer.toString(id),
                "process.roles",
                id == 1 ? "broker,controller" : "broker",
                "listeners",
                "PLAINTEXT://127.0.0.1:0" + (id == 1 ? ",CONTROLLER://" + controller : ""),
                "controller.quorum.bootstrap.servers",
                controller,
                "controller.quorum.auto.join.enable",
                Boolean.toString(id == 1),
                "offsets.topic.replication.factor",
                "2",
                "offsets.topic.num.partitions",
                "1",
                "log.dirs",
                folder.resolve("node-" + id).toString())));
    }

    @AfterEach
    void stopSecond() {
        if (second != null) {
            second.close();
            second = null;
        }
    }

    private static void assertTwoReplicas(Admin admin, String topic) {
        new StorageTopics(admin, "workers").ensure(new StorageTopic(topic, 1, null, Map.of()));

        await().untilAsserted(() -> assertThat(admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .thenApply(found ->
                                found.get(topic).partitions().get(0).replicas().size()))
                .succeedsWithin(Patience.LIMIT)
                .isEqualTo(2));
    }

    @Test
    void a_broker_that_starts_late_or_is_down_gets_a_replica() {
        try (Broker first = start(1);
                Admin admin = new ForwardingAdmin(Map.of("bootstrap.servers", first.bootstrapServers())) {
                    private boolean started;

                    @Override
                    public ListConsumerGroupOffsetsResult listConsumerGroupOffsets(
                            Map<String, ListConsumerGroupOffsetsSpec> groups, ListConsumerGroupOffsetsOptions options) {
                        var answer = super.listConsumerGroupOffsets(groups, options);
                        if (!started) {
                            started = true;
                            second = start(2);
                        }
                        return answer;
                    }
                }) {
            assertTwoReplicas(admin, "before-its-start");
            stopSecond();
            assertTwoReplicas(admin, "after-its-stop");
        }
    }
}
