package dev.millrace.examples;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;

/** Follows the committed records of topics with one partition. */
final class CommittedTopics implements AutoCloseable {

    private final Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> read = new HashMap<>();
    private final JsonConverter converter = new JsonConverter();
    private final KafkaConsumer<byte[], byte[]> consumer;

    CommittedTopics(String bootstrapServers) {
        converter.configure(Map.of(), false);
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrapServers,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        10),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    /** Returns the records that have arrived so far. */
    List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        var partition = new TopicPartition(topic, 0);
        if (read.putIfAbsent(partition, new ArrayList<>()) == null) {
            consumer.assign(read.keySet());
        }
        var polled = consumer.poll(Duration.ofMillis(20));
        read.forEach((each, records) -> records.addAll(polled.records(each)));
        return read.get(partition);
    }

    /** Returns some fields of each value that Kafka's JSON converter has written, as text with bars between them. */
    List<String> rows(String topic, String... fields) {
        return records(topic).stream()
                .map(record -> converter.toConnectData(topic, record.value()).value())
                .map(row -> Stream.of(fields).map(field -> text(row, field)).collect(Collectors.joining("|")))
                .toList();
    }

    private static String text(Object row, String field) {
        Object value = ((Struct) row).get(field);
        if (value instanceof BigDecimal number) {
            return number.stripTrailingZeros().toPlainString();
        }
        return String.valueOf(value instanceof Date time ? time.toInstant() : value);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
