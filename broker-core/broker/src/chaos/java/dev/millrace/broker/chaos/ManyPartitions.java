package dev.millrace.broker.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.testing.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;

/** Creates topics of 100 partitions, writes a record to each partition in each round, and reads all of them back. */
final class ManyPartitions {
    static final int PER_TOPIC = 100;

    /** A client of Apache Kafka visits all its partitions for each request, so each client gets only a part. */
    private static final int TOPICS_PER_CLIENT = 20;

    private final String servers;
    private final List<List<String>> parts = new ArrayList<>();
    private final String padding;
    private int rounds;

    ManyPartitions(String servers, int partitions, int valueBytes) {
        this.servers = servers;
        this.padding = "x".repeat(valueBytes);
        int topics = partitions / PER_TOPIC;
        for (int first = 0; first < topics; first += TOPICS_PER_CLIENT) {
            parts.add(IntStream.range(first, Math.min(topics, first + TOPICS_PER_CLIENT))
                    .mapToObj(ManyPartitions::topic)
                    .toList());
        }
    }

    static String topic(int number) {
        return "orders-of-shop-%04d".formatted(number);
    }

    void create() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            for (List<String> topics : parts) {
                admin.createTopics(topics.stream()
                                .map(name -> new NewTopic(name, PER_TOPIC, (short) 1))
                                .toList())
                        .all()
                        .get();
            }
        }
    }

    void writeRound() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "batch.size", 256, "linger.ms", 50);
        for (List<String> topics : parts) {
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                topics.forEach(producer::partitionsFor);
                List<Future<RecordMetadata>> sent = new ArrayList<>();
                for (TopicPartition one : partitionsOf(topics)) {
                    sent.add(producer.send(
                            new ProducerRecord<>(one.topic(), one.partition(), null, value(one, rounds))));
                }
                for (Future<RecordMetadata> record : sent) {
                    assertThat(record.get().offset()).isEqualTo(rounds);
                }
            }
        }
        rounds++;
    }

    /** Checks that each partition has the record of each round. */
    void readAll() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                servers,
                "auto.offset.reset",
                "none",
                "max.poll.records",
                100_000,
                "fetch.max.wait.ms",
                10);
        for (List<String> topics : parts) {
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                List<TopicPartition> partitions = partitionsOf(topics);
                consumer.assign(partitions);
                partitions.forEach(one -> consumer.seek(one, 0));
                Map<TopicPartition, Integer> read = new HashMap<>();
                Awaitility.await()
                        .pollInSameThread()
                        .pollInterval(Duration.ZERO)
                        .atMost(Patience.LIMIT)
                        .until(() -> {
                            consumer.poll(Duration.ofMillis(100)).forEach(record -> check(record, read));
                            return partitions.stream().allMatch(one -> read.getOrDefault(one, 0) == rounds);
                        });
            }
        }
    }

    private void check(ConsumerRecord<String, String> record, Map<TopicPartition, Integer> read) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        int round = read.merge(partition, 1, Integer::sum) - 1;
        assertThat(record.value()).isEqualTo(value(partition, round));
    }

    private String value(TopicPartition partition, int round) {
        return partition + " " + round + " " + padding;
    }

    private static List<TopicPartition> partitionsOf(List<String> topics) {
        return topics.stream()
                .flatMap(topic -> IntStream.range(0, PER_TOPIC).mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
    }
}
