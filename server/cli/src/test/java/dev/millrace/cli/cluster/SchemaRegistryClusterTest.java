package dev.millrace.cli.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.server.Main;
import dev.millrace.testing.FreePorts;
import dev.millrace.testing.RegistryCalls;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three server processes register schemas at once, while nodes are killed. */
@Tag("long")
class SchemaRegistryClusterTest {

    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int CLIENTS_PER_NODE = 3;
    private static final int ANSWERS_PER_PHASE = 8;
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Answer(int node, String subject, String name, int id) {}

    @TempDir
    Path folder;

    private final int port = FreePorts.firstOf(9);
    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger numbers = new AtomicInteger();
    private volatile boolean clientsStop;
    private volatile int killAtNextWrite;

    @BeforeEach
    void writeLauncher() throws IOException {
        Path launcher = Files.writeString(folder.resolve("launcher"), """
                #!/bin/sh
                exec '%s/bin/java' -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '%s' %s "$@" \\
                  --override transaction.state.log.num.partitions=3
                """.formatted(
                        System.getProperty("java.home"), System.getProperty("java.class.path"), Main.class.getName()));
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
    }

    @AfterEach
    void killAll() throws IOException {
        threads.shutdownNow();
        for (int node : NODES) {
            kill(node);
        }
    }

    private LocalReport startStoppedNodes() throws IOException, InterruptedException {
        return (LocalReport) new LocalCluster(folder.resolve("cluster"), line -> {})
                .start(
                        folder.resolve("launcher"),
                        NODES.size(),
                        port,
                        new HttpPorts(port + 6, HttpPorts.Kind.SCHEMAS),
                        false);
    }

    private LocalNode node(int id) {
        return new ClusterFolder(folder.resolve("cluster")).node(id);
    }

    private void kill(int id) throws IOException {
        node(id).process().ifPresent(ProcessHandle::destroyForcibly);
        await().until(() -> node(id).process().isEmpty());
    }

    private RegistryCalls registry(int node) {
        return new RegistryCalls("http://127.0.0.1:" + (port + 5 + node));
    }

    @Test
    void no_id_is_given_twice_or_lost() throws Exception {
        LocalReport cluster = startStoppedNodes();
        assertThat(cluster.schemaRegistryUrl())
                .isEqualTo(String.join(
                        ",", registry(1).url(), registry(2).url(), registry(3).url()));

        registerAtOnce(0);
        TopicPartitionInfo partition = partition(cluster);
        assertThat(partition.replicas()).hasSize(3);

        registerAtOnce(partition.leader().id());
        startStoppedNodes();

        registerAtOnce(partition(cluster).leader().id() % NODES.size() + 1);
        startStoppedNodes();

        System.out.println(answers.size() + " answers; failures: " + failures);
        Map<Integer, String> names = new HashMap<>();
        Map<String, Integer> ids = new HashMap<>();
        for (Answer answer : answers) {
            assertThat(names.computeIfAbsent(answer.id(), id -> answer.name())).isEqualTo(answer.name());
            assertThat(ids.computeIfAbsent(answer.name(), name -> answer.id())).isEqualTo(answer.id());
        }
        List<String> stored = stored(1);
        assertThat(stored)
                .containsAll(answers.stream()
                        .map(answer ->
                                answer.subject() + " 1 " + answer.id() + " " + RegistryCalls.schema(answer.name()))
                        .toList());
        assertThat(stored(2)).isEqualTo(stored);
        assertThat(stored(3)).isEqualTo(stored);
    }

    /** Runs clients until each node has answered some. Then it kills the victim, if not 0, and goes on with the others. */
    private void registerAtOnce(int victim) throws Exception {
        clientsStop = false;
        List<Future<?>> clients = new ArrayList<>();
        for (int i = 0; i < NODES.size() * CLIENTS_PER_NODE; i++) {
            int node = NODES.get(i % NODES.size());
            clients.add(threads.submit(() -> {
                register(node, node == victim);
                return null;
            }));
        }
        awaitAnswers(NODES);
        if (victim != 0) {
            killAtNextWrite = victim;
            await().until(() -> node(victim).process().isEmpty());
            killAtNextWrite = 0;
            awaitAnswers(NODES.stream().filter(node -> node != victim).toList());
        }
        clientsStop = true;
        for (Future<?> client : clients) {
            client.get();
        }
    }

    private void register(int node, boolean mayDie) throws IOException, InterruptedException {
        while (!clientsStop) {
            // Of six neighbours, three register one schema, two of them under one subject.
            int number = numbers.incrementAndGet();
            boolean isShared = number % 6 < 3;
            String name = isShared ? "Shared" + number / 6 : "Own" + number;
            String subject = number % 6 < 2 ? name : "subject" + number;
            HttpResponse<String> response;
            try {
                response = registry(node).register(subject, name);
            } catch (IOException e) {
                if (mayDie) {
                    return;
                }
                throw e;
            }
            if (response.statusCode() >= 500) { // A slow machine may exceed the registry's timeout.
                failures.add(response.body());
                continue;
            }
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            answers.add(new Answer(
                    node,
                    subject,
                    name,
                    JSON.readTree(response.body()).path("id").asInt()));
            if (!isShared && killAtNextWrite == node) {
                kill(node); // It has just written, and its other clients are waiting: it is the writer.
            }
        }
    }

    private void awaitAnswers(List<Integer> nodes) {
        int before = answers.size();
        await().untilAsserted(() -> assertThat(nodes)
                .as("%s", failures)
                .allMatch(node -> answers.stream()
                                .skip(before)
                                .filter(answer -> answer.node() == node)
                                .count()
                        >= ANSWERS_PER_PHASE));
    }

    /** Waits until the topic's partition has all its replicas in sync. */
    private static TopicPartitionInfo partition(LocalReport cluster) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            return await().until(
                            () -> requireNonNull(admin.describeTopics(Set.of("_schemas"))
                                            .allTopicNames()
                                            .get()
                                            .get("_schemas"))
                                    .partitions()
                                    .get(0),
                            partition -> partition.isr().size()
                                    == partition.replicas().size());
        }
    }

    /** Returns subject, version, id and text of all schemas that the node has. */
    private List<String> stored(int node) throws IOException, InterruptedException {
        List<String> stored = new ArrayList<>();
        for (JsonNode subject : JSON.readTree(registry(node).get("/subjects").body())) {
            JsonNode latest = JSON.readTree(registry(node)
                    .get("/subjects/" + subject.asText() + "/versions/latest")
                    .body());
            stored.add(subject.asText() + " " + latest.path("version") + " " + latest.path("id") + " "
                    + latest.path("schema").asText());
        }
        return stored;
    }
}
