package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A broker in this JVM, or the one that {@code -Dmillrace.conformance.bootstrap} names, with topics of text. */
public final class EmbeddedCluster implements AutoCloseable {

    public final String bootstrap;
    public final Admin admin;
    public final Producer<String, String> producer;
    private final EmbeddedBroker broker;

    public EmbeddedCluster(Path folder) {
        this(folder, true);
    }

    public EmbeddedCluster(Path folder, boolean createsTopics) {
        String elsewhere = System.getProperty("millrace.conformance.bootstrap");
        broker = elsewhere != null
                ? null
                : EmbeddedBroker.start(Map.of(
                        "log.dirs",
                        folder.toString(),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "process.roles",
                        "broker,controller",
                        "auto.create.topics.enable",
                        Boolean.toString(createsTopics),
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "offsets.topic.num.partitions",
                        "1",
                        "transaction.state.log.num.partitions",
                        "1"));
        bootstrap = elsewhere != null ? elsewhere : broker.bootstrap();
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
    }

    /** Creates a topic whose name begins with the prefix. */
    public String newTopic(String prefix, int partitions) {
        String name = prefix + "-" + UUID.randomUUID();
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        return name;
    }

    /** Sends records, each as KEY=VALUE. */
    public void send(String topic, String... records) {
        for (String record : records) {
            String[] parts = record.split("=", 2);
            producer.send(new ProducerRecord<>(topic, parts[0], parts[1]));
        }
        producer.flush();
    }

    /** Reads a topic from its beginning until it has at least as many committed records, each as KEY=VALUE. */
    public List<String> read(String topic, int count) {
        var records = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        "20"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList());
            await().pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> records.add(record.key() + "=" + record.value()));
                assertThat(records).hasSizeGreaterThanOrEqualTo(count);
            });
        }
        return records;
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
        if (broker != null) {
            broker.stop().run();
        }
    }
}
