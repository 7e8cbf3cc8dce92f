package dev.millrace.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Reads and writes topics as text. */
record Topics(String bootstrap) {

    Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    void write(String topic, List<String> values) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrap, "max.in.flight.requests.per.connection", 1);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (Future<?> sent : values.stream()
                    .map(value -> producer.send(new ProducerRecord<>(topic, 0, null, value)))
                    .toList()) {
                sent.get();
            }
        }
    }

    /** Returns the committed values, without tombstones. */
    List<String> values(String topic) {
        return read(topic, ConsumerRecord::value);
    }

    List<String> headers(String topic, String name) {
        return read(
                topic, record -> new String(record.headers().lastHeader(name).value(), UTF_8));
    }

    private List<String> read(String topic, Function<ConsumerRecord<String, String>, String> part) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false,
                "fetch.max.wait.ms",
                20);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList());
            List<String> values = new ArrayList<>();
            consumer.endOffsets(consumer.assignment()).forEach((partition, end) -> {
                while (consumer.position(partition) < end) {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(part.apply(record)));
                }
            });
            values.removeIf(Objects::isNull);
            return values;
        }
    }

    /** Waits until the topic has exactly these values. */
    void await(String topic, List<String> expected) {
        Wait.until(() -> assertThat(values(topic)).isEqualTo(expected));
    }
}
