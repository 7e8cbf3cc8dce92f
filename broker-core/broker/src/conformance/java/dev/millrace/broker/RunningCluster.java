package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.millrace.testing.FreePorts;
import dev.millrace.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Nodes of a cluster in this process, on free ports, with clients for them. Node n is in rack "rack-n". */
final class RunningCluster implements AutoCloseable {

    private static final int NODES_MAX = 5;

    private final Path folder;
    private final int voters;
    private final Map<String, String> settings;
    private final Map<String, ?> login;
    private final int firstPort = FreePorts.firstOf(2 * NODES_MAX);
    private final Map<Integer, Broker> running = new ConcurrentHashMap<>();
    final Admin admin;

    /** @param voters the first nodes, which the settings list as controllers; later ones are brokers only */
    RunningCluster(Path folder, int voters, Map<String, String> settings) {
        this(folder, voters, settings, Map.of());
    }

    /** @param login the security settings of all clients */
    RunningCluster(Path folder, int voters, Map<String, String> settings, Map<String, ?> login) {
        this.login = login;
        this.folder = folder;
        this.voters = voters;
        this.settings = settings;
        this.admin = Admin.create(with(Map.of()));
    }

    String address(int id) {
        return "127.0.0.1:" + (firstPort + id - 1);
    }

    String controllerAddress(int id) {
        return address(NODES_MAX + id);
    }

    Path directory(int id) {
        return folder.resolve("node-" + id);
    }

    /** Starts nodes at the same time, and returns when all are ready. */
    void start(int... ids) {
        startWith(Map.of(), ids);
    }

    void startWith(Map<String, String> own, int... ids) {
        inParallel(ids, id -> running.put(id, Broker.start(config(id, own))));
    }

    BrokerConfig config(int id, Map<String, String> own) {
        Map<String, String> all = new HashMap<>();
        all.put("node.id", Integer.toString(id));
        all.put("broker.rack", "rack-" + id);
        all.put("process.roles", id <= voters ? "broker,controller" : "broker");
        all.put("log.dirs", directory(id).toString());
        all.put("listeners", "PLAINTEXT://" + address(id) + ",CONTROLLER://" + controllerAddress(id));
        all.put(
                "controller.quorum.bootstrap.servers",
                IntStream.rangeClosed(1, voters)
                        .mapToObj(this::controllerAddress)
                        .collect(Collectors.joining(",")));
        all.put("offsets.topic.num.partitions", "3");
        all.put("transaction.state.log.num.partitions", "3");
        all.put("group.initial.rebalance.delay.ms", "0");
        all.put("num.network.threads", "1");
        all.put("broker.heartbeat.interval.ms", "100");

        all.putAll(settings);
        all.putAll(own);
        return BrokerConfig.parse(all);
    }

    void stop(int... ids) {
        inParallel(ids, id -> running.remove(id).close());
    }

    private static void inParallel(int[] ids, Consumer<Integer> action) {
        CompletableFuture.allOf(IntStream.of(ids)
                        .mapToObj(id ->
                                CompletableFuture.runAsync(() -> action.accept(id), task -> new Thread(task).start()))
                        .toArray(CompletableFuture[]::new))
                .orTimeout(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Creates a topic with one partition, whose first replica leads. */
    TopicPartition createTopic(String name, Map<String, String> configs, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(replicas))).configs(configs)))
                .all()
                .get();
        TopicPartition partition = new TopicPartition(name, 0);
        awaitIsr(partition, replicas);
        return partition;
    }

    TopicPartitionInfo describe(TopicPartition partition) throws Exception {
        return admin.describeTopics(List.of(partition.topic()))
                .allTopicNames()
                .get()
                .get(partition.topic())
                .partitions()
                .get(partition.partition());
    }

    void awaitIsr(TopicPartition partition, Integer... ids) {
        eventually(() -> assertThat(describe(partition).isr()).map(Node::id).containsExactlyInAnyOrder(ids));
    }

    static void eventually(org.awaitility.core.ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(assertion);
    }

    void write(TopicPartition partition, List<String> values) throws Exception {
        try (var producer = producer(Map.of())) {
            for (var sent : values.stream()
                    .map(value ->
                            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "key", value)))
                    .toList()) {
                sent.get();
            }
        }
    }

    /** Reads committed records from the start, until there are enough. */
    List<String> read(TopicPartition partition, int count) {
        try (var consumer = consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(partition));
            return poll(consumer, count);
        }
    }

    static List<String> poll(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        long deadlineNs = System.nanoTime() + Patience.LIMIT.toNanos();
        while (values.size() < count && System.nanoTime() < deadlineNs) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
        }
        return values;
    }

    KafkaProducer<String, String> producer(Map<String, Object> config) {
        return new KafkaProducer<>(with(config), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> config) {
        Map<String, Object> all = with(config);
        all.putAll(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 50));
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> with(Map<String, Object> config) {
        Map<String, Object> all = new HashMap<>(login);
        all.putAll(config);
        all.put(
                "bootstrap.servers",
                IntStream.rangeClosed(1, 3).mapToObj(this::address).toList());
        all.put("reconnect.backoff.max.ms", 100);
        all.put("retry.backoff.max.ms", 100);
        return all;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        stop(running.keySet().stream().mapToInt(id -> id).toArray());
    }
}
