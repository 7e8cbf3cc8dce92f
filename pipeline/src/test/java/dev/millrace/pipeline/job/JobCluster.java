package dev.millrace.pipeline.job;

import static org.awaitility.Awaitility.await;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.connect.worker.config.WorkerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A broker and a worker in this process, for tests of jobs. A job NAME reads {@code NAME-in} and writes {@code NAME-out}. */
final class JobCluster implements AutoCloseable {
    final Path stateDir;
    final ConnectWorker worker;

    private final Broker broker;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;

    JobCluster(Path folder) {
        stateDir = folder.resolve("state");
        broker = Broker.start(BrokerConfig.parse(Map.of(
                "log.dirs", folder.resolve("broker").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1",
                "group.initial.rebalance.delay.ms", "0")));
        Map<String, Object> address = Map.of("bootstrap.servers", broker.bootstrapServers());
        admin = Admin.create(address);
        producer = new KafkaProducer<>(address, new StringSerializer(), new StringSerializer());
        worker = new ConnectWorker(WorkerConfig.of(Map.of(
                "bootstrap.servers", broker.bootstrapServers(),
                "group.enable", "false",
                "offset.storage.partitions", "1",
                "status.storage.partitions", "1",
                "auto.restart.max.attempts", "0",
                "task.shutdown.graceful.timeout.ms", "3000",
                "job.state.cleanup.delay.ms", "1000",
                "job.state.dir", stateDir.toString())));
        worker.start();
    }

    /** Returns the connector's config for a job with strings in its topics. */
    static Map<String, String> config(String name, String className, int instances) {
        String strings = "org.apache.kafka.common.serialization.Serdes$StringSerde";
        Map<String, String> config = Map.of(
                "default.key.serde", strings, "default.value.serde", strings, "consumer.heartbeat.interval.ms", "100");
        return new HashMap<>(new JobConfig(name, name, className, List.of(), instances, Map.of(), config, 0).toMap());
    }

    void createTopics(String job) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(job + "-in", 2, (short) 1), new NewTopic(job + "-out", 1, (short) 1)))
                .all()
                .get();
    }

    /** Sends records whose values equal their keys. */
    void send(String job, String... keys) {
        for (String key : keys) {
            var unused = producer.send(new ProducerRecord<>(job + "-in", key, key));
        }
        producer.flush();
    }

    /** Sends records whose values equal their keys to the first partition. */
    void sendInOrder(String job, List<String> keys) {
        for (String key : keys) {
            var unused = producer.send(new ProducerRecord<>(job + "-in", 0, key, key));
        }
        producer.flush();
    }

    /** Returns the committed output as {@code KEY=VALUE}. */
    List<String> output(String job) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                10);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition(job + "-out", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            List<String> records = new ArrayList<>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(20))
                        .forEach(record -> records.add(record.key() + "=" + record.value()));
            }
            return records;
        }
    }

    long processed(String job) {
        return worker.views().progress().jobs().stream()
                .filter(task -> task.id().connector().equals(job))
                .mapToLong(task -> task.figures().processed())
                .sum();
    }

    /** Waits until a job's instances have this state, and have joined their group if they run. */
    void awaitInstances(String job, int instances, RunState state) {
        until(() -> {
            boolean current = worker.views().statusDetails(job).current();
            List<ConnectorStatus.Task> tasks = worker.status(job).tasks();
            return current && tasks.size() == instances && tasks.stream().allMatch(task -> task.state() == state);
        });
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    @Override
    public void close() {
        worker.close();
        producer.close();
        admin.close();
        broker.close();
    }
}
