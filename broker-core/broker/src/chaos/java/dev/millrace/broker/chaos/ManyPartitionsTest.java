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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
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
        Map<String, String> ofBroker = new HashMap<>(Map.of(
                "controller.quorum.voters", "9@" + address,
                "controller.listener.names", "CONTROLLER",
                "num.partitions", "9000"));
        Map<String, String> ofController = new HashMap<>(ofBroker);
        ofBroker.putAll(Map.of("node.id", "1", "process.roles", "broker"));
        ofController.putAll(
                Map.of("node.id", "9", "process.roles", "controller", "listeners", "CONTROLLER://" + address));
        try (var controller = new KillableBroker(subfolder("controller"), ofController);
                var broker = new KillableBroker(subfolder("broker"), ofBroker, SMALL_HEAP)) {
            controller.awaitReady();
            assertRefuses(broker);
        }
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
