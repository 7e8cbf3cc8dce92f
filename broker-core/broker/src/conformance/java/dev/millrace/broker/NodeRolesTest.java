package dev.millrace.broker;

import static dev.millrace.broker.RunningCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests whose answer depends on the role of a node: controller or broker, leader or follower. */
@Tag("long")
class NodeRolesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<String, String> QUICK_STOP = Map.of("controlled.shutdown.enable", "false");

    @TempDir
    Path folder;

    @Test
    void a_dedicated_controller_describes_its_settings() throws Exception {
        var node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (var cluster = new RunningCluster(folder, 1, QUICK_STOP)) {
            cluster.startWith(Map.of("process.roles", "controller", "num.partitions", "7"), 1);
            try (Admin admin = Admin.create(Map.of("bootstrap.controllers", cluster.controllerAddress(1)))) {
                eventually(() -> {
                    Config settings =
                            admin.describeConfigs(List.of(node)).all().get().get(node);
                    assertThat(settings.get("num.partitions").value()).isEqualTo("7");
                });
            }
        }
    }

    @Test
    void a_topic_created_by_its_first_write_has_the_brokers_settings_and_else_the_controllers() throws Exception {
        try (var cluster = new RunningCluster(folder, 1, QUICK_STOP)) {
            cluster.startWith(
                    Map.of("process.roles", "controller", "num.partitions", "3", "default.replication.factor", "1"), 1);
            cluster.startWith(Map.of("default.replication.factor", "2"), 2, 3);

            cluster.write(ORDERS, List.of("a"));

            eventually(() -> assertThat(cluster.admin
                            .describeTopics(List.of(ORDERS.topic()))
                            .allTopicNames()
                            .get()
                            .get(ORDERS.topic())
                            .partitions())
                    .map(partition -> partition.replicas().size())
                    .containsExactly(2, 2, 2));
        }
    }

    @Test
    void a_follower_describes_the_producers_of_its_log() throws Exception {
        try (var cluster = new RunningCluster(folder, 1, QUICK_STOP)) {
            cluster.startWith(Map.of("process.roles", "controller"), 1);
            cluster.start(2, 3);
            cluster.createTopic(ORDERS.topic(), Map.of(), 2, 3);
            cluster.write(ORDERS, List.of("a"));

            var ofFollower = new DescribeProducersOptions().brokerId(3);
            eventually(() -> assertThat(cluster.admin
                            .describeProducers(List.of(ORDERS), ofFollower)
                            .partitionResult(ORDERS)
                            .get()
                            .activeProducers())
                    .hasSize(1));
        }
    }

    @Test
    void the_controller_learns_of_a_cordon_before_the_next_heartbeat_is_due() throws Exception {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "2");
        var cordon = new AlterConfigOp(new ConfigEntry("cordoned.log.dirs", "*"), AlterConfigOp.OpType.SET);
        Map<String, String> rareHeartbeats = new HashMap<>(QUICK_STOP);
        rareHeartbeats.put("broker.heartbeat.interval.ms", "600000");
        rareHeartbeats.put("broker.session.timeout.ms", "3600000");
        try (var cluster = new RunningCluster(folder, 1, rareHeartbeats)) {
            cluster.startWith(Map.of("process.roles", "controller"), 1);
            cluster.start(2);

            cluster.admin
                    .incrementalAlterConfigs(Map.of(broker, List.of(cordon)))
                    .all()
                    .get();

            var topic = List.of(new NewTopic(ORDERS.topic(), 1, (short) 1));
            var trial = new CreateTopicsOptions().validateOnly(true);
            eventually(() -> assertThatThrownBy(
                            () -> cluster.admin.createTopics(topic, trial).all().get())
                    .hasMessageContaining("cordoned"));
        }
    }
}
