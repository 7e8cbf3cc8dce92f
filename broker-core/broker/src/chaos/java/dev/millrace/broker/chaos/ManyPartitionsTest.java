package dev.millrace.broker.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes with more partitions than descriptors, and with more than their heap can hold. */
@Tag("long")
class ManyPartitionsTest {
    private static final int OPEN_FILES = 1024;
    private static final List<String> SMALL_HEAP = List.of("-Xmx64m");

    @TempDir
    private Path folder;

    @Test
    void a_node_keeps_more_partitions_than_descriptors_through_a_kill_and_a_flood_of_connections() throws Exception {
        Map<String, String> settings = Map.of("socket.listen.backlog.size", "2000");
        try (var broker = new KillableBroker(folder, settings, SMALL_HEAP, OPEN_FILES)) {
            broker.awaitReady();
            var partitions = new ManyPartitions(broker.bootstrapServers(), 1500, 10);
            partitions.create();
            partitions.writeRound();

            broker.kill();
            broker.start();
            broker.awaitReady();
            partitions.writeRound();
            partitions.readAll();

            writeDuringFlood(broker);
            assertThat(broker.output()).content().doesNotContain("Too many open files", "SEVERE");
        }
    }

    /** Writes to partitions whose files are closed, over a connection from before the flood. */
    private static void writeDuringFlood(KillableBroker broker) throws Exception {
        List<SocketChannel> flood = new ArrayList<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers(), "linger.ms", 0);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(ManyPartitions.topic(0), 0, null, "before"))
                    .get();
            for (int i = 0; i < OPEN_FILES; i++) {
                flood.add(SocketChannel.open(new InetSocketAddress("127.0.0.1", broker.port())));
            }
            await().until(() -> Files.readString(broker.output()).contains("New connections wait"));
            for (int topic = 1; topic <= 5; topic++) {
                for (int partition = 0; partition < ManyPartitions.PER_TOPIC; partition++) {
                    var record = new ProducerRecord<String, String>(ManyPartitions.topic(topic), partition, null, "x");
                    assertThat(producer.send(record).get().offset()).isEqualTo(2);
                }
            }
        } finally {
            for (SocketChannel connection : flood) {
                connection.close();
            }
        }
    }

    @Test
    void a_standalone_node_refuses_what_its_heap_cannot_hold() throws Exception {
        try (var broker = new KillableBroker(folder, Map.of("num.partitions", "9000"), SMALL_HEAP)) {
            assertRefuses(broker);
        }
    }

    @Test
    void a_controller_with_a_large_heap_refuses_what_a_broker_cannot_hold() throws Exception {
        String address = "127.0.0.1:" + FreePorts.next();
        try (var controller = controller(address);
                var broker = broker(1, address, SMALL_HEAP)) {
            controller.awaitReady();
            assertRefuses(broker);
        }
    }

    @Test
    void a_controller_refuses_a_move_to_a_full_broker_and_starts_the_others() throws Exception {
        String address = "127.0.0.1:" + FreePorts.next();
        try (var controller = controller(address);
                var small = broker(1, address, SMALL_HEAP);
                var large = broker(2, address, List.of("-Xmx256m"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", large.bootstrapServers()))) {
            controller.awaitReady();
            small.awaitReady();
            large.awaitReady();
            admin.createTopics(List.of(placed("on-1", 1, 1), placed("on-2", 1, 2)))
                    .all()
                    .get();
            // Each halved size takes a part of the room that the larger ones leave.
            List<NewTopic> filling = new ArrayList<>();
            for (int partitions = 4096; partitions > 0; partitions /= 2) {
                filling.add(placed("filling-" + partitions, partitions, 1));
            }
            // The rest may hold a replica without new metadata, so one more partition takes metadata alone.
            filling.add(placed("last", 1, 2));
            for (NewTopic topic : filling) {
                admin.createTopics(List.of(topic))
                        .all()
                        .toCompletionStage()
                        .exceptionally(full -> null)
                        .toCompletableFuture()
                        .get();
            }

            TopicPartition arriving = new TopicPartition("on-2", 0);
            TopicPartition leaving = new TopicPartition("on-1", 0);
            var both = Optional.of(new NewPartitionReassignment(List.of(1, 2)));
            var moves = admin.alterPartitionReassignments(Map.of(arriving, both, leaving, both))
                    .values();

            moves.get(leaving).get();
            assertThatThrownBy(moves.get(arriving)::get)
                    .hasCauseInstanceOf(PolicyViolationException.class)
                    .hasMessageContainingAll("on-2-0", "node 1 holds");
        }
    }

    private static NewTopic placed(String name, int partitions, int broker) {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            replicas.put(partition, List.of(broker));
        }
        return new NewTopic(name, replicas);
    }

    private KillableBroker controller(String address) throws IOException {
        Map<String, String> settings = inCluster(9, "controller", address);
        settings.put("listeners", "CONTROLLER://" + address);
        return new KillableBroker(subfolder("controller"), settings);
    }

    private KillableBroker broker(int id, String controller, List<String> options) throws IOException {
        return new KillableBroker(subfolder("broker-" + id), inCluster(id, "broker", controller), options);
    }

    private static Map<String, String> inCluster(int id, String role, String controller) {
        return new HashMap<>(Map.of(
                "node.id",
                Integer.toString(id),
                "process.roles",
                role,
                "controller.quorum.voters",
                "9@" + controller,
                "controller.listener.names",
                "CONTROLLER",
                "num.partitions",
                "9000"));
    }

    private Path subfolder(String name) throws IOException {
        return Files.createDirectory(folder.resolve(name));
    }

    private static void assertRefuses(KillableBroker broker) throws Exception {
        broker.awaitReady();
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (Admin admin = Admin.create(settings)) {
            var created = admin.createTopics(
                            List.of(new NewTopic("large", 9000, (short) 1), new NewTopic("small", 1, (short) 1)))
                    .values();
            created.get("small").get();
            assertThatThrownBy(created.get("large")::get)
                    .hasCauseInstanceOf(PolicyViolationException.class)
                    .hasMessageContainingAll("node 1 holds", "MILLRACE_HEAP");
            assertThatThrownBy(admin.createPartitions(Map.of("small", NewPartitions.increaseTo(9000)))
                            .all()::get)
                    .hasMessageContaining("MILLRACE_HEAP");

            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", broker.bootstrapServers(), "max.block.ms", 500),
                    new StringSerializer(),
                    new StringSerializer())) {
                await().untilAsserted(() -> {
                    assertThatThrownBy(() -> producer.partitionsFor("automatic"));
                    assertThat(broker.output()).content().contains("Topic automatic can't get 9000");
                });
            }

            assertThat(admin.listTopics().names().get()).containsExactly("small");
            var small = admin.describeTopics(List.of("small")).allTopicNames().get();
            assertThat(small.get("small").partitions()).hasSize(1);
        }
    }
}
