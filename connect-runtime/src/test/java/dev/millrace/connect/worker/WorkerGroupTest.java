package dev.millrace.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.doubles.CountingSourceConnector;
import dev.millrace.connect.doubles.MemorySinkTask;
import dev.millrace.connect.plan.RestartPolicy;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.worker.answer.ConnectorOffsets;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.connect.worker.client.ClientFactory;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.WorkerConfig;
import dev.millrace.connect.worker.storage.WorkerStorage;
import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs two workers on a real broker. */
class WorkerGroupTest {
    private static Broker broker;
    private static ConnectWorker first;
    private static ConnectWorker second;

    @BeforeAll
    static void start(@TempDir Path folder) {
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "log.dirs",
                folder.toString(),
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "group.initial.rebalance.delay.ms",
                "0",
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1")));
        first = worker("workers", 1);
        second = worker("workers", 2);
        eventually(() -> assertThat(List.of(first, second))
                .allMatch(worker -> worker.worker().group().workers().size() == 2));
    }

    private static ConnectWorker worker(String group, int port) {
        var worker = new ConnectWorker(WorkerConfig.of(Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "group.id",
                group,
                "rest.advertised.port",
                Integer.toString(port),
                "plugin.discovery",
                "service_load",
                "exactly.once.source.support",
                "enabled",
                "offset.storage.partitions",
                "1",
                "heartbeat.interval.ms",
                "100",
                "offset.flush.timeout.ms",
                Integer.toString(Patience.LIMIT_MS),
                "auto.restart.backoff.ms",
                "10",
                "consumer.heartbeat.interval.ms",
                "100")));
        worker.start();
        return worker;
    }

    @AfterEach
    void deleteConnectors() {
        first.catchUp();
        first.connectors().forEach(first::delete);
        eventually(() -> assertThat(first.worker().storage().statuses().ids()).isEmpty());
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
        broker.close();
    }

    private static Map<String, String> counting(String topic, Map<String, String> more) {
        Map<String, String> config = new HashMap<>(more);
        config.put("connector.class", CountingSourceConnector.class.getName());
        config.put("topic", topic);
        return config;
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().ignoreException(RequestRefusedException.class).untilAsserted(assertion);
    }

    private static void awaitOffsets(String connector, Object... next) {
        eventually(() -> assertThat(second.offsets(connector).offsets())
                .map(entry -> entry.offset().get("next"))
                .containsExactly(next));
    }

    @Test
    void tasks_spread_and_return_when_a_worker_leaves() {
        try (ConnectWorker third = worker("workers", 3)) {
            third.put("spread", counting("spread", Map.of("tasks.max", "3")));
            awaitRunningOn(3);
        }
        awaitRunningOn(2);
        awaitOffsets("spread", 100L, 100L, 100L);
    }

    private static void awaitRunningOn(int workers) {
        eventually(() -> {
            List<ConnectorStatus.Task> tasks = first.status("spread").tasks();
            assertThat(tasks).hasSize(3).allMatch(task -> task.state() == RunState.RUNNING);
            assertThat(tasks.stream().map(ConnectorStatus.Task::workerId).distinct())
                    .hasSize(workers);
        });
    }

    @Test
    void a_worker_gets_the_answer_or_the_error_of_another() {
        second.onPeerCall(request -> "x".repeat(Integer.parseInt(request)));

        assertThat(call(second, "3")).succeedsWithin(Patience.LIMIT).isEqualTo("xxx");
        assertThatThrownBy(call(second, "three")::join).hasMessageContaining("three");
        assertThatThrownBy(call(second, "2000000")::join).hasMessageContaining("max.request.size");
        assertThatThrownBy(call(first, "3")::join).hasMessageContaining("its console is off");
    }

    private static CompletableFuture<String> call(ConnectWorker callee, String request) {
        WorkerStorage storage = first.worker().storage();
        return storage.peers().call(storage.log(), callee.settings().workerId(), request, Patience.LIMIT);
    }

    @Test
    void only_one_of_two_concurrent_creations_succeeds() {
        List<CompletableFuture<String>> results = Stream.of(first, second)
                .map(worker -> CompletableFuture.supplyAsync(
                                () -> worker.create("raced", counting("raced", Map.of()), TargetState.STOPPED)
                                        .name(),
                                task -> new Thread(task).start())
                        .exceptionally(error -> error.getCause().getMessage()))
                .toList();

        assertThat(results)
                .map(CompletableFuture::join)
                .containsExactlyInAnyOrder("raced", "Connector raced already exists");
    }

    @Test
    void failed_tasks_restart_within_their_budget_and_then_on_request() {
        first.put(
                "failing", counting("failing", Map.of("fail.at", "0", "tasks.max", "2", RestartPolicy.ATTEMPTS, "1")));
        awaitFailures(2);

        first.restart("failing", true, true);

        awaitFailures(4);
    }

    private static void awaitFailures(int count) {
        eventually(() -> {
            StatusDetails details = second.views().statusDetails("failing");
            assertThat(details.current()).isTrue();
            assertThat(details.connector().state()).isEqualTo(RunState.FAILED);
            assertThat(details.tasks())
                    .hasSize(2)
                    .allMatch(task -> task.activity().failures().size() == count
                            && task.activity().nextRestartAt() == null);
        });
    }

    @Test
    @Tag("long")
    void a_connector_continues_in_its_own_offset_topic_and_a_reset_clears_both() {
        first.put("moving", counting("moving", Map.of()));
        awaitOffsets("moving", 100L);

        first.patch("moving", Map.of("offsets.storage.topic", "own-offsets", "count", "200", "fail.at", "0"));
        awaitOffsets("moving", 200L);
        assertThat(first.worker().storage().offsets().of("moving").values()).containsExactly(Map.of("next", 100L));

        first.setTargetState("moving", TargetState.STOPPED);
        first.resetOffsets("moving");
        assertThat(second.offsets("moving").offsets()).isEmpty();
    }

    @Test
    void a_task_sees_its_offset_behind_the_open_transaction_of_another() {
        WorkerStorage storage = first.worker().storage();
        try (var other = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", "other"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            other.initTransactions();
            other.beginTransaction();
            other.send(new ProducerRecord<>(
                    storage.offsets().topic(), storage.offsets().key("other", Map.of()), null));
            other.flush();
            storage.offsets().writer(storage.log(), "hidden").write(Map.of(Map.of("task", "0"), Map.of("next", 7)));

            var read = CompletableFuture.supplyAsync(
                    () -> storage.offsets().reader(storage.log(), "hidden").offset(Map.of("task", "0")));
            storage.log().readToEndNow(storage.offsets().topic());
            other.abortTransaction();

            assertThat(read.join()).containsEntry("next", 7L);
        }
    }

    @Test
    @Tag("long")
    void a_sink_takes_the_partitions_of_a_dead_task_whose_number_is_gone() {
        first.put("numbers", counting("numbers", Map.of()));
        awaitOffsets("numbers", 100L);
        Map<String, String> sink = Map.of("connector.class", "MemorySink", "topics", "numbers", "memory", "shrunk");
        leaveDeadConsumer(new TaskId("shrunk", 3), sink);

        first.put("shrunk", sink);

        eventually(() -> assertThat(MemorySinkTask.received("shrunk")).hasSize(100));
    }

    @Test
    @Tag("long")
    void offsets_of_a_stopped_sink_change_despite_a_dead_task() {
        Map<String, String> sink =
                Map.of("connector.class", "MemorySink", "topics", "connect-configs", "memory", "moved");
        first.create("moved", sink, TargetState.STOPPED);
        leaveDeadConsumer(new TaskId("moved", 0), sink);
        var wanted = new ConnectorOffsets(List.of(new ConnectorOffsets.Entry(
                Map.of("kafka_topic", "connect-configs", "kafka_partition", 0), Map.of("kafka_offset", 1L))));

        first.alterOffsets("moved", wanted);

        assertThat(first.offsets("moved")).isEqualTo(wanted);
    }

    /** A static member stays in its group when it closes. */
    private static void leaveDeadConsumer(TaskId task, Map<String, String> sink) {
        Map<String, Object> settings = first.worker()
                .clients()
                .sinkConsumerSettings(first.worker().plugins().owner(task, sink));
        settings.putAll(Map.of("session.timeout.ms", 600_000, "fetch.max.wait.ms", 10));
        try (var dead = ClientFactory.consumer(settings)) {
            dead.subscribe(List.of(sink.get("topics")));
            while (dead.assignment().isEmpty()) {
                dead.poll(Duration.ofMillis(50));
            }
        }
    }

    @Test
    @Tag("long")
    void a_worker_refuses_changes_while_members_of_another_kind_have_its_group() {
        try (var other = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "group.id", "taken"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            other.subscribe(List.of("connect-configs"));
            while (other.assignment().isEmpty()) {
                other.poll(Duration.ofMillis(50));
            }
            try (ConnectWorker waiting = worker("taken", 4)) {
                assertThatThrownBy(() -> waiting.put("early", counting("early", Map.of())))
                        .hasMessageContaining("members of another kind");

                other.unsubscribe();

                eventually(() -> assertThat(waiting.health().isHealthy()).isTrue());
            }
        }
    }
}
